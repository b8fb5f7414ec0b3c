package dev.minos.history.internal.format;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.rows.Column;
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
final class OutcomeWords {
    /** Other columns have these words, too: flags and log levels. */
    private static final Set<String> COMMON = Set.of("true", "false", "info");

    private OutcomeWords() {}

    /** Null if the word, in lower case and without punctuation, is no outcome. */
    static @Nullable Outcome of(String word) {
        return switch (word) {
            case "ok", "success", "succeeded", "true" -> Outcome.OK;
            case "fail", "failed", "failure", "false", Operation.MISMATCH -> Outcome.FAIL;
            case "info", "unknown", "indeterminate", "timeout", "timedout" -> Outcome.INFO;
            default -> null;
        };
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
