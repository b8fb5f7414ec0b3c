package dev.minos.scenario.internal.generate;

import dev.minos.fault.Need;

/** Many changes of the leader in one episode, with faults around each election. This finds most mistakes in consensus. */
public final class Chains implements Strategy {
    static boolean suit(Stage stage) {
        return stage.speed().failsOverQuickly()
                && stage.cluster().nodes() >= 3
                && !stage.repertoire().carriesMessages()
                // Where a cut drops packets, TCP backs off for longer than the faults of a chain last.
                && (!stage.cluster().needs().contains(Need.PACKETS)
                        || stage.speed().isSlow())
                && stage.faults().stream().anyMatch(ChainPlan::suits);
    }

    /** Without a leader, their faults have no elections to aim at. */
    @Override
    public double share(Stage stage) {
        return !suit(stage)
                ? 0
                : stage.repertoire().reportsLeader() ? (stage.speed().isLight() ? 0.9 : 0.6) : 0.25;
    }

    @Override
    public boolean aimsAtElections() {
        return true;
    }

    @Override
    public Draft draw(Stage stage) {
        long election = stage.speed().inChains().toMillis();

        // Long enough to pay for the final reads, and short enough that they find what a later fault would repair.
        long length = Math.min(30_000, 3_000 + 12 * election);
        return new Draft(Flow.SPREAD, new ChainPlan(stage).steps(length));
    }
}
