package dev.minos.history.internal.format;

import static dev.minos.history.internal.format.MappedResponses.says;

import dev.minos.history.Operation;
import dev.minos.history.ReadOptions.Keys;
import dev.minos.history.internal.convention.IndependentValue;
import dev.minos.history.internal.format.OutcomeRules.Completion;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.table.Field;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the outcome and the result that the rules of {@code --field} give a row into its cells. One thread, one table. */
final class RowMapping {
    private final MappedResponses responses;
    private final Keys keys;
    private final Spellings words;
    private final Field outputs;

    RowMapping(MappedResponses responses, Keys keys, Spellings words) {
        this.responses = responses;
        this.keys = keys;
        this.words = words;
        outputs = words.table.field("output");
    }

    void apply(Row row, List<RuleMatcher> matched) {
        int record = row.record();
        Header header = row.header();
        String f = words.of(row.field(Column.F), record).function();
        if (responses.readsNil(outputs.code(record), f)) {
            IndependentValue pair = pair(row);
            responses.noteErased(
                    header.name(Column.VALUE),
                    pair == null ? row.field(Column.VALUE).get(record) : pair.value());
            responses.hasEmptyReads = true;
        }
        Field stated = row.field(Column.OUTCOME);
        Completion completion =
                MappedResponses.completion(row, f, header.name(Column.OUTCOME), words.of(stated, record), matched);
        String decided = responses.outcome(completion);
        String outcome = MappedResponses.settle(completion, decided, words.table, record);
        if (says(matched, decided) || !outcome.equals(OutcomeRules.own(completion))) {
            stated.put(record, outcome.equals("absent") ? "ok" : outcome);
        }
        Boolean found = responses.foundByDelete(f, outcome);
        if (found != null && header.has(Column.RESULT)) {
            row.field(Column.RESULT).put(record, found);
        } else if (found != null) {
            IndependentValue pair = pair(row);
            row.field(Column.VALUE).put(record, pair == null ? found : Arrays.asList(pair.key(), found));
        } else if (outcome.equals("absent")) {
            if (responses.namesOutput() && header.has(Column.RESULT)) {
                responses.hasEmptyReads = true;
            } else {
                IndependentValue pair = pair(row);
                replace(row, Column.VALUE, pair == null ? null : Arrays.asList(pair.key(), null));
            }
            replace(row, Column.RESULT, null);
        } else if (says(matched, "info") && (completion.errorField() == null || !hasEnd(row, matched))) {
            // The end may be a placeholder. A real one stays with an error, which may be a response.
            if (row.header().has(Column.START)) {
                replace(row, Column.END, null);
                replace(row, Column.DURATION, null);
            }
        }
    }

    private static void replace(Row row, Column column, @Nullable Object content) {
        if (row.header().has(column)) {
            row.field(column).put(row.record(), content);
        }
    }

    /** Null if the value of the row is no independent {@code [key value]}. */
    private @Nullable IndependentValue pair(Row row) {
        Object value = keys == Keys.INDEPENDENT && !row.header().has(Column.KEY) ? row.get(Column.VALUE) : null;
        return IndependentValue.of(Operation.READ, value instanceof String text ? CsvCells.value(text.strip()) : value);
    }

    private static boolean hasEnd(Row row, List<RuleMatcher> matched) {
        if (row.header().has(Column.DURATION)) {
            return FieldRule.time(FieldRule.text(row.get(Column.DURATION))) >= 0;
        }
        return matched.stream().noneMatch(matcher -> matcher.concerns(Column.END))
                && FieldRule.time(FieldRule.text(row.get(Column.END)))
                        >= FieldRule.time(FieldRule.text(row.get(Column.START)));
    }
}
