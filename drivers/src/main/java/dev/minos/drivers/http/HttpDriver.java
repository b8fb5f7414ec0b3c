package dev.minos.drivers.http;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.Routing;
import dev.minos.drivers.driver.Template;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.drivers.preflight.Preflight;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.TraitNames;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store that speaks HTTP.
 *
 * @param setup sent to the first node once, when the cluster serves; null if there is nothing to set up
 * @param join sent to the first node once for every other one; null if the command is enough
 */
public record HttpDriver(
        HttpApi api,
        Routing routing,
        @Nullable Step setup,
        @Nullable Step join,
        @Nullable Members members) implements Driver {
    /** A request during start-up, and the name of the port that it goes to. */
    public record Step(RequestTemplate request, String port) {}

    /**
     * The requests that change the membership.
     *
     * @param name the key of a node in the list
     * @param add sent before the node starts; null if its command is enough
     */
    public record Members(
            Step list, Template name, Step remove, @Nullable Step add) {}

    @Override
    public List<ReadMode> modes() {
        return api.requests().modes();
    }

    @Override
    public Set<Capability> capabilities() {
        Set<Capability> capabilities = new HashSet<>();
        HttpApi.Requests requests = api.requests();
        Map.of(
                        Capability.CAS,
                        requests.changes().containsKey("cas"),
                        Capability.DELETE,
                        requests.changes().containsKey("delete"),
                        Capability.TTL,
                        requests.changes().containsKey("acquire"),
                        Capability.RANGE,
                        !requests.ranges().isEmpty(),
                        Capability.TRANSACTIONS,
                        !requests.transactions().isEmpty(),
                        Capability.WATCH,
                        requests.watch() != null,
                        Capability.MEMBERSHIP,
                        members != null,
                        Capability.LEADER,
                        api.tellsLeader())
                .forEach((capability, isProvided) -> {
                    if (isProvided) {
                        capabilities.add(capability);
                    }
                });
        if (!requests.transactions().isEmpty()) {
            requests.reads().keySet().stream()
                    .filter(mode -> !requests.transactions().containsKey(mode))
                    .forEach(mode -> capabilities.add(TraitNames.noTransactionsIn(mode)));
        }
        return capabilities;
    }

    @Override
    public Set<String> repeatableWrites() {
        return api.requests().repeatable();
    }

    @Override
    public boolean creates() {
        return api.requests().changes().containsKey("create");
    }

    @Override
    public boolean joins() {
        return join != null;
    }

    @Override
    public Set<String> placeholders() {
        return Stream.concat(Stream.ofNullable(setup), Stream.ofNullable(join))
                .flatMap(step -> step.request().names().stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Connector connect(Nodes nodes) {
        return new HttpConnector(this, nodes);
    }

    @Override
    public void review(Preflight.Listener listener) throws DescriptionMismatchException {
        checkModes(api.requests(), listener);
        checkFailures(api.requests(), listener);
    }

    /** Finds the mistakes in read modes that a healthy cluster does not reveal. */
    private static void checkModes(HttpApi.Requests requests, Preflight.Listener listener)
            throws DescriptionMismatchException {
        List<RequestTemplate> modal = Stream.of(requests.reads(), requests.ranges(), requests.transactions())
                .flatMap(byMode -> new TreeMap<>(byMode).values().stream())
                .toList();
        for (RequestTemplate read : modal) {
            Spelling.Typo typo = Spelling.find(read.parameters());
            if (typo != null) {
                throw new DescriptionMismatchException(read.location() + ": '" + typo.word() + "' in '"
                        + read.method() + " " + read.path().text() + "' looks like a misspelling of '" + typo.term()
                        + "'. A store that ignores the parameter would be tested in another read mode. If the store"
                        + " spells it this way, use 'minos run --no-preflight'.");
            }
        }
        for (ReadMode strong : requests.modes()) {
            for (ReadMode weak : requests.modes()) {
                RequestTemplate read = Objects.requireNonNull(requests.reads().get(strong.name()));
                if (strong.role() == ReadMode.Role.STRONGEST
                        && weak.role() == ReadMode.Role.NODE_LOCAL
                        && read.sendsTheSameAs(
                                Objects.requireNonNull(requests.reads().get(weak.name())))) {
                    listener.warned(read.location() + ": The " + strong.name() + " read and the " + weak.name()
                            + " read are the same request. Check that neither lacks a parameter.");
                }
            }
        }
    }

    /** Only faults would show that such a rule is wrong, as a violation. */
    private static void checkFailures(HttpApi.Requests requests, Preflight.Listener listener) {
        Stream.concat(requests.changes().values().stream(), new TreeMap<>(requests.transactions()).values().stream())
                .flatMap(ask -> ask.answers().stream())
                .filter(ResponseRule::takesTimeoutsForFailures)
                .map(ResponseRule::shown)
                .distinct()
                .forEach(rule -> listener.warned(rule.location() + ": The rule " + rule.text()
                        + " says that such a write certainly has no effect. If the store also responds like this after"
                        + " a timeout, use 'means: unknown'; otherwise a correct store is reported as violating."
                        + " If the rule is right, give the reason in its 'because'."));
    }
}
