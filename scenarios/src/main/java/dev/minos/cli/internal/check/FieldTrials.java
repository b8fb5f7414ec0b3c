package dev.minos.cli.internal.check;

import dev.minos.checker.CheckOptions;
import dev.minos.history.Format;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.guess.GuessingReader;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks a file again with more rules of {@code --field}, and remembers how each trial ended. One thread, one file. */
final class FieldTrials {
    interface Trial {
        List<JudgedMode> results() throws IOException;
    }

    private final Set<List<String>> decided = new HashSet<>();
    private final Set<List<String>> refused = new HashSet<>();

    static List<JudgedMode> check(HistoryJudge judge, HistoryFile source, Format format, Duration limit)
            throws IOException {
        HistoryFile.Report report = new GuessingReader(source).read(judge.naming(), bytes -> {});
        CheckOptions brief = judge.options().withTimeout(limit).withGracePeriod(Duration.ZERO);
        HistoryJudge silent = judge.silent(brief, HistoryJudge.Depth.TRIAL);
        JoinedOrder order = JoinedOrder.of(silent, report, format);
        return new ModelJudge(silent, source.file(), format, null)
                .of(order.history()).modes().stream().map(order::qualify).toList();
    }

    /** The results of a short check; empty if it has none. */
    static List<JudgedMode> attempt(HistoryJudge judge, HistoryFile source) {
        Duration limit =
                Collections.min(List.of(UnusedInput.LIMIT, judge.options().timeout()));
        return new FieldTrials().run(source.fields(), () -> check(judge, source, source.format(), limit));
    }

    /** Returns the results of the trial of these rules; empty if it has none. */
    List<JudgedMode> run(List<String> rules, Trial trial) {
        try {
            List<JudgedMode> results = trial.results();
            if (results.stream().noneMatch(JudgedMode::unknown)) {
                decided.add(rules);
            }
            return results;
        } catch (HistoryFormatException | IllegalArgumentException unfit) {
            refused.add(rules);
        } catch (IOException | OutOfMemoryError undetermined) {
            // Neither says anything about the rules, and the verdict without them still stands.
        }
        return List.of();
    }

    boolean isDecided(List<String> rules) {
        return decided.contains(rules);
    }

    /** Says why these rules have no verdict. */
    String doubt(List<String> rules) {
        return refused.contains(rules)
                ? "That may matter, but the file cannot be checked with " + FieldRule.option(rules)
                : "The verdict with " + FieldRule.option(rules) + " was not determined";
    }
}
