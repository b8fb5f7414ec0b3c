package dev.minos.system.described.internal;

import dev.minos.system.Request;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.internal.preflight.DescriptionMismatchException;
import dev.minos.system.internal.preflight.Exchange;
import dev.minos.system.internal.preflight.Preflight;
import dev.minos.system.internal.preflight.ProbeTarget;
import dev.minos.system.internal.preflight.Spelling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
        SystemDescription description,
        SystemUnderTest system,
        BiFunction<String, Duration, DescribedClient> clients,
        BooleanSupplier stopped)
        implements ProbeTarget {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    public boolean preflight(Preflight.Listener listener, Preflight.Time time) throws DescriptionMismatchException {
        checkModes(description, listener);
        checkFailures(description.requests(), listener);
        return Preflight.run(this, listener, time);
    }

    /** Finds the mistakes in read modes that a healthy cluster does not reveal. */
    private static void checkModes(SystemDescription description, Preflight.Listener listener)
            throws DescriptionMismatchException {
        for (RequestTemplate read : new TreeMap<>(description.requests().reads()).values()) {
            Spelling.Typo typo = Spelling.find(read.parameters());
            if (typo != null) {
                throw new DescriptionMismatchException(read.location() + ": '" + typo.word() + "' in '"
                        + read.method() + " " + read.path().text() + "' looks like a misspelling of '" + typo.term()
                        + "'. A store that ignores the parameter would be tested in another read mode. If the store"
                        + " spells it this way, use 'minos run --no-preflight'.");
            }
        }
        RequestTemplate consistent = description.requests().reads().get("consistent");
        RequestTemplate stale = description.requests().reads().get("stale");
        if (consistent != null && stale != null && consistent.sendsTheSameAs(stale)) {
            listener.warned(consistent.location() + ": The consistent read and the stale read are the same request."
                    + " Check that neither lacks a parameter.");
        }
    }

    /** Only faults would show that such a rule is wrong, as a violation. */
    private static void checkFailures(SystemDescription.Requests requests, Preflight.Listener listener) {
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
        String leader = description.tellsLeader() ? system.cluster().leader() : null;
        if (leader != null && nodes.remove(leader)) {
            nodes.add(0, leader);
        }
        return nodes;
    }

    @Override
    public Set<String> modes() {
        return description.modes();
    }

    @Override
    public boolean deletes() {
        return description.deletes();
    }

    @Override
    public boolean compares() {
        return description.compares();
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
