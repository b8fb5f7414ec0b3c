package dev.minos.history.internal.format;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.text.BadInput;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The words by which rows state an outcome. */
public final class OutcomeWords {
    /** Other columns have these words, too: flags and log levels. */
    private static final Set<String> COMMON = Set.of("true", "false", "info");

    private OutcomeWords() {}

    /** Null if the word, in lower case and without punctuation, is no outcome. */
    public static @Nullable Outcome of(String word) {
        return switch (word) {
            case "ok", "success", "succeeded", "committed", "true" -> Outcome.OK;
            case "fail", "failed", "failure", "aborted", "rejected", "false", Operation.MISMATCH -> Outcome.FAIL;
            case "info", "unknown", "indeterminate", "timeout", "timedout" -> Outcome.INFO;
            default -> null;
        };
    }

    static boolean isStated(Row row) {
        return row.text(Column.OUTCOME) != null && !row.word(Column.OUTCOME).equals("null");
    }

    /** Whether the word says that an operation failed or is indeterminate, and cannot be what it returned. */
    static boolean isFailure(String word) {
        return !word.equals("false") && of(word) != null && of(word) != Outcome.OK;
    }

    /** Whether the column of outcomes is named "result" and holds outputs: true or false, other things and never "ok", or nothing. */
    static boolean areOutputs(List<Row> rows) {
        boolean hasBooleans = false;
        boolean hasOk = false;
        boolean hasOthers = false;
        boolean hasColumn = false;
        boolean isEmpty = true;
        for (Row row : rows) {
            Header header = row.header();
            if (header.has(Column.RESULT)
                    || (header.has(Column.OUTCOME)
                            && !Header.plain(header.name(Column.OUTCOME)).equals("result"))) {
                return false;
            }
            hasColumn |= header.has(Column.OUTCOME);
            isEmpty &= !isStated(row);
            String word = row.word(Column.OUTCOME);
            hasBooleans |= word.equals("true") || word.equals("false");
            hasOk |= of(word) == Outcome.OK;
            hasOthers |= of(word) == null && isStated(row);
        }
        return hasBooleans || (hasOthers && !hasOk) || (hasColumn && isEmpty);
    }

    /** Refuses outcomes in a column of unknown name: every row would pass for ok, which changes verdicts both ways. */
    static void refuseIgnoredColumn(List<Row> rows) {
        Map<String, Set<String>> words = new HashMap<>();
        Set<String> ofOtherContent = new HashSet<>();
        Map<String, Row> firstNotOk = new LinkedHashMap<>();
        for (Row row : rows) {
            if (row.header().has(Column.OUTCOME)) {
                return;
            }
            for (String name : row.header().ignored()) {
                String word = ofOtherContent.contains(name) ? "" : row.word(name);
                Outcome outcome = of(word);
                if (outcome != null) {
                    words.computeIfAbsent(name, unused -> new HashSet<>()).add(word);
                    if (outcome != Outcome.OK) {
                        firstNotOk.putIfAbsent(name, row);
                    }
                } else if (!word.isEmpty()) {
                    ofOtherContent.add(name);
                }
            }
        }
        firstNotOk.forEach((name, row) -> {
            if (!ofOtherContent.contains(name) && !COMMON.containsAll(words.getOrDefault(name, Set.of()))) {
                throw new BadInput(
                        row.line(),
                        "the column \"" + BadInput.brief(name) + "\" seems to hold outcomes ('" + row.word(name)
                                + "')");
            }
        });
    }
}
