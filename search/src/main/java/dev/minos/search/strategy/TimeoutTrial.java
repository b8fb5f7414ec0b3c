package dev.minos.search.strategy;

import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Handling;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import java.util.List;
import java.util.Set;

/** Finds the shortest election timeout with which the store keeps its leader during a burst. Times are in milliseconds. */
public final class TimeoutTrial implements Strategy.First {
    /** A shorter timeout gains little, since a cut takes as long to verify. */
    private static final long SHORTEST = 75;

    /** A store whose start costs more also pauses for longer, so its first trial is longer by a step for each. */
    private static final long START_COST_OF_A_STEP = 1_100;

    /** A store may be unable to keep a leader with too short an election timeout. */
    public static final Handling HANDLING = Handling.USUAL
            .measuring(Handling.Measures.TIMEOUT)
            .excusing(Set.of(FailureKind.Category.NO_RECOVERY, FailureKind.Category.STALL));

    private final long declared;
    private final long tick;
    private long timeout;
    private long ownElection;
    private boolean hasFailed;
    private boolean isProven;

    /**
     * Starts a trial. The store's own timeout and the unit in which it counts are 0 if its file does not declare them.
     */
    public TimeoutTrial(long declared, long tick) {
        this.declared = declared;
        this.tick = tick;
        this.timeout = inTicks(4 * SHORTEST);
    }

    private long inTicks(long millis) {
        return tick == 0 ? millis : (millis + tick - 1) / tick * tick;
    }

    /** Returns the timeout for the next cluster, or 0 unless it is clearly shorter than the store's own. */
    public long timeout(StoreProfile profile) {
        // The first start includes that of the testbed, so a later one may still lower the timeout.
        long least = inTicks(SHORTEST * Math.max(1, (profile.start() + profile.startCpu()) / START_COST_OF_A_STEP));
        if (!hasFailed && 2 * least <= timeout) {
            timeout = least;
            isProven = false;
        }
        ownElection = profile.timeout() == 0 ? Math.max(ownElection, profile.leaderless()) : ownElection;
        return (declared > 0 ? 3 * timeout <= 2 * declared : 2 * timeout < ownElection) ? timeout : 0;
    }

    @Override
    public String name() {
        return "timeout-trial";
    }

    @Override
    public boolean isDue(DrawContext context) {
        ClusterSettings cluster = context.cluster();
        return !isProven && cluster.hasShortenedTimeouts() && cluster.nodes() > 1 && !cluster.isRelaxed();
    }

    @Override
    public Draft draw(DrawContext context) {
        return new Draft(
                TrafficProfile.BURST, List.of(), List.of(context.repertoire().mainWorkload()), HANDLING);
    }

    /** Returns the profile after a trial. It is unchanged if another job has already decided on that timeout. */
    public StoreProfile tried(long used, boolean isBorne, StoreProfile profile) {
        if (used != timeout || isProven) {
            return profile;
        }
        isProven = isBorne;
        hasFailed |= !isBorne;
        timeout *= isBorne ? 1 : 2;
        long election = isBorne ? timeout * 3 / 2 + tick : Math.max(declared, ownElection);
        return profile.withTimeout(isBorne ? timeout : 0, election, StoreProfile.failoverAfter(election));
    }

    /**
     * Returns a measured election time, limited to what the proven timeout makes plausible. A longer election has
     * waited for a slow link or a restart, and a shorter one was due to an earlier fault.
     */
    public long plausible(long election) {
        return isProven && election > 0 ? Math.max(timeout, Math.min(election, timeout * 7 / 4 + tick)) : election;
    }
}
