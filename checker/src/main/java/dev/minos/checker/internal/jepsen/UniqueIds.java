package dev.minos.checker.internal.jepsen;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.invariant.Invariant;
import dev.minos.checker.internal.invariant.Tally;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** No two successful {@code generate} operations return the same id, as in Jepsen's {@code unique-ids}. O(n log n). */
public final class UniqueIds implements Invariant {
    private static final String GENERATE = "generate";

    /** An id that was returned {@code times} times, first by these two operations. */
    private record Duplicate(int first, int second, int times) {}

    @Override
    public String engine() {
        return "unique-ids";
    }

    @Override
    public void validate(History history) {
        Invariant.requireFunctions(engine(), history, List.of(GENERATE));
    }

    @Override
    public boolean observes(String f) {
        return f.equals(GENERATE);
    }

    @Override
    public Result check(History history, int[] operations, @Nullable Object initial, Tally tally, SearchBudget budget) {
        // Equal ids have equal numbers, so sorting by number brings them together.
        long[] acknowledged = Arrays.stream(operations)
                .filter(op -> history.outcome(op) == Outcome.OK)
                .mapToLong(op -> (long) history.result(op) << 32 | op)
                .sorted()
                .toArray();
        budget.look();
        List<Duplicate> duplicates = duplicates(acknowledged);
        tally.count("attempted", operations.length);
        tally.count("acknowledged", acknowledged.length);
        tally.count("duplicated", duplicates.size());
        tally.values("duplicated", duplicates.stream().map(one -> id(history, one.first())));
        tally.values("range", range(history, acknowledged));
        if (acknowledged.length == 1) {
            tally.warn("only one id was acknowledged, so no two were compared");
        }
        Arrays.stream(operations)
                .filter(op -> history.outcome(op) == Outcome.OK && history.result(op) == Values.NULL)
                .findFirst()
                .ifPresent(op -> tally.tolerate(Proof.name(history, op) + " returned nil, which counts as an id"));
        return duplicates.isEmpty() ? Result.valid() : explain(history, duplicates.get(0));
    }

    /** The earliest repetition first. */
    private static List<Duplicate> duplicates(long[] acknowledged) {
        List<Duplicate> duplicates = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= acknowledged.length; to++) {
            if (to == acknowledged.length || acknowledged[to] >>> 32 != acknowledged[from] >>> 32) {
                if (to - from > 1) {
                    duplicates.add(new Duplicate((int) acknowledged[from], (int) acknowledged[from + 1], to - from));
                }
                from = to;
            }
        }
        duplicates.sort(Comparator.comparingInt(Duplicate::second));
        return duplicates;
    }

    private static @Nullable Object id(History history, int op) {
        return history.values().get(history.result(op));
    }

    private static Stream<@Nullable Object> range(History history, long[] acknowledged) {
        List<@Nullable Object> range = new ArrayList<>();
        for (long one : acknowledged) {
            Object id = id(history, (int) one);
            if (range.isEmpty()) {
                range.addAll(Collections.nCopies(2, id));
            } else if (compare(id, range.get(0)) < 0) {
                range.set(0, id);
            } else if (compare(id, range.get(1)) > 0) {
                range.set(1, id);
            }
        }
        return range.stream();
    }

    /** Numbers by value, lists by length and then by element, anything else by its text. */
    private static int compare(@Nullable Object a, @Nullable Object b) {
        if (a instanceof Long x && b instanceof Long y) {
            return Long.compare(x, y);
        }
        if (a instanceof List<?> x && b instanceof List<?> y) {
            int order = Integer.compare(x.size(), y.size());
            for (int i = 0; order == 0 && i < x.size(); i++) {
                order = compare(x.get(i), y.get(i));
            }
            return order;
        }
        int order =
                a instanceof Number x && b instanceof Number y ? Double.compare(x.doubleValue(), y.doubleValue()) : 0;
        return order != 0 ? order : String.valueOf(a).compareTo(String.valueOf(b));
    }

    private static Result explain(History history, Duplicate duplicate) {
        String id = Tally.text(id(history, duplicate.first()));
        return new Proof(history)
                .with(duplicate.first(), "returned " + id)
                .with(duplicate.second(), "returned " + id)
                .of(
                        "duplicate-id",
                        duplicate.second(),
                        Proof.name(history, duplicate.first()) + " and " + Proof.name(history, duplicate.second())
                                + " both returned " + id
                                + (duplicate.times() > 2
                                        ? ", which was returned " + Proof.times(duplicate.times())
                                        : ""));
    }
}
