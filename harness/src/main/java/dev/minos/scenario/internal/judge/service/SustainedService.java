package dev.minos.scenario.internal.judge.service;

import java.time.Duration;

/**
 * Finds when one kind of request is served steadily again after a fault. An instance belongs to one thread; takes
 * constant memory.
 *
 * <p>Service is sustained from a success on if, for the next three seconds, no request waits a second without any
 * success, and in every half second the share of served requests is at least 90% of what it was before the first fault.
 * The next fault or the end of the run cuts the three seconds short; after a relapse at least half a second must
 * remain.
 */
public final class SustainedService {
    /** The result while service is not sustained. */
    public static final long NOT_YET = -1;

    public static final long HOLD_NANOS = Duration.ofSeconds(3).toNanos();
    private static final long SLICE_NANOS = Duration.ofMillis(500).toNanos();
    private static final long OUTAGE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final double SHARE = 0.9;
    private static final int DEVIATIONS = 3;

    private final long healedNanos;
    private final double shareBefore;
    private long startNanos = NOT_YET;
    private long sliceEndNanos;
    private long servedNanos;
    private long served;
    private long completed;
    private boolean hasRelapsed;
    private boolean isSettled;

    /**
     * Starts the measurement at the healing of a fault. The counts are those of this kind of request before the first
     * fault; some stores never serve at every node.
     */
    public SustainedService(long healedNanos, long servedBefore, long completedBefore) {
        this.healedNanos = healedNanos;
        this.shareBefore = completedBefore == 0 ? 1 : (double) servedBefore / completedBefore;
    }

    /**
     * Takes the next request, in the order of completion.
     *
     * @param isServed whether it succeeded or, for a cas, was rejected because of the key's value
     */
    public void completed(long invokedNanos, long nowNanos, boolean isServed) {
        if (isSettled || invokedNanos < healedNanos) {
            return;
        }
        if (startNanos != NOT_YET) {
            advance(invokedNanos, nowNanos);
        }
        if (startNanos == NOT_YET && isServed) {
            startNanos = nowNanos;
            newSlice(nowNanos);
        }
        completed++;
        if (isServed) {
            served++;
            servedNanos = nowNanos;
        }
    }

    private void advance(long invokedNanos, long nowNanos) {
        long waitingSince = Math.max(servedNanos, invokedNanos);
        boolean isOutage = nowNanos - waitingSince >= OUTAGE_NANOS && waitingSince < startNanos + HOLD_NANOS;
        if (isOutage || (nowNanos >= sliceEndNanos && !isSliceServed())) {
            relapse();
        } else if (nowNanos >= startNanos + HOLD_NANOS && isSliceServed()) {
            isSettled = true;
        } else if (nowNanos >= sliceEndNanos) {
            newSlice(nowNanos);
        }
    }

    /**
     * Ends the measurement because another fault begins. The measurement has a result only if service was steady until
     * now.
     */
    public void interrupted(long nowNanos) {
        if (!isSettled && !isSteadyUntil(nowNanos)) {
            startNanos = NOT_YET;
        }
        isSettled = true;
    }

    private boolean isSteadyUntil(long nowNanos) {
        // A slice that has only just begun holds too few requests to judge, unless it is the first.
        boolean isYoung = sliceEndNanos - startNanos > SLICE_NANOS && completed - served <= 1;
        return (isSliceServed() || isYoung) && (!hasRelapsed || nowNanos - startNanos >= SLICE_NANOS);
    }

    /**
     * Returns whether enough requests of the present slice were served. Where some nodes always refuse, the share of a
     * slice also depends on which clients happened to send in it.
     */
    private boolean isSliceServed() {
        double deviation = Math.sqrt(completed * shareBefore * (1 - shareBefore));
        return served >= SHARE * shareBefore * completed - DEVIATIONS * deviation;
    }

    private void newSlice(long nowNanos) {
        sliceEndNanos = nowNanos + SLICE_NANOS;
        served = 0;
        completed = 0;
    }

    private void relapse() {
        startNanos = NOT_YET;
        hasRelapsed = true;
    }

    /** Returns whether later requests cannot change the result. */
    public boolean isSettled() {
        return isSettled;
    }

    /** Returns the time from healing to the start of sustained service if the run ended now, or {@link #NOT_YET}. */
    public long recoveryNanos(long nowNanos) {
        return startNanos != NOT_YET && (isSettled || isSteadyUntil(nowNanos)) ? startNanos - healedNanos : NOT_YET;
    }
}
