package dev.minos.checker.internal.invariant;

import dev.minos.checker.Counterexample;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Every read of a counter lies within bounds, as Jepsen's {@code checker/counter} demands. An add that was acknowledged
 * before the read began must count. One that began before the read ended, and did not fail, may count. With positive
 * adds these are Jepsen's two sums; a negative add that may count lowers the lower bound instead. O(n log n).
 */
public final class CounterBounds implements Invariant {
    private static final List<String> OPERATIONS = List.of(Operation.READ, "add", "inc", "dec");

    /** How many adds a counterexample shows; the bounds depend on all of them. */
    private static final int SHOWN = 3;

    /** Sums of the positive and of the negative adds. */
    private record Sums(BigInteger up, BigInteger down) {
        static final Sums ZERO = new Sums(BigInteger.ZERO, BigInteger.ZERO);

        Sums plus(BigInteger delta) {
            return delta.signum() < 0 ? new Sums(up, down.add(delta)) : new Sums(up.add(delta), down);
        }
    }

    private record Miss(int read, BigInteger lower, BigInteger upper) {}

    @Override
    public String engine() {
        return "bounds";
    }

    @Override
    public void validate(History history) {
        validate("counter-bounds", history);
    }

    /** @throws IllegalArgumentException if the history is not one of a counter */
    public static void validate(String model, History history) {
        Invariant.requireFunctions(model, history, OPERATIONS);
        for (int op = 0; op < history.size(); op++) {
            if (history.outcome(op) != Outcome.FAIL) {
                BigInteger unused = number(history, op);
            }
        }
    }

    /** What a read returned, or by how much another operation changes the counter. */
    public static BigInteger number(History history, int op) {
        Object value = switch (history.f(op)) {
            case "inc" -> 1L;
            case "dec" -> -1L;
            case "add" -> history.values().get(history.argument(op));
            default -> history.values().get(history.result(op));
        };
        if (value == null && isRead(history, op)) {
            return BigInteger.ZERO;
        }
        if (value instanceof Long || value instanceof BigInteger) {
            return value instanceof BigInteger big ? big : BigInteger.valueOf((Long) value);
        }
        throw new UnfitDataException(
                history.index(op),
                isRead(history, op),
                "a counter takes integers, not " + Phrases.value(value) + " (index " + history.index(op) + ")");
    }

    private static boolean isRead(History history, int op) {
        return history.f(op).equals(Operation.READ);
    }

    @Override
    public Result check(History history, int[] operations, @Nullable Object initial, Tally tally, SearchBudget budget) {
        BigInteger start = BigInteger.valueOf(initial instanceof Long number ? number : 0);
        Sums begun = Sums.ZERO;
        Sums acknowledged = Sums.ZERO;
        Map<Integer, Sums> beforeRead = new HashMap<>();
        Miss first = null;
        int misses = 0;
        int reads = 0;
        for (long event : events(history, operations)) {
            budget.step();
            int op = (int) event;
            boolean begins = (int) (event >>> 32) == history.invoked(op);
            if (!isRead(history, op)) {
                begun = begins ? begun.plus(number(history, op)) : begun;
                acknowledged = begins ? acknowledged : acknowledged.plus(number(history, op));
            } else if (begins) {
                beforeRead.put(op, acknowledged);
            } else {
                Sums certain = Objects.requireNonNull(beforeRead.remove(op));
                BigInteger lower = start.add(certain.up()).add(begun.down());
                BigInteger upper = start.add(certain.down()).add(begun.up());
                BigInteger read = number(history, op);
                reads++;
                if (read.compareTo(lower) < 0 || read.compareTo(upper) > 0) {
                    first = first == null ? new Miss(op, lower, upper) : first;
                    misses++;
                }
            }
        }
        String others = misses > 1 ? "; " + misses + " of " + reads + " reads are out of bounds" : "";
        return first == null ? Result.valid() : Result.violated(explain(history, operations, first, start, others));
    }

    /** Position and operation of each invocation and acknowledgement, in order; failed adds have none. */
    private static long[] events(History history, int[] operations) {
        long[] events = new long[2 * operations.length];
        int count = 0;
        for (int op : operations) {
            if (history.outcome(op) != Outcome.FAIL) {
                events[count++] = (long) history.invoked(op) << 32 | op;
            }
            if (history.outcome(op) == Outcome.OK) {
                events[count++] = (long) history.completed(op) << 32 | op;
            }
        }
        Arrays.sort(events, 0, count);
        return Arrays.copyOf(events, count);
    }

    private static Counterexample explain(
            History history, int[] operations, Miss miss, BigInteger initial, String others) {
        Operation read = history.operation(miss.read());
        boolean low = number(history, miss.read()).compareTo(miss.lower()) < 0;
        List<Operation> shown = new ArrayList<>(List.of(read));
        Map<Integer, String> roles = new HashMap<>(Map.of(read.index(), low ? "too low" : "too high"));
        BigInteger start = initial;
        int certain = 0;
        int possible = 0;
        for (int i = operations.length - 1; i >= 0; i--) {
            int op = operations[i];
            if (isRead(history, op) || history.outcome(op) == Outcome.FAIL || history.invoked(op) > read.completed()) {
                continue;
            }
            boolean isCertain = history.completed(op) < read.invoked();
            if (isCertain ? ++certain <= SHOWN : ++possible <= SHOWN) {
                shown.add(history.operation(op));
                roles.put(history.index(op), isCertain ? "must count" : "may count");
            } else if (isCertain || number(history, op).signum() == (low ? -1 : 1)) {
                // The adds that are not shown count as far as they can bring the counter nearer to the read.
                start = start.add(number(history, op));
            }
        }
        shown.sort(Comparator.comparingInt(Operation::invoked));
        String bounds = miss.lower().equals(miss.upper())
                ? miss.lower().toString()
                : "between " + miss.lower() + " and " + miss.upper();
        String begins = start.equals(initial) ? null : start.toString();
        String omitted = begins == null
                ? ""
                : " (with the adds that are not shown, the counter begins as at " + (low ? "least " : "most ") + begins
                        + " here)";
        String sentence = Phrases.capitalized(Phrases.operation(read)) + " returned " + Phrases.value(read.result())
                + " although the counter was " + bounds + ": " + certain + (certain == 1 ? " add was" : " adds were")
                + " acknowledged before the read began, and " + (possible == 0 ? "no other" : possible + " more")
                + (possible == 0 ? " can" : " may") + " have taken effect before it ended" + omitted + others;
        return new Counterexample(
                read.key(), shown, roles, Counterexample.Kind.OTHER, sentence, read, null, begins, -1);
    }
}
