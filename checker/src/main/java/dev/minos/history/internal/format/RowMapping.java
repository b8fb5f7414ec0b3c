package dev.minos.history.internal.format;

import static dev.minos.history.internal.format.MappedResponses.says;

import dev.minos.history.Operation;
import dev.minos.history.ReadOptions.Keys;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.convention.IndependentValue;
import dev.minos.history.internal.format.OutcomeRules.Completion;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Fields;
import dev.minos.history.internal.rows.Header;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the outcome and the result that the rules of {@code --field} give a row into its cells. One thread, one file. */
final class RowMapping {
    private final MappedResponses responses;
    private final Keys keys;
    private boolean hasEmptyReads;

    RowMapping(MappedResponses responses, Keys keys) {
        this.responses = responses;
        this.keys = keys;
    }

    /** Whether an empty output was a read of nothing. */
    boolean hasEmptyReads() {
        return hasEmptyReads;
    }

    void apply(long line, Fields row, Header header, List<RuleMatcher> matched) {
        String f = Functions.standard(FieldRule.text(row.get(header.name(Column.F))));
        String value = header.name(Column.VALUE);
        if (responses.readsNil(row, f)) {
            IndependentValue pair = pair(row, header);
            responses.noteErased(value, pair == null ? row.get(value) : pair.value());
            hasEmptyReads = true;
        }
        String stated = header.name(Column.OUTCOME);
        Completion completion = MappedResponses.completion(line, f, row, stated, row.get(stated), matched);
        String outcome = responses.outcome(completion);
        if (says(matched, outcome) || !outcome.equals(OutcomeRules.own(completion))) {
            row.put(completion.statedField(), outcome.equals("absent") ? "ok" : outcome);
        }
        Boolean found = responses.foundByDelete(f, outcome);
        if (found != null) {
            IndependentValue pair = pair(row, header);
            if (header.has(Column.RESULT)) {
                row.put(header.name(Column.RESULT), found);
            } else {
                row.put(value, pair == null ? found : Arrays.asList(pair.key(), found));
            }
        } else if (outcome.equals("absent")) {
            if (responses.namesOutput() && header.has(Column.RESULT)) {
                hasEmptyReads = true;
            } else {
                IndependentValue pair = pair(row, header);
                row.replace(value, pair == null ? null : Arrays.asList(pair.key(), null));
            }
            row.replace(header.has(Column.RESULT) ? header.name(Column.RESULT) : "output", null);
        } else if (says(matched, "info") && (completion.errorField() == null || !hasEnd(row, header, matched))) {
            // The end may be a placeholder. A real one stays with an error, which may be a response.
            row.replace(header.name(Column.END), null);
        }
    }

    /** Null if the value of the row is no independent {@code [key value]}. */
    private @Nullable IndependentValue pair(Fields row, Header header) {
        Object value = keys == Keys.INDEPENDENT && !header.has(Column.KEY) ? row.get(header.name(Column.VALUE)) : null;
        return IndependentValue.of(Operation.READ, value instanceof String text ? CsvCells.value(text.strip()) : value);
    }

    private static boolean hasEnd(Fields row, Header header, List<RuleMatcher> matched) {
        return matched.stream().noneMatch(matcher -> matcher.concerns(Column.END))
                && FieldRule.time(FieldRule.text(row.get(header.name(Column.END))))
                        >= FieldRule.time(FieldRule.text(row.get(header.name(Column.START))));
    }
}
