package dev.minos.report.internal.overview;

import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.section.Digest;
import dev.minos.scenario.Check;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.StalenessBound;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.WriteModeResult;
import dev.minos.scenario.internal.shrink.Rate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the runs of one scenario before and after a change say about that change. */
public record Change(Kind kind, String sentence) {
    /** The worst comes first. */
    public enum Kind {
        REGRESSED("regressed", "verdict-violated"),
        FAILING("failing", "verdict-violated"),
        UNDECIDED("undecided", "verdict-unknown"),
        UNCONFIRMED("fixed, but not confirmed", "verdict-unknown"),
        FIXED("fixed", ""),
        NO_FAILURE("without a failure", "");

        public final String text;
        public final String cssClass;

        Kind(String text, String cssClass) {
            this.text = text;
            this.cssClass = cssClass;
        }
    }

    /**
     * Compares the runs before a change with those after it. A later pass counts only if it had all the faults of a run
     * that failed.
     */
    public static Change ofRuns(List<Digest> before, List<Digest> after) {
        List<RunVerdict> comparable = new ArrayList<>();
        Set<String> missing = new LinkedHashSet<>();
        for (Digest later : after) {
            List<String> lacks = before.stream()
                    .filter(one -> one.run().judgement().isStoreFailure())
                    .map(one -> lackedBy(later, one, before))
                    .min(Comparator.comparingInt(List::size))
                    .orElse(List.of());
            if (lacks.isEmpty() || later.run().judgement().conclusion() != Conclusion.EXPECTED) {
                comparable.add(later.run().judgement());
            } else {
                missing.addAll(lacks);
            }
        }
        // Count only replays, as 'minos replay' does. The run that led to them was chosen because it had failed.
        Rate rate = Rate.sum(before.stream()
                .filter(one -> one.run().info().suite().equals("replay")
                        && Rate.counts(one.run().judgement()))
                .map(Digest::recurrence)
                .toList());
        Change change = of(before.stream().map(one -> one.run().judgement()).toList(), rate, comparable);
        String note = "The faults differ: " + Formats.count(after.size() - comparable.size(), "later run")
                + " passed without '" + Formats.visible(String.join("', '", missing), 200) + "', which shows no fix.";
        return missing.isEmpty()
                ? change
                : new Change(change.kind, comparable.isEmpty() ? note : change.sentence + " " + note);
    }

    /**
     * Returns what a later run lacks of a failed one, such as faults or rounds. A run that fails early has few faults,
     * so those of rounds are compared with all earlier runs.
     */
    private static List<String> lackedBy(Digest later, Digest failed, List<Digest> before) {
        int rounds = failed.run().info().rounds();
        if (later.run().info().rounds() < rounds) {
            return List.of("rounds: " + rounds);
        }
        // The findings of one episode have scenarios of the same name.
        String symptom = failed.run().info().symptom();
        String laterSymptom = later.run().info().symptom();
        if (symptom != null && laterSymptom != null && !symptom.equals(laterSymptom)) {
            return List.of("symptom: " + symptom);
        }
        List<String> missing = failed.faultsMissingIn(later);
        return missing.isEmpty() && rounds > 1 ? later.faultsRarerThanIn(before) : missing;
    }

    /** @param rate that of the replays among the earlier runs */
    public static Change of(List<RunVerdict> earlier, Rate rate, List<RunVerdict> later) {
        List<RunVerdict> before = earlier.stream().filter(Rate::counts).toList();
        List<RunVerdict> after = later.stream().filter(Rate::counts).toList();
        List<RunVerdict> failures =
                before.stream().filter(RunVerdict::isStoreFailure).toList();

        long failed = after.stream().filter(RunVerdict::isStoreFailure).count();
        long passed = after.stream().filter(run -> passes(run, failures)).count();
        boolean wasGood = failures.isEmpty() && before.stream().anyMatch(run -> passes(run, failures));
        String counts = "Failed runs: " + failures.size() + " of " + before.size() + " before"
                + (rate.otherwise() == 0 ? "" : " (" + rate.otherwise() + " in another way than the original)") + ", "
                + failed + " of " + after.size() + " after.";
        if (failed > 0) {
            return new Change(wasGood ? Kind.REGRESSED : Kind.FAILING, counts);
        } else if (passed == 0) {
            return new Change(Kind.UNDECIDED, counts + " No later run passed with the same expectations.");
        } else if (failures.isEmpty()) {
            return new Change(Kind.NO_FAILURE, counts);
        } else if (rate.failed() == 0) {
            return new Change(
                    Kind.UNDECIDED,
                    counts
                            + " No earlier replay has shown the failure, so the passes may be luck. Replay it before the change.");
        }
        return new Change(
                passed < rate.passesNeeded() ? Kind.UNCONFIRMED : Kind.FIXED,
                counts + " " + rate.advice() + " " + passed + " passed.");
    }

    /**
     * Returns whether a run passes what the failed runs did not. To allow a violation, or to drop its mode or its
     * promise, fixes nothing.
     */
    private static boolean passes(RunVerdict run, List<RunVerdict> failures) {
        return run.conclusion() == Conclusion.EXPECTED
                && failures.stream()
                        .flatMap(failure -> failure.modes().stream())
                        .allMatch(then -> then.met() || meets(run, then))
                && failures.stream()
                        .flatMap(Change::writeModes)
                        .filter(WriteModeResult::violated)
                        .allMatch(then ->
                                writeModes(run).anyMatch(now -> now.mode().equals(then.mode()) && now.durable()));
    }

    private static Stream<WriteModeResult> writeModes(RunVerdict run) {
        return run.recorded().lostWrites().modes().stream();
    }

    private static boolean meets(RunVerdict run, ModeResult then) {
        ModeResult now = run.mode(then.mode());
        return now != null
                && (run.status(now).kind() == ModeStatus.Kind.HOLDS
                        || (now.expectation() == then.expectation()
                                && keeps(now.bound(), then.bound())
                                && claims(now, Check.Status.PASSED).containsAll(claims(then, Check.Status.FAILED))));
    }

    private static boolean keeps(@Nullable StalenessBound now, @Nullable StalenessBound then) {
        return then == null
                || then.status() != StalenessBound.Status.VIOLATED
                || (now != null
                        && now.status() == StalenessBound.Status.HOLDS
                        && now.limit().compareTo(then.limit()) <= 0);
    }

    private static List<String> claims(ModeResult mode, Check.Status status) {
        return mode.claims().stream()
                .filter(claim -> claim.status() == status)
                .map(Check::name)
                .toList();
    }
}
