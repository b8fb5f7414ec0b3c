package dev.minos.system.described.internal;

import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.Request;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.preflight.DescriptionMismatchException;
import dev.minos.system.internal.preflight.Exchange;
import dev.minos.system.internal.preflight.Preflight;
import dev.minos.system.internal.preflight.ProbeTarget;
import dev.minos.system.internal.preflight.Spelling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A described cluster as the preflight's target.
 *
 * @param clients makes a client of a node, with a timeout
 * @param stopped whether the user has stopped the command
 */
public record DescribedTarget(
        HttpApi.Requests requests,
        SystemUnderTest system,
        BiFunction<String, Duration, DescribedClient> clients,
        BooleanSupplier stopped)
        implements ProbeTarget {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    public boolean preflight(Preflight.Listener listener, Preflight.Time time) throws DescriptionMismatchException {
        checkModes(requests, listener);
        checkFailures(requests, listener);
        return Preflight.run(this, listener, time);
    }

    /** Finds the mistakes in read modes that a healthy cluster does not reveal. */
    private static void checkModes(HttpApi.Requests requests, Preflight.Listener listener)
            throws DescriptionMismatchException {
        for (RequestTemplate read : new TreeMap<>(requests.reads()).values()) {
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
        Stream.of(requests.write(), requests.delete(), requests.cas())
                .filter(Objects::nonNull)
                .flatMap(ask -> ask.answers().stream())
                .filter(ResponseRule::takesTimeoutsForFailures)
                .map(ResponseRule::shown)
                .distinct()
                .forEach(rule -> listener.warned(rule.location() + ": The rule " + rule.text()
                        + " says that such a write certainly has no effect. If the store also responds like this after"
                        + " a timeout, use 'means: unknown'; otherwise a correct store is reported as violating."));
    }

    @Override
    public List<String> nodes() {
        List<String> nodes = new ArrayList<>(system.nodes());
        String leader = system.capabilities().contains(Capability.LEADER)
                ? system.cluster().leader()
                : null;
        if (leader != null && nodes.remove(leader)) {
            nodes.add(0, leader);
        }
        return nodes;
    }

    @Override
    public List<ReadMode> modes() {
        return requests.modes();
    }

    @Override
    public boolean deletes() {
        return requests.delete() != null;
    }

    @Override
    public boolean compares() {
        return requests.cas() != null;
    }

    @Override
    public Exchange send(String node, Request request) {
        try (DescribedClient client = clients.apply(node, TIMEOUT)) {
            return client.exchange(request);
        }
    }

    @Override
    public boolean isAborted() {
        return stopped.getAsBoolean() || !system.crashes().isEmpty() || system.loss() != null;
    }
}
