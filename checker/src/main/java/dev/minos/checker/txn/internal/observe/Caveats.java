package dev.minos.checker.txn.internal.observe;

import dev.minos.checker.internal.model.Responses;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What a reader must know about a history of transactions before trusting its verdict. */
public final class Caveats {
    private Caveats() {}

    /** Null if every ok completion has the steps of its invocation. */
    public static @Nullable String changedSteps(History history) {
        int[] rows = IntStream.range(0, history.size())
                .filter(row -> Steps.hasResult(history, row) && Steps.firstChange(history, row) >= 0)
                .toArray();
        if (rows.length == 0) {
            return null;
        }
        int change = Steps.firstChange(history, rows[0]);
        return "the steps of %s differ between its invocation, %s, and its completion, %s%s; the completion was checked"
                .formatted(
                        Mentions.transaction(history, rows[0]),
                        quoted(history, history.argument(rows[0]), change),
                        quoted(history, history.result(rows[0]), change),
                        rows.length == 1 ? "" : " (the first of " + rows.length + " such transactions)");
    }

    /** Null unless a transaction named write returned neither steps nor an acknowledgement. Any other is refused for that. */
    public static @Nullable String ignoredResult(History history) {
        int write = history.functions().indexOf(Operation.WRITE);
        for (int row = 0; row < history.size(); row++) {
            if (history.function(row) != write || Steps.hasResult(history, row)) {
                continue;
            }
            Object result = history.values().get(history.result(row));
            if (result != null && !Responses.isAcknowledgement(result) && Steps.of(history, row) != null) {
                return "the check ignores a result that is no list of steps and takes the transaction as committed, but "
                        + Mentions.transaction(history, row) + " returned " + Phrases.shortened(Phrases.value(result))
                        + "; record an aborted transaction as fail";
            }
        }
        return null;
    }

    /** Steps that are too long to quote are cut down to the one that changed. */
    private static String quoted(History history, int value, int change) {
        Object steps = history.values().get(value);
        String whole = Phrases.value(steps);
        if (Phrases.shortened(whole).equals(whole) || !(steps instanceof List<?> list)) {
            return Phrases.shortened(whole);
        }
        return change < list.size()
                ? "whose step " + (change + 1) + " is " + Phrases.shortened(Phrases.value(list.get(change)))
                : "which ends after step " + list.size();
    }

    /** Why a history without an ok transaction shows nothing. */
    public static String nothingCommitted(History history) {
        int[] rows = IntStream.range(0, history.size())
                .filter(row -> Steps.of(history, row) != null)
                .toArray();
        long failed = IntStream.of(rows)
                .filter(row -> history.outcome(row) == Outcome.FAIL)
                .count();
        return rows.length == 0
                ? "no transaction has a step"
                : "no transaction succeeded (" + failed + " failed, " + (rows.length - failed) + " indeterminate)";
    }
}
