package dev.minos.scenario.internal.strategy;

import dev.minos.fault.Need;
import dev.minos.scenario.internal.generate.DrawContext;
import dev.minos.scenario.internal.generate.Handling;
import dev.minos.scenario.internal.generate.SearchParameters.Millis;
import dev.minos.scenario.internal.generate.SearchParameters.Share;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.generate.TrafficProfile;
import java.util.List;

/** Many changes of the leader in one episode, with faults around each election. This finds most mistakes in consensus. */
public final class Chains implements Strategy {
    static boolean suit(DrawContext context) {
        return context.affordsFailovers()
                && context.size() >= 3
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
        return !suit(context) ? 0 : context.repertoire().reportsLeader() ? Share.CHAINS : Share.CHAINS_WITHOUT_LEADER;
    }

    @Override
    public Draft draw(DrawContext context) {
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
