package dev.minos.cli.run;

import dev.minos.cli.support.Narration;
import dev.minos.report.ComparisonPage;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.shrink.Rate;
import dev.minos.scenario.internal.shrink.Replay;
import dev.minos.scenario.internal.shrink.ReplayLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says what replays have shown, and which command comes next on the way to a confirmed fix.
 *
 * @param original the run or the finding that was replayed
 * @param before the replays from before a fix; null if none were named
 * @param system the value of {@code --system}; null if there was none
 */
record ReplayResult(
        Replay replay,
        Path original,
        @Nullable Path before,
        Path out,
        @Nullable String system) implements Running.Replaying {
    @Override
    public void conclude(List<RunResult> begun, Conclusion outcome, Narration narration) throws IOException {
        List<Rate> rates = new ArrayList<>();
        for (RunResult result : begun) {
            // A replay that this machine could not start says nothing about the failure.
            if (Rate.counts(result.verdict()) && Replay.isRun(result.directory())) {
                rates.add(Rate.of(new RecordedRun(result.directory())));
            }
        }
        Rate rate = Rate.sum(rates);
        if (outcome == Conclusion.UNKNOWN || outcome == Conclusion.FAILED) {
            long passed = begun.stream()
                    .filter(result -> result.conclusion() == Conclusion.EXPECTED)
                    .count();
            narration.result(
                    outcome,
                    passed + " of " + Plural.count(begun.size(), "replay") + " passed, and the rest have no verdict.");
            return;
        }
        Path replays = Objects.requireNonNull(begun.get(0).directory().getParent());
        if (outcome == Conclusion.VIOLATED) {
            failed(rate, replays, narration);
        } else if (before != null) {
            compared(before, replays, rate, narration);
        } else if (replay.outcome().equals(Conclusion.VIOLATED.text())) {
            narration.labelled("next", command("shrink"));
            narration.result(outcome, counted(rate) + ". That shows no fix without replays that failed before it.");
        } else {
            narration.result(outcome, counted(rate) + ".");
        }
    }

    private void failed(Rate rate, Path replays, Narration narration) {
        if (rate.failed() < rate.replays() && replay.scenario().rounds() == 1 && before == null) {
            narration.labelled("shrink", command("shrink"));
        }
        boolean canConfirm = rate.failed() > 0 && rate.passesNeeded() <= ReplayCommand.MOST_TIMES;
        if (canConfirm) {
            narration.labelled(
                    "confirm",
                    command("replay") + " --times " + rate.passesNeeded() + " --before " + ReplayLine.word(replays));
        }
        String otherwise = rate.otherwise() == 0 ? "" : ", and " + rate.otherwise() + " in another way";
        String advice = canConfirm ? " After a fix, " + rate.passesNeeded() + " must pass." : "";
        boolean lacksViolation = rate.failed() + rate.otherwise() == 0;
        narration.result(
                Conclusion.VIOLATED,
                lacksViolation
                        ? "a replay lacks the violation that its scenario expects."
                        : counted(rate) + otherwise + "." + advice);
    }

    private static void compared(Path before, Path replays, Rate rate, Narration narration) throws IOException {
        ComparisonPage.Result comparison = ComparisonPage.compare(before, replays, line -> {});
        narration.labelled("compare", comparison.file());
        if (comparison.isFixed()) {
            List<Rate> earlier = new ArrayList<>();
            for (Path run : RecordedRun.ofSuite(before)) {
                RecordedRun recorded = new RecordedRun(run);
                if (Rate.counts(recorded.verdict())) {
                    earlier.add(Rate.of(recorded));
                }
            }
            Rate then = Rate.sum(earlier);
            narration.result(
                    Conclusion.EXPECTED,
                    "Fixed",
                    counted(rate) + ", after " + then.failed() + " of " + then.replays() + " before the change.");
        } else {
            narration.console().say(comparison.reason());
            narration.result(Conclusion.EXPECTED, counted(rate) + ", which does not confirm a fix.");
        }
    }

    private static String counted(Rate rate) {
        return rate.failed() + " of " + Plural.count(rate.replays(), "replay") + " failed";
    }

    private String command(String name) {
        return ReplayLine.command(name, original, out)
                + (system == null ? "" : " --system " + ReplayLine.word(Path.of(system)));
    }
}
