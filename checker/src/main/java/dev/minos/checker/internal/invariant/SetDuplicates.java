package dev.minos.checker.internal.invariant;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Members;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Finds a read of a set that holds an element twice, which the models of sets allow. */
public final class SetDuplicates {
    private SetDuplicates() {}

    public static List<String> inAnyRead(History history) {
        return find(history, false);
    }

    /** With {@code lastOnly}, as for the verdict, only the last read of each key counts. */
    static List<String> find(History history, boolean lastOnly) {
        int[] reads = IntStream.range(0, history.size())
                .filter(op -> history.f(op).equals(Operation.READ) && history.outcome(op) == Outcome.OK)
                .toArray();
        int[] last = new int[history.keys().size() + 1];
        for (int read : reads) {
            last[history.key(read) + 1] = Math.max(last[history.key(read) + 1], history.completed(read));
        }
        BitSet seen = new BitSet();
        seen.set(Values.NULL);
        for (int read : reads) {
            if (seen.get(history.result(read)) || (lastOnly && history.completed(read) < last[history.key(read) + 1])) {
                continue;
            }
            seen.set(history.result(read));
            List<?> twice = new Members(history.values().get(history.result(read))).duplicates();
            if (!twice.isEmpty()) {
                return List.of(Phrases.operation(history.operation(read)) + " (index " + history.index(read) + ")"
                        + " holds " + Phrases.shortened(Phrases.value(twice.get(0)))
                        + " more than once; the check ignores duplicates, but a set has none");
            }
        }
        return List.of();
    }
}
