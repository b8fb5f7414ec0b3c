package dev.minos.scenario.internal.generate;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Clients whose requests for the same keys arrive together. Many published anomalies need nothing else. */
final class Contention {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int FASTER = 3;
    private static final int MANY_KEYS = 200;

    private Contention() {}

    /** The clients of a user's scenario stay as they are. */
    static Scenario of(Scenario clients) {
        if (!clients.description().equals(Workloads.DESCRIPTION)) {
            return clients;
        }
        Workload old = clients.workload();
        boolean isOfRegisters = old.kind().isOfRegisters();
        List<ClientGroup> groups = isOfRegisters
                ? registers(Math.max(3, clients.nodes()))
                : old.groups().stream()
                        .map(group -> new ClientGroup(group.clients(), group.rate() * FASTER, group.mix()))
                        .toList();
        return with(clients, isOfRegisters ? 2 : old.keys(), TIMEOUT, groups);
    }

    /**
     * Many slow clients, so that some still have a request to send while the others wait for a node that is away. A
     * deposed leader thus collects a long tail, and a new one has work at once.
     *
     * @param isRelaxed whether a deposed leader lingers, so that more reads should reach it
     */
    static Scenario spread(Scenario clients, boolean isRelaxed, Choices choices) {
        if (!areOurRegisters(clients)) {
            return clients;
        }
        Workload old = clients.workload();
        int nodes = clients.nodes();
        int writers = nodes * choices.leastTried("writers", nodes > 3 ? List.of(1, 2) : List.of(2, 4), 0.6);
        OperationKind read = OperationKind.of("read");
        Map<OperationKind, Integer> reads = Map.of(read.inMode("consistent"), 1);
        Map<OperationKind, Integer> mixed = old.groups().get(0).mix();
        // The clients of a group send at the same moments, so the rates have no common divisor.
        List<ClientGroup> groups = List.of(
                new ClientGroup(writers, 13, mixed),
                new ClientGroup(writers, 7, mixed),
                new ClientGroup(writers, 5, Map.of(OperationKind.of("write"), 1)),
                new ClientGroup(writers, 3, Map.of(OperationKind.of("write"), 1)),
                new ClientGroup(nodes, isRelaxed ? 61 : 23, reads),
                new ClientGroup(2 * nodes, 11, reads),
                old.groups().get(old.groups().size() - 1));
        // With few keys, the tail of a log overwrites what was lost. With many, no read meets the few newer writes.
        int keys = choices.leastTried("keys of chains", List.of(24, 60, 6, 2), 0.7);
        return with(clients, keys, old.timeout(), groups);
    }

    /** More writers, on so many keys that later writes do not repair what a node has lost. */
    static Scenario filling(Scenario clients) {
        if (!areOurRegisters(clients)) {
            return clients;
        }
        Workload old = clients.workload();
        Map<OperationKind, Integer> mix = Map.of(OperationKind.of("write"), 3, OperationKind.of("delete"), 1);
        List<ClientGroup> groups = new ArrayList<>(old.groups());
        groups.add(new ClientGroup(3 * Math.max(3, clients.nodes()), 37, mix));
        return with(clients, MANY_KEYS, old.timeout(), groups);
    }

    /** So few requests that a node which was away for long still gets them from a log, and none repairs another. */
    static Scenario trickling(Scenario clients) {
        if (!areOurRegisters(clients)) {
            return clients;
        }
        OperationKind read = OperationKind.of("read");
        List<ClientGroup> groups = List.of(
                new ClientGroup(clients.nodes(), 3, Map.of(OperationKind.of("write"), 1)),
                new ClientGroup(clients.nodes(), 2, Map.of(read.inMode("consistent"), 1)),
                new ClientGroup(clients.nodes(), 10, Map.of(read.inMode("default"), 1, read.inMode("stale"), 1)));
        return with(clients, MANY_KEYS, clients.workload().timeout(), groups);
    }

    private static boolean areOurRegisters(Scenario clients) {
        return clients.description().equals(Workloads.DESCRIPTION)
                && clients.workload().kind().isOfRegisters();
    }

    private static Scenario with(Scenario clients, int keys, Duration timeout, List<ClientGroup> groups) {
        Workload old = clients.workload();
        Workload workload =
                new Workload(old.kind(), keys, timeout, groups, old.levels(), old.systemModes(), old.maxStaleness());
        return ScenarioBuilder.of(clients, draft -> draft.workload = workload);
    }

    /** In closed loops, since clients with a rate rarely meet. */
    private static List<ClientGroup> registers(int count) {
        OperationKind read = OperationKind.of("read");
        OperationKind strong = read.inMode("consistent");
        return List.of(
                new ClientGroup(
                        2 * count,
                        0,
                        Map.of(
                                OperationKind.of("write"),
                                3,
                                OperationKind.of("cas"),
                                4,
                                OperationKind.of("delete"),
                                1,
                                strong,
                                4)),
                new ClientGroup(2 * count, 0, Map.of(OperationKind.of("racing-cas"), 9, OperationKind.of("write"), 1)),
                new ClientGroup(count, 0, Map.of(strong, 1)),
                new ClientGroup(count, 20, Map.of(read.inMode("default"), 1, read.inMode("stale"), 1)));
    }
}
