package dev.minos.scenario.internal.judge.service;

import dev.minos.scenario.LostWrites;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.system.internal.spi.Sends;
import java.time.Duration;
import java.util.List;

/**
 * What the final checks have found, before a missed deadline is judged.
 *
 * @param checks those that the verdict lists, whatever they found
 * @param whyNotEnded why a check without a note was not made
 * @param fromNanos when they began, on the run's clock
 * @param toNanos when the last deadline was missed
 * @param patience the time that the cluster has to recover
 */
public record FinalResults(
        Notes notes,
        LostWrites lost,
        List<String> checks,
        String whyNotEnded,
        long fromNanos,
        long toNanos,
        Duration patience) {
    public static final String INTERRUPTED = "the run was interrupted";

    /** The results of a cluster that never served. */
    static final FinalResults NONE =
            new FinalResults(Notes.NONE, LostWrites.NONE, List.of(), INTERRUPTED, 0, 0, Duration.ZERO);

    /** @param owesService false if the cluster's owner may have taken it down, so that being late proves nothing */
    public Notes judged(boolean owesService, MachineLoad machine) {
        Notes judged = Notes.NONE;
        for (String check : checks) {
            Notes own = new Notes(notes.all().stream()
                    .filter(note -> note.check().equals(check))
                    .toList());
            Notes found = late(own.with(Effect.LATE), owesService, machine)
                    .and(new Notes(own.with(Effect.STORE_FAILED)))
                    .and(new Notes(own.with(Effect.UNTESTED)));
            if (check.equals(Checks.DURABILITY) && !lost.isEmpty()) {
                found = found.and(Effect.CHECK_FAILED.of(lost.sentence()));
            }
            String obstacle = own.sentences(Effect.CHECK_NOT_MADE).stream()
                    .findFirst()
                    .orElse(own.has(Effect.CHECK_PASSED) ? null : whyNotEnded);
            judged = judged.and(found.asCheck(check, obstacle));
        }
        return judged;
    }

    private Notes late(List<Note> late, boolean owesService, MachineLoad machine) {
        if (!owesService) {
            return Effect.UNTESTED.ofAll(late.stream()
                    .map(note -> "the final checks of the external cluster did not pass: " + note.sentence())
                    .toList());
        }
        if (!late.isEmpty() && late.stream().allMatch(note -> Sends.quotesOwnWait(note.sentence()))) {
            return Effect.UNTESTED.ofAll(late.stream()
                    .map(note -> note.sentence() + "; inconclusive, because the store itself may have been ready")
                    .toList());
        }
        if (machine.usable(fromNanos, toNanos).compareTo(patience) >= 0) {
            // The wait has made up for any overload.
            return new Notes(
                    late.stream().map(note -> note.with(Effect.STORE_FAILED)).toList());
        }
        return LivenessViolation.judged(
                late.stream()
                        .map(note -> new LivenessViolation(note.clause(), fromNanos, toNanos))
                        .toList(),
                machine);
    }
}
