package dev.minos.scenario.internal.judge.service;

import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import java.util.List;
import java.util.Locale;

/**
 * Something that the system did not do in time.
 *
 * @param reason what; its sentence is without a full stop
 * @param fromNanos since when it was waited for, on the run's clock
 * @param toNanos until when
 * @param wasAsked false if it was late only with time for which the store may not be to blame, as when Minos asked nothing
 */
public record LivenessViolation(Clause reason, long fromNanos, long toNanos, boolean wasAsked) {
    public LivenessViolation(Clause reason, long fromNanos, long toNanos) {
        this(reason, fromNanos, toNanos, true);
    }

    public String sentence() {
        return reason.sentence();
    }

    /**
     * Judges the violations. Each is a failure of the store, unless the machine was so overloaded that any store would
     * have been late.
     */
    public static Notes judged(List<LivenessViolation> violations, MachineLoad machine) {
        Notes notes =
                new Notes(violations.stream().map(late -> late.judged(machine)).toList());
        return violations.stream().anyMatch(late -> late.metOverload(machine))
                ? notes.and(MachineLoad.OVERLOADED)
                : notes;
    }

    boolean metOverload(MachineLoad machine) {
        return machine.slowdown(fromNanos, toNanos) >= MachineLoad.TOO_BUSY;
    }

    private Note judged(MachineLoad machine) {
        return metOverload(machine)
                ? Effect.UNTESTED.of(reason.kind().saying(excuse(machine)))
                : (wasAsked ? Effect.STORE_FAILED : Effect.UNTESTED)
                        .of(reason)
                        .with(Note.Details.ofStall(fromNanos, toNanos));
    }

    private String excuse(MachineLoad machine) {
        return String.format(
                Locale.ROOT,
                "%s; inconclusive, because this machine was overloaded and ran %.0f times slower" + " than when idle",
                sentence(),
                machine.slowdown(fromNanos, toNanos));
    }
}
