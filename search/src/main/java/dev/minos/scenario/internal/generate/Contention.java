package dev.minos.scenario.internal.generate;

import java.util.List;
import java.util.Set;

/** Requests for the same keys arrive together, without a fault. Many published anomalies need nothing else. */
public final class Contention implements Strategy {
    @Override
    public double share(Stage stage) {
        boolean hasTransactions = stage.workloads().stream().anyMatch(WorkloadSource.TRANSACTIONS::contains);
        return stage.repertoire().carriesMessages() ? 0 : hasTransactions && !stage.elects() ? 0.07 : 0.01;
    }

    /** Disks and clocks that can fail would slow the nodes down. */
    @Override
    public ClusterSettings.Wish wish(Stage usual) {
        return new ClusterSettings.Wish(usual.cluster().nodes(), Set.of(), ClusterSettings.Snapshots.ANY);
    }

    @Override
    public Draft draw(Stage stage) {
        return new Draft(Flow.DENSE, List.of());
    }
}
