package dev.minos.cli.check;

import dev.minos.checker.Doubt;
import dev.minos.cli.support.ExitCode;
import dev.minos.history.History;
import dev.minos.history.internal.column.Sources;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.judge.verdict.Verdicts;
import dev.minos.scenario.internal.record.RunRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What was found of one file.
 *
 * @param format the label of its format
 * @param model the name of the model, or of the workload whose checker was used
 * @param modes one for each read mode; a single one without a name when its reads name none
 * @param isOfRun whether a run's expectations apply
 * @param notes what a person should know of how it was read
 */
public record JudgedHistory(
        Path file,
        String format,
        String model,
        History history,
        int keys,
        List<JudgedMode> modes,
        RunVerdict verdict,
        boolean isOfRun,
        List<String> notes) {
    public JudgedHistory {
        modes = List.copyOf(modes);
        notes = List.copyOf(notes);
    }

    Sources sources() {
        return history.origin().sources();
    }

    /** Returns a copy without the verdicts that the doubt would reverse. The file must not belong to a run. */
    JudgedHistory withDoubt(Doubt doubt) {
        List<JudgedMode> doubted =
                modes.stream().map(mode -> mode.withDoubt(doubt)).toList();
        RunVerdict overall =
                Verdicts.of(doubted.stream().map(JudgedMode::result).toList(), RunRecord.NONE);
        return new JudgedHistory(file, format, model, history, keys, doubted, overall, false, notes);
    }

    /** Returns the file and line of each of these indexes. The result is empty unless the history is joined. */
    SortedMap<Integer, Sources.Place> places(Stream<Integer> indexes) {
        SortedMap<Integer, Sources.Place> places = new TreeMap<>();
        Set<Integer> wanted = sources().isJoined() ? indexes.collect(Collectors.toSet()) : Set.of();
        for (int op = 0; op < history.size() && places.size() < wanted.size(); op++) {
            if (wanted.contains(history.index(op))) {
                places.put(history.index(op), sources().place(history.invokedLine(op)));
            }
        }
        return places;
    }

    int operations() {
        return history.size();
    }

    /**
     * Returns the most important of several exit codes, in this order: violated, unreadable, the testbed failed, wrong
     * usage, unknown.
     */
    public static int worst(List<Integer> codes) {
        int[] worstFirst = {
            ExitCode.VIOLATED, ExitCode.UNREADABLE_INPUT, ExitCode.TESTBED, ExitCode.USAGE, ExitCode.UNKNOWN
        };
        for (int code : worstFirst) {
            if (codes.contains(code)) {
                return code;
            }
        }
        return ExitCode.AS_EXPECTED;
    }

    /** Returns how the file was read, or null if it is the history of a run, which has only one reading. */
    @Nullable
    Reading reading() {
        return isOfRun ? null : Reading.of(history, model);
    }

    /** Returns the line of the reading, and each note that it does not repeat after a label. */
    List<String> remarks(String label) {
        Reading reading = reading();
        Stream<String> others = notes.stream()
                .filter(note -> !note.startsWith(HistoryFile.IGNORED_COLUMNS))
                .map(note -> label + note);
        return Stream.concat(reading == null ? Stream.of() : Stream.of(reading.line(model)), others)
                .toList();
    }
}
