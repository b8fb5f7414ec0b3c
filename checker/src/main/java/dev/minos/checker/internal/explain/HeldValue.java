package dev.minos.checker.internal.explain;

import static dev.minos.checker.internal.normal.KeyHistory.KEEP;

import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Says what a register held while an operation ran, by the writes of the whole history alone: a counterexample leaves
 * out the writes that it does not need, but they are what a reader asks for first.
 */
public record HeldValue(
        History history, KeyHistory whole, @Nullable Object initial) {
    /** More possible values than this are not listed. */
    private static final int NAMED = 3;

    /**
     * A clause such as "; the register held 7". Empty if the writes allow what the operation saw, or say nothing.
     *
     * @param op the operation's number in {@link #whole}
     */
    String during(int op) {
        if (whole.guard[op] != KeyHistory.EQUALS) {
            return "";
        }
        int latest = lastAcknowledged(op);
        // By value, one write of it that is not certainly overwritten; -1 for the initial value.
        Map<Integer, Integer> possible = new LinkedHashMap<>();
        possible.put(latest < 0 ? whole.initial : whole.effect[latest], latest);
        for (int other = 0; other < whole.size && whole.invoked[other] < whole.completed[op]; other++) {
            boolean overwritten = latest >= 0 && whole.completed[other] < whole.invoked[latest];
            if (other != op && whole.effect[other] != KEEP && !overwritten) {
                possible.putIfAbsent(whole.effect[other], other);
            }
        }
        if (possible.containsKey(whole.guarded[op])) {
            return "";
        }
        if (possible.size() > NAMED) {
            return "; the register held " + value(latest) + " or the value of a concurrent or indeterminate write";
        }
        return "; the register held "
                + String.join(
                        " or ", possible.values().stream().map(this::value).toList());
    }

    /** The operations of the whole history that set the value. */
    int[] writers(int value) {
        return IntStream.range(0, whole.size)
                .filter(other -> whole.effect[other] == value)
                .toArray();
    }

    /** Of the writes acknowledged before {@code op} began, the last to begin; -1 if there is none. */
    private int lastAcknowledged(int op) {
        for (int other = op - 1; other >= 0; other--) {
            if (whole.effect[other] != KEEP && whole.completed[other] < whole.invoked[op]) {
                return other;
            }
        }
        return -1;
    }

    private String value(int write) {
        if (write < 0) {
            return initial == null ? "nothing" : "its initial value " + Phrases.value(initial);
        }
        boolean removes = whole.effect[write] == KeyHistory.ABSENT;
        return Phrases.value(removes ? null : history.values().get(history.argument(whole.source[write])));
    }
}
