package dev.minos.scenario.internal.generate;

import dev.minos.fault.Plan;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Condition;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Timing;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.system.Capability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Random variations of the built-in workloads. */
public final class Workloads {
    public static final String DESCRIPTION = "Random faults, clients and settings.";

    private static final int MANY_KEYS = 200;
    private static final OperationKind READ = OperationKind.of("read");

    private Workloads() {}

    static Scenario registers(int nodes, long failover, Choices choices) {
        Map<OperationKind, Integer> mix = new HashMap<>(Map.of(OperationKind.of("write"), 5));
        if (choices.chance(0.7)) {
            mix.put(OperationKind.of("cas"), choices.any(List.of(2, 5)));
            // A client expects the value that it last saw.
            mix.put(READ.inMode("consistent"), 3);
        }
        if (choices.chance(0.7)) {
            mix.put(OperationKind.of("delete"), choices.any(List.of(1, 3)));
        }
        int perNode = nodes == 1 ? 6 : choices.any(List.of(1, 2, 3));
        int rate = (int) Math.max(5, choices.between(100, 400) / ((long) nodes * perNode));
        List<ClientGroup> groups = new ArrayList<>();
        groups.add(new ClientGroup(nodes * perNode, rate, mix));
        // Clients with one operation go on while those with another wait.
        groups.add(new ClientGroup(nodes * choices.any(List.of(1, 3)), 10, Map.of(OperationKind.of("write"), 1)));
        groups.add(new ClientGroup(nodes * perNode, rate, Map.of(READ.inMode("consistent"), 1)));
        groups.add(new ClientGroup(nodes, 10, Map.of(READ.inMode("default"), 1, READ.inMode("stale"), 1)));
        int keys = choices.leastTried("keys", List.of(3, 30, 1, 10, 100), 0.8);
        return of(
                nodes,
                new Workload(keys, timeout(failover, choices), groups),
                Map.of("consistent", Expectation.LINEARIZABLE, "default", Expectation.ANY, "stale", Expectation.ANY));
    }

    /** The clients of a built-in scenario, with another rate and timeout. */
    static Scenario varied(Scenario scenario, int nodes, long failover, Choices choices) {
        Scenario builtIn = scenario.withNodes(nodes);
        Workload usual = builtIn.workload();
        boolean isTransactional = usual.kind().needs().contains(Capability.TRANSACTIONS);
        // Transactions show anomalies only when they conflict.
        int keys = isTransactional ? choices.any(List.of(3, 4, 8)) : usual.keys();
        double factor = isTransactional ? choices.any(List.of(1.5, 3.0)) : choices.any(List.of(0.5, 1.0));
        List<ClientGroup> groups = usual.groups().stream()
                .map(group -> new ClientGroup(group.clients(), (int) Math.ceil(group.rate() * factor), group.mix()))
                .toList();
        Workload workload = new Workload(
                usual.kind(),
                keys,
                timeout(failover, choices),
                groups,
                usual.levels(),
                usual.systemModes(),
                usual.maxStaleness());
        return of(nodes, workload, builtIn.expectations());
    }

    /** A client that gives up early keeps sending during a fault; a patient one gets the responses that come after it. */
    public static Duration timeout(long failover, Choices choices) {
        long scale = Math.min(failover, Generator.LONGEST_SCALE_MILLIS);
        boolean isShort =
                choices.leastTried("timeout", List.of("short", "long"), 0.5).equals("short");
        return Duration.ofMillis(
                isShort
                        ? Math.max(250, choices.between(scale * 0.25, scale * 0.5))
                        : Math.max(250, Math.min(10_000, choices.between(scale * 2.0, scale * 5.0))));
    }

    public static Scenario withTimeout(Scenario scenario, Duration timeout) {
        Workload old = scenario.workload();
        return with(scenario, old.keys(), timeout, old.groups());
    }

    /** After a violation, such a scenario does not wait for its replicas to converge. */
    public static Scenario stopping(Scenario scenario) {
        return scenario.workload().kind().isOfRegisters() ? scenario.withStopAtViolation() : scenario;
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
        Map<OperationKind, Integer> reads = Map.of(READ.inMode("consistent"), 1);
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
    public static Scenario filling(Scenario clients) {
        if (!areOurRegisters(clients)) {
            return clients;
        }
        Workload old = clients.workload();
        Map<OperationKind, Integer> mix = Map.of(OperationKind.of("write"), 3, OperationKind.of("delete"), 1);
        List<ClientGroup> groups = new ArrayList<>(old.groups());
        groups.add(new ClientGroup(3 * Math.max(3, clients.nodes()), 37, mix));
        return with(clients, MANY_KEYS, old.timeout(), groups);
    }

    /** More reads than writes, on so many keys that a single lost write is read before another replaces it. */
    public static Scenario lasting(Scenario clients) {
        if (!areOurRegisters(clients)) {
            return clients;
        }
        int count = Math.max(3, clients.nodes());
        List<ClientGroup> groups = List.of(
                new ClientGroup(2 * count, 17, Map.of(OperationKind.of("write"), 5, OperationKind.of("delete"), 1)),
                new ClientGroup(count, 53, Map.of(READ.inMode("consistent"), 1)),
                new ClientGroup(count, 10, Map.of(READ.inMode("default"), 1, READ.inMode("stale"), 1)));
        return with(clients, MANY_KEYS, clients.workload().timeout(), groups);
    }

    /** So few requests that a node which was away for long still gets them from a log, and none repairs another. */
    static Scenario trickling(Scenario clients) {
        if (!areOurRegisters(clients)) {
            return clients;
        }
        List<ClientGroup> groups = List.of(
                new ClientGroup(clients.nodes(), 3, Map.of(OperationKind.of("write"), 1)),
                new ClientGroup(clients.nodes(), 2, Map.of(READ.inMode("consistent"), 1)),
                new ClientGroup(clients.nodes(), 10, Map.of(READ.inMode("default"), 1, READ.inMode("stale"), 1)));
        return with(clients, MANY_KEYS, clients.workload().timeout(), groups);
    }

    private static boolean areOurRegisters(Scenario clients) {
        return clients.description().equals(DESCRIPTION)
                && clients.workload().kind().isOfRegisters();
    }

    static Scenario with(Scenario clients, int keys, Duration timeout, List<ClientGroup> groups) {
        Workload old = clients.workload();
        Workload workload =
                new Workload(old.kind(), keys, timeout, groups, old.levels(), old.systemModes(), old.maxStaleness());
        return ScenarioBuilder.of(clients, draft -> draft.workload = workload);
    }

    private static Scenario of(int nodes, Workload workload, Map<String, Expectation> expectations) {
        Timing timing = new Timing(Duration.ZERO, Duration.ofSeconds(1), Duration.ZERO);
        return new Scenario(
                "clients",
                DESCRIPTION,
                nodes,
                workload,
                timing,
                List.of(),
                Plan.of(),
                null,
                Set.of(),
                new TreeMap<>(expectations),
                Map.of(),
                List.of(),
                null,
                List.of(),
                Condition.WITHIN,
                true);
    }
}
