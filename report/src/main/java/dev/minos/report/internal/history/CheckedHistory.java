package dev.minos.report.internal.history;

import dev.minos.history.History;
import dev.minos.report.internal.section.VerdictMarkup;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.result.RunVerdict;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One history and the result of its check.
 *
 * @param verdict has a single mode with an empty name if the history names none
 * @param isOfRun whether a run's expectations apply
 * @param warnings what weakens a good verdict
 * @param notes how the file was read, and hints at the cause of a violation
 * @param figures what the checker counted, in the order to show
 */
public record CheckedHistory(
        String file,
        String format,
        String model,
        History history,
        RunVerdict verdict,
        boolean isOfRun,
        List<String> warnings,
        List<String> notes,
        Map<String, Number> figures) {
    public CheckedHistory {
        warnings = List.copyOf(warnings);
        notes = List.copyOf(notes);
        figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
    }

    /** The outcome in a word or two, such as "Linearizable" or "As expected". */
    String label() {
        if (isOfRun || verdict.conclusion() != Conclusion.EXPECTED) {
            return VerdictMarkup.outcome(verdict.conclusion());
        }
        return verdict.modes().stream().allMatch(mode -> mode.subject().linearizability()) ? "Linearizable" : "Valid";
    }
}
