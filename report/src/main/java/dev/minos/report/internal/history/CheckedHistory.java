package dev.minos.report.internal.history;

import dev.minos.history.History;
import dev.minos.report.internal.data.ModeVerdict;
import java.util.List;

/**
 * One history and the result of its check.
 *
 * @param outcome {@code expected}, {@code violated} or {@code unknown}, like the exit code
 * @param label the outcome in a word or two, such as "Linearizable" or "As expected"
 * @param modes one for each read mode; a single one with an empty name if the history has none
 * @param warnings what weakens a good verdict
 * @param notes how the file was read, and hints at the cause of a violation
 */
public record CheckedHistory(
        String file,
        String format,
        String model,
        History history,
        String outcome,
        String label,
        List<ModeVerdict> modes,
        List<String> warnings,
        List<String> notes) {
    public CheckedHistory {
        modes = List.copyOf(modes);
        warnings = List.copyOf(warnings);
        notes = List.copyOf(notes);
    }
}
