package dev.minos.scenario.internal.finals;

import dev.minos.scenario.Clause;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.internal.verdict.Checks;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What final checks return. Several steps may report on one check, which counts as not made if none has. */
record Results(List<Result> all, LostWrites lost) {
    static final Results NONE = new Results(List.of(), LostWrites.NONE);

    enum Status {
        PASSED,
        /** The run can still pass. */
        NOT_MADE,
        /** Not made because of the store, so the run cannot pass. */
        UNKNOWN,
        /** The store missed a deadline, which an overloaded machine excuses. */
        LATE,
        FAILED
    }

    record Result(String check, Status status, Clause reason) {}

    static Results of(String check, Status status, List<Clause> reasons) {
        return new Results(
                reasons.stream()
                        .map(reason -> new Result(check, status, reason))
                        .toList(),
                LostWrites.NONE);
    }

    static Results of(String check, Status status, String reason) {
        return of(check, status, List.of(Clause.Kind.OTHER.saying(reason)));
    }

    static Results of(LostWrites lost) {
        return new Results(List.of(), lost);
    }

    static Results passed(String check) {
        return of(check, Status.PASSED, "");
    }

    static Results passedUnless(String check, @Nullable String obstacle) {
        return obstacle == null ? passed(check) : of(check, Status.NOT_MADE, obstacle);
    }

    static Results late(String check, Clause reason) {
        return of(check, Status.LATE, List.of(reason));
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

    Results without(Predicate<Result> isVoid) {
        return new Results(all.stream().filter(isVoid.negate()).toList(), lost);
    }

    boolean isLate() {
        return all.stream().anyMatch(one -> one.status == Status.LATE);
    }

    boolean hasFailure() {
        return !lost.isEmpty() || isLate() || all.stream().anyMatch(one -> one.status == Status.FAILED);
    }

    boolean has(String check, Status status) {
        return !reasons(check, status).isEmpty();
    }

    List<Clause> reasons(String check, Status status) {
        return all.stream()
                .filter(one -> one.check.equals(check) && one.status == status)
                .map(Result::reason)
                .toList();
    }

    private static <T> List<T> joined(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }
}
