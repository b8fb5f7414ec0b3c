package dev.minos.scenario.internal.verdict;

import dev.minos.scenario.Clause;
import dev.minos.scenario.Observations;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Something that the system did not do in time.
 *
 * @param reason what; its sentence is without a full stop
 * @param fromNanos since when it was waited for, on the run's clock
 * @param toNanos until when
 */
public record LivenessViolation(Clause reason, long fromNanos, long toNanos) {
    public String sentence() {
        return reason.sentence();
    }

    /** Each is a failure of the store, unless the machine was so overloaded that any store would have been late. */
    public static Observations observations(List<LivenessViolation> violations, MachineLoad machine) {
        List<Clause> failures = new ArrayList<>();
        List<Clause> excused = new ArrayList<>();
        for (LivenessViolation late : violations) {
            if (machine.slowdown(late.fromNanos, late.toNanos) >= MachineLoad.TOO_BUSY) {
                excused.add(late.reason.kind().saying(late.excuse(machine)));
            } else {
                failures.add(late.reason);
            }
        }
        return Observations.of(failures, excused).and(excused.isEmpty() ? Observations.NONE : MachineLoad.OVERLOADED);
    }

    private String excuse(MachineLoad machine) {
        return String.format(
                Locale.ROOT,
                "%s; inconclusive, because this machine was overloaded and ran %.0f times slower" + " than when idle",
                sentence(),
                machine.slowdown(fromNanos, toNanos));
    }
}
