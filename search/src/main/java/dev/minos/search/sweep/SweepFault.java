package dev.minos.search.sweep;

import dev.minos.fault.internal.support.FileStep;
import dev.minos.search.strategy.Crash;

/**
 * What a trial of the sweep does at its call. Journals store these names.
 *
 * <p>No trial has both a kill and a power failure after an error, because few stores promise to survive the loss of data
 * that they have recovered from the page cache.
 */
public enum SweepFault {
    /** The call fails, the store repeats its activity, and then the power fails. */
    ERROR_AND_RETRY(Crash.ERROR, Crash.POWER),
    /** The call fails, and the power fails before a repetition can repair anything. */
    ERROR_AND_POWER(Crash.ERROR, Crash.POWER),
    /** The call fails, and the node later recovers from the page cache. */
    ERROR_AND_KILL(Crash.ERROR, Crash.KILL),
    KILL(Crash.KILL, Crash.KILL),
    TEAR(Crash.TEAR, Crash.POWER),
    POWER(Crash.POWER, Crash.POWER),
    STRICT_POWER(Crash.POWER, Crash.POWER);

    final Crash atCall;
    final Crash atEnd;

    SweepFault(Crash atCall, Crash atEnd) {
        this.atCall = atCall;
        this.atEnd = atEnd;
    }

    boolean isError() {
        return atCall == Crash.ERROR;
    }

    /**
     * Returns whether it leaves a state that no later call does. Only an fsync changes what a power failure leaves, and
     * only the other calls change what a kill leaves.
     *
     * @param isEverSynced whether the tour has an fsync of the file, which it lacks with O_DSYNC
     */
    boolean mattersAt(FileStep step, boolean isEverSynced) {
        boolean syncs = step.operation().equals("fsync");
        boolean followsWrite = step.previous().startsWith("write ");
        if (step.operation().equals(FileStep.READ)) {
            return this == ERROR_AND_POWER;
        }
        return switch (this) {
            case ERROR_AND_POWER, ERROR_AND_KILL -> true;
            case ERROR_AND_RETRY, POWER, STRICT_POWER -> syncs;
            case KILL -> !syncs || !followsWrite;
            case TEAR -> syncs || (step.operation().equals("write") && !isEverSynced);
        };
    }
}
