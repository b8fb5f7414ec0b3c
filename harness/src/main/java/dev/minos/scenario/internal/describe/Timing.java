package dev.minos.scenario.internal.describe;

import java.time.Duration;

/**
 * The phases of a run, all with clients running.
 *
 * @param warmUp before the first fault
 * @param time during which the schedule is followed, from its start again when it ends early
 * @param quiet after everything has been healed
 * @param recoverWithin the longest time in which no write need be acknowledged although a majority is up and connected
 * @param endless whether it runs until it is stopped, checked online and not kept in memory
 * @param statesRecovery whether the scenario has chosen {@code recoverWithin}
 * @param writeback whether everything that is unsynced reaches the disks at the end of the warm-up
 */
public record Timing(
        Duration warmUp,
        Duration time,
        Duration quiet,
        Duration recoverWithin,
        boolean endless,
        boolean statesRecovery,
        boolean writeback) {
    /** The duration of an endless run: longer than any machine lasts. */
    public static final Duration ENDLESS = Duration.ofDays(3650);

    /** The {@code time} of a fault phase that ends with the last step of its plan. */
    public static final Duration AS_PLANNED = Duration.ofNanos(1);

    public static final Duration RECOVER_WITHIN = Duration.ofSeconds(15);

    public static final Duration SETTLE_WITHIN = Duration.ofSeconds(30);

    public Timing {
        if (recoverWithin.isNegative() || recoverWithin.isZero()) {
            throw new IllegalArgumentException("the recovery time must be positive");
        }
        if (warmUp.isNegative() || time.isNegative() || time.isZero() || quiet.isNegative()) {
            throw new IllegalArgumentException("the run time must be positive");
        }
    }

    /** Creates a timing. A time to recover counts as stated if it is not the default. */
    public Timing(Duration warmUp, Duration time, Duration quiet, Duration recoverWithin, boolean endless) {
        this(warmUp, time, quiet, recoverWithin, endless, !recoverWithin.equals(RECOVER_WITHIN), false);
    }

    /** Creates the timing of a finite run, with the default time to recover. */
    public Timing(Duration warmUp, Duration time, Duration quiet) {
        this(warmUp, time, quiet, RECOVER_WITHIN, false);
    }

    public Timing withTime(Duration other) {
        return new Timing(warmUp, other, quiet, recoverWithin, endless, statesRecovery, writeback);
    }

    public Timing withRecoverWithin(Duration other) {
        return new Timing(warmUp, time, quiet, other, endless, statesRecovery, writeback);
    }

    public Timing withWriteback() {
        return new Timing(warmUp, time, quiet, recoverWithin, endless, statesRecovery, true);
    }

    /**
     * Returns how long every node has at the end to serve again and to catch up, which is never less than a majority
     * has during the run.
     */
    public Duration settleWithin() {
        return recoverWithin.compareTo(SETTLE_WITHIN) > 0 ? recoverWithin : SETTLE_WITHIN;
    }
}
