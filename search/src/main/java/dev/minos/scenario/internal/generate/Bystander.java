package dev.minos.scenario.internal.generate;

import dev.minos.fault.Alias;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.Trigger.Event;
import dev.minos.scenario.internal.generate.ClusterSettings.Snapshots;
import dev.minos.scenario.internal.generate.ClusterSettings.Wish;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * A follower misses several changes of the leader. It then gets its entries from a leader that has had to catch up
 * itself, which only five nodes allow.
 */
public final class Bystander implements Strategy {
    private static final int TERMS = 3;

    private boolean hasRun;

    @Override
    public double share(Stage stage) {
        ClusterSettings cluster = stage.cluster();
        boolean suits = cluster.nodes() >= 5
                && !cluster.snapshotsOften()
                && !cluster.needs().contains(Need.PACKETS);
        boolean deposes =
                stage.repertoire().reportsLeader() && stage.repertoire().removal() != null;
        return suits && deposes && stage.speed().failsOverQuickly() ? (hasRun ? 0.01 : 0.05) : 0;
    }

    @Override
    public Wish wish(Stage usual) {
        return new Wish(5, Set.of(), Snapshots.AS_SHIPPED);
    }

    @Override
    public Draft draw(Stage stage) {
        FaultTemplate removal = Objects.requireNonNull(stage.repertoire().removal());
        long hold = 2 * stage.failover();
        long rest = stage.failover() + 500;
        long each = hold
                + rest
                + (removal.effect().restarts() ? stage.speed().restart().toMillis() : 0);
        List<Plan.Step> steps = new ArrayList<>();
        steps.add(When.then(0).inject(stage.aim(removal, Alias.follower(1)), TERMS * each + 2 * rest));
        for (int term = 0; term < TERMS; term++) {
            When when = term == 0 ? When.with(rest) : When.then(rest);
            steps.add(when.on(Event.WRITE, 0, 4 * hold).inject(stage.aim(removal, Alias.IT), hold));
        }
        return new Draft(Flow.TRICKLING, steps);
    }

    @Override
    public boolean ended(Outcome own) {
        hasRun = true;
        return own.events().strikes().size() > TERMS;
    }
}
