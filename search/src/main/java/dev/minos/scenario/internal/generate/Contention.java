package dev.minos.scenario.internal.generate;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Clients whose requests for the same keys arrive together. Many published anomalies need nothing else. */
final class Contention {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int FASTER = 3;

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
        Workload workload = new Workload(
                old.kind(),
                isOfRegisters ? 2 : old.keys(),
                TIMEOUT,
                groups,
                old.levels(),
                old.systemModes(),
                old.maxStaleness());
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
