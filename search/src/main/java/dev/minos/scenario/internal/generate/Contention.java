package dev.minos.scenario.internal.generate;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Requests for the same keys arrive together, without a fault. Many published anomalies need nothing else. */
public final class Contention implements Strategy {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int FASTER = 3;

    @Override
    public double weight(Stage stage) {
        return stage.repertoire().carriesMessages() ? 0 : 0.1;
    }

    @Override
    public Draft draw(Stage stage) {
        return burst(stage, stage.anyWorkload());
    }

    public static Draft burst(Stage stage, String workload) {
        Scenario clients = of(stage.clients(workload, stage.failover()));
        return stage.draft(workload, clients, List.of()).timed(Duration.ZERO, Duration.ofSeconds(1));
    }

    /** The clients of a user's scenario stay as they are. */
    private static Scenario of(Scenario clients) {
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
        return Workloads.with(clients, isOfRegisters ? 2 : old.keys(), TIMEOUT, groups);
    }

    /** In closed loops, since clients with a rate rarely meet. */
    private static List<ClientGroup> registers(int count) {
        OperationKind read = OperationKind.of("read");
        OperationKind strong = read.inMode("consistent");
        OperationKind write = OperationKind.of("write");
        Map<OperationKind, Integer> mixed =
                Map.of(write, 3, OperationKind.of("cas"), 4, OperationKind.of("delete"), 1, strong, 4);
        return List.of(
                new ClientGroup(2 * count, 0, mixed),
                new ClientGroup(2 * count, 0, Map.of(OperationKind.of("racing-cas"), 9, write, 1)),
                new ClientGroup(count, 0, Map.of(strong, 1)),
                new ClientGroup(count, 20, Map.of(read.inMode("default"), 1, read.inMode("stale"), 1)));
    }
}
