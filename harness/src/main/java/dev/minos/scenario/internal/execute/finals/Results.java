package dev.minos.scenario.internal.execute.finals;

import dev.minos.scenario.LostWrites;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What final checks return. Several steps may report on one check, which counts as not made if none has. */
record Results(List<Note> all, LostWrites lost) {
    static final Results NONE = new Results(List.of(), LostWrites.NONE);

    static Results of(String check, List<Note> notes) {
        return new Results(notes.stream().map(note -> note.about(check, "")).toList(), LostWrites.NONE);
    }

    static Results of(String check, Effect effect, String reason) {
        return of(check, List.of(effect.of(reason)));
    }

    static Results of(LostWrites lost) {
        return new Results(List.of(), lost);
    }

    static Results passed(String check) {
        return of(check, Effect.CHECK_PASSED, "");
    }

    static Results passedUnless(String check, @Nullable String obstacle) {
        return obstacle == null ? passed(check) : of(check, Effect.CHECK_NOT_MADE, obstacle);
    }

    static Results late(String check, Clause reason) {
        return of(check, List.of(Effect.LATE.of(reason)));
    }

    static Results lateReads(List<Clause> reasons) {
        return reasons.stream()
                .map(reason ->
                        late(reason.kind() == Clause.Kind.DIVERGED ? Checks.CONVERGENCE : Checks.FINAL_READS, reason))
                .reduce(NONE, Results::and);
    }

    static Clause notRecovered(String what) {
        return Clause.Kind.NO_RECOVERY.saying("after the recovery time, " + what);
    }

    Results and(Results more) {
        return new Results(
                joined(all, more.all),
                new LostWrites(joined(lost.keys(), more.lost.keys()), joined(lost.modes(), more.lost.modes())));
    }

    Results without(Predicate<Note> isVoid) {
        return new Results(all.stream().filter(isVoid.negate()).toList(), lost);
    }

    boolean isLate() {
        return all.stream().anyMatch(one -> one.effect() == Effect.LATE);
    }

    boolean hasFailure() {
        return !lost.isEmpty() || isLate() || all.stream().anyMatch(one -> one.effect() == Effect.STORE_FAILED);
    }

    /** Returns whether a note of this check keeps the run from passing. */
    boolean hasObjection(String check) {
        return all.stream()
                .anyMatch(one -> one.check().equals(check)
                        && one.effect() != Effect.CHECK_PASSED
                        && one.effect() != Effect.CHECK_NOT_MADE);
    }

    boolean hasPassed(String check) {
        return all.stream().anyMatch(one -> one.check().equals(check) && one.effect() == Effect.CHECK_PASSED);
    }

    private static <T> List<T> joined(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }
}
