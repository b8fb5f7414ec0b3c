package dev.minos.search.strategy;

import dev.minos.fault.Need;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.ClusterSettings.Snapshots;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Handling;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import java.util.List;

/** Many changes of the leader in one episode, with faults around each election. This finds most mistakes in consensus. */
public final class Chains implements Strategy {
    /** So many episodes take most of the main short chains. */
    private static final int OPENING_EPISODES = 3;

    private int opened;

    static boolean suit(DrawContext context) {
        return context.affordsFailovers()
                && context.size() >= 3
                // Its nodes need seconds to return, so it would not serve at all during a chain.
                && !context.profile().isHeavy()
                && !context.repertoire().carriesMessages()
                // Where a cut drops packets, TCP backs off for longer than the faults of a chain last.
                && (!context.has(Need.PACKETS) || context.failover() > Millis.TCP_BACKOFF)
                && context.faults().stream().anyMatch(ChainPlan::suits);
    }

    @Override
    public String name() {
        return "chains";
    }

    /** Without a leader, their faults have no elections to aim at. */
    @Override
    public double share(DrawContext context) {
        if (!suit(context)) {
            return 0;
        }
        return context.repertoire().reportsLeader() ? Share.CHAINS : Share.CHAINS_WITHOUT_LEADER;
    }

    private boolean isOpening(DrawContext context) {
        return opened < OPENING_EPISODES
                && context.elects()
                && context.repertoire().sizes().contains(3);
    }

    /** They are written for three nodes, and a snapshot would repair what most of them leave behind. */
    private static boolean suitsShortChains(ClusterSettings cluster) {
        return cluster.nodes() == 3 && !cluster.snapshotsOften();
    }

    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        return isOpening(usual) ? new ClusterRequirements(3, null, Snapshots.AS_SHIPPED) : ClusterRequirements.ANY;
    }

    @Override
    public Draft draw(DrawContext context) {
        if (suitsShortChains(context.cluster())) {
            opened++;
        }
        long election = context.profile().election() + context.profile().slack();

        // The chains pay for the final reads, and then end, so that those find what a later fault would repair.
        long length = Math.max(context.profile().faultTime(), Math.min(30_000, 3_000 + 12 * election));
        return new Draft(
                TrafficProfile.SPREAD,
                new ChainPlan(context).steps(length),
                List.of(),
                Handling.USUAL.measuring(Handling.Measures.ELECTIONS));
    }
}
