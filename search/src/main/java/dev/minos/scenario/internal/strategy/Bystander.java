package dev.minos.scenario.internal.strategy;

import dev.minos.fault.Alias;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.Trigger.Event;
import dev.minos.scenario.internal.generate.ClusterSettings.ClusterRequirements;
import dev.minos.scenario.internal.generate.ClusterSettings.Snapshots;
import dev.minos.scenario.internal.generate.DrawContext;
import dev.minos.scenario.internal.generate.FaultTemplate;
import dev.minos.scenario.internal.generate.SearchParameters.Share;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.generate.TrafficProfile;
import dev.minos.scenario.internal.generate.When;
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
    public String name() {
        return "bystander";
    }

    @Override
    public double share(DrawContext context) {
        boolean suits = context.size() >= 5 && !context.cluster().snapshotsOften() && !context.has(Need.PACKETS);
        boolean deposes =
                context.repertoire().reportsLeader() && context.repertoire().removal() != null;
        return suits && deposes && context.affordsFailovers() ? (hasRun ? Share.LEAST : Share.BYSTANDER_UNTRIED) : 0;
    }

    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        return new ClusterRequirements(5, Set.of(), Snapshots.AS_SHIPPED);
    }

    @Override
    public Draft draw(DrawContext context) {
        FaultTemplate removal = Objects.requireNonNull(context.repertoire().removal());
        long hold = 2 * context.failover();
        long rest = context.failover() + 500;
        long each =
                hold + rest + (removal.effect().restarts() ? context.profile().restart() : 0);
        List<Plan.Step> steps = new ArrayList<>();
        steps.add(When.then(0).inject(context.aim(removal, Alias.follower(1)), TERMS * each + 2 * rest));
        for (int term = 0; term < TERMS; term++) {
            When when = term == 0 ? When.with(rest) : When.then(rest);
            steps.add(when.on(Event.WRITE, 0, 4 * hold).inject(context.aim(removal, Alias.IT), hold));
        }
        return new Draft(TrafficProfile.TRICKLING, steps);
    }

    @Override
    public boolean ended(Outcome own) {
        hasRun = true;
        return own.events().strikes().size() > TERMS;
    }
}
