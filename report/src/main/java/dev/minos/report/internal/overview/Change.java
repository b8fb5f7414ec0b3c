package dev.minos.report.internal.overview;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.result.ModeStatus;
import dev.minos.scenario.internal.result.RunVerdict;
import dev.minos.scenario.internal.shrink.Rate;
import java.util.List;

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

    public static Change of(List<RunVerdict> before, List<RunVerdict> after) {
        List<RunVerdict> failures =
                before.stream().filter(RunVerdict::isStoreFailure).toList();
        Rate rate = new Rate(failures.size(), 0, before.size());
        long failed = after.stream().filter(RunVerdict::isStoreFailure).count();
        long passed = after.stream().filter(run -> passes(run, failures)).count();
        boolean wasGood = failures.isEmpty() && before.stream().anyMatch(run -> passes(run, failures));
        String counts = "Failed runs: " + rate.failed() + " of " + before.size() + " before, " + failed + " of "
                + after.size() + " after.";
        if (failed > 0) {
            return new Change(wasGood ? Kind.REGRESSED : Kind.FAILING, counts);
        } else if (passed == 0) {
            return new Change(Kind.UNDECIDED, counts + " No later run passed with the same expectations.");
        } else if (failures.isEmpty()) {
            return new Change(Kind.NO_FAILURE, counts);
        }
        return new Change(
                passed < rate.passesNeeded() ? Kind.UNCONFIRMED : Kind.FIXED,
                counts + " " + rate.advice() + " " + passed + " passed.");
    }

    /** To allow a violation, or to drop its mode, fixes nothing. */
    private static boolean passes(RunVerdict run, List<RunVerdict> failures) {
        return run.conclusion() == Conclusion.EXPECTED
                && failures.stream()
                        .flatMap(failure -> failure.modes().stream())
                        .filter(then -> !then.met())
                        .allMatch(then -> {
                            ModeResult now = run.mode(then.mode());
                            return now != null
                                    && (now.expectation() == then.expectation()
                                            || run.status(now).kind() == ModeStatus.Kind.HOLDS);
                        });
    }
}
