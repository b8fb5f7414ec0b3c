package dev.minos.scenario.internal.verdict;

import java.util.Locale;

/**
 * Something that the system did not do in time.
 *
 * @param sentence what, without a full stop
 * @param fromNanos since when it was waited for, on the run's clock
 * @param toNanos until when
 */
public record LivenessViolation(String sentence, long fromNanos, long toNanos) {
    /** Whether anybody would have been late: the machine had too much to do. */
    boolean isExcusedBy(MachineLoad machine) {
        return machine.slowdown(fromNanos, toNanos) >= MachineLoad.TOO_BUSY;
    }

    String excuse(MachineLoad machine) {
        return String.format(
                Locale.ROOT,
                "%s; inconclusive, because this machine was overloaded and ran %.0f times slower" + " than when idle",
                sentence,
                machine.slowdown(fromNanos, toNanos));
    }
}
