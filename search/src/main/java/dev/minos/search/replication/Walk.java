package dev.minos.search.replication;

import dev.minos.fault.Need;
import dev.minos.fault.internal.language.Trigger.Event;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.ClusterSettings.Snapshots;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import java.util.Set;
import java.util.function.Function;

/**
 * Takes one random minority after another away, so that the cluster seldom heals, the logs of its nodes differ, and writes
 * depend on nodes that have just returned. It can run on every cluster. {@link WalkPlan} draws its steps.
 */
public final class Walk implements Strategy {
    /** A walk is short, because a later fault may repair what only the final reads would show. */
    private static final long USUAL_MILLIS = 10_000;

    private static final int LEAST_STEPS = 3;
    private static final int MOST_STEPS = 12;

    private int walks;
    private int walksOfFive;
    private int walksWithSnapshots;

    /** Returns whether the cluster can do without a minority at any time. */
    static boolean sparesNodes(DrawContext context) {
        return context.size() >= 3
                && context.repertoire().failsOver()
                && context.profile().failsOver()
                && !context.faults(FaultTemplate::removesOne).isEmpty();
    }

    /** Returns whether its steps can also aim at the leader, and wait for elections. */
    static boolean followsLeader(DrawContext context) {
        return sparesNodes(context)
                && context.elects()
                && context.repertoire().events().containsAll(Set.of(Event.WRITE, Event.NEW_LEADER));
    }

    /** Returns whether a walk must still find out how long an election takes, and so cannot leave one to chance. */
    static boolean awaitsFirstElection(DrawContext context) {
        return followsLeader(context) && !context.profile().knowsFailover();
    }

    /** Returns walks of at most so many steps, which must be three or more. */
    public static Function<DrawContext, Draft> of(int steps) {
        return context -> new Walk().draw(context, steps);
    }

    @Override
    public String name() {
        return "walk";
    }

    /** It is never 0, so that every cluster has something to run. */
    @Override
    public double share(DrawContext context) {
        if (!followsLeader(context) || !context.affordsFailovers()) {
            return context.anytimeFaults().isEmpty() ? Share.LEAST : Share.WALK_WITHOUT_ELECTIONS;
        }
        return context.profile().isHeavy() ? Share.WALK_OF_HEAVY_STORE : Share.WALK;
    }

    @Override
    public boolean opens(DrawContext context) {
        return followsLeader(context);
    }

    /**
     * A third of the walks have five nodes. Half have frequent snapshots, which test their transfer but also repair replicas.
     * Disks that can fail slow a heavy store down, so it gets them only where a received snapshot can be lost.
     */
    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        if (!followsLeader(usual)) {
            return ClusterRequirements.ANY;
        }
        int nodes = 3 * walksOfFive < walks && usual.repertoire().sizes().contains(5) ? 5 : 3;
        boolean hasSnapshots =
                2 * walksWithSnapshots <= walks && usual.repertoire().options().contains("snapshot-every");
        Set<Need> ofHeavyStore = hasSnapshots && nodes == 3 ? Set.of(Need.DISK) : Set.of();
        return new ClusterRequirements(
                nodes,
                usual.profile().isHeavy() ? ofHeavyStore : null,
                hasSnapshots ? Snapshots.FREQUENT : Snapshots.AS_SHIPPED);
    }

    @Override
    public Draft draw(DrawContext context) {
        walks++;
        walksOfFive += context.size() >= 5 ? 1 : 0;
        walksWithSnapshots += context.cluster().snapshotsOften() ? 1 : 0;
        boolean isLong = sparesNodes(context) && !awaitsFirstElection(context);
        long fitting = Math.max(USUAL_MILLIS, context.profile().faultTime()) / context.failover();
        return draw(context, (int) Math.max(LEAST_STEPS, Math.min(isLong ? MOST_STEPS : 0, fitting)));
    }

    private Draft draw(DrawContext context, int steps) {
        return new Draft(
                followsLeader(context) ? TrafficProfile.SPREAD : TrafficProfile.USUAL,
                new WalkPlan(context).draw(steps));
    }
}
