package dev.minos.scenario.internal.generate;

import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.internal.generate.ClusterSettings.Snapshots;
import dev.minos.scenario.internal.generate.ClusterSettings.Wish;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Every node loses power amid writes, after slow fsyncs have left more unsynced. */
public final class Outages implements Strategy {
    private final Set<Integer> sizes = new HashSet<>();

    /** A heavy store has too few episodes for chance to bring another power failure. */
    @Override
    public double weight(Stage stage) {
        return stage.faults(FaultKind.UNSYNC_DROP).isEmpty() ? 0 : stage.speed().isLight() ? 0.3 : 1.5;
    }

    @Override
    public boolean hasUntried(Stage stage) {
        return !sizes.contains(stage.cluster().nodes());
    }

    /** The second cluster is a single node, since no replica makes up for what its disk has lost. */
    @Override
    public Wish wish(Repertoire repertoire) {
        return sizes.isEmpty()
                ? new Wish(repertoire.sizes().get(0), Set.of(Need.DISK), Snapshots.FREQUENT)
                : new Wish(sizes.contains(1) ? 0 : 1, Set.of(Need.DISK), Snapshots.ANY);
    }

    @Override
    public Draft draw(Stage stage) {
        sizes.add(stage.cluster().nodes());
        String node = stage.nodes().get(0);
        Fault power = stage.aim(stage.faults(FaultKind.UNSYNC_DROP).get(0), node);
        List<FaultTemplate> slow = stage.faults(FaultKind.SLOW_FSYNC);
        List<Plan.Step> steps = new ArrayList<>();
        // A node may lose only the writes of one fsync, which later writes can hide.
        for (int round = stage.cluster().nodes() == 1 ? 3 : 1; round > 0; round--) {
            if (!slow.isEmpty()) {
                steps.add(When.then(0).inject(stage.aim(slow.get(0), node), stage.scale() + 400));
            }
            When when = slow.isEmpty() ? When.then(stage.scale()) : When.with(stage.scale());
            steps.add(when.inject(power, stage.choices().between(50, 300)));
        }
        return stage.filled(stage.clients(), steps);
    }
}
