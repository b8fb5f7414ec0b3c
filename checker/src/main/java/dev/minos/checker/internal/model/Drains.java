package dev.minos.checker.internal.model;

import dev.minos.checker.internal.invariant.UnfitDataException;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A queue's {@code drain} is a client's loop that dequeues until the queue is empty. It is not atomic: two concurrent
 * drains of a correct queue may return [1 3] and [2 4]. So a drain that overlaps another consumer is split into its
 * dequeues. Any other drain is left whole, because it can take effect at once at the moment it finds the queue empty.
 */
public final class Drains {
    public static final String DRAIN = "drain";
    private static final String DEQUEUE = "dequeue";

    /** The argument of one step of a split drain, which {@code drain} identifies and which returned {@code result}. */
    public record Step(int drain, int number, Collection<?> result) {}

    private Drains() {}

    /**
     * Returns the elements that a drain dequeued.
     *
     * @throws IllegalArgumentException if the drain returned something other than a collection or nil
     */
    public static Collection<?> elements(Operation drain) {
        if (drain.result() instanceof Collection<?> elements) {
            return elements;
        }
        if (drain.result() == null) {
            return List.of();
        }
        throw new UnfitDataException(
                drain.index(),
                true,
                "a drain returns the list of the elements that it dequeued, not " + Phrases.value(drain.result())
                        + " (index " + drain.index() + ")");
    }

    /**
     * Returns the operations of one queue, in the order of invocation, with drains split where they must be. The parts
     * of a drain keep its index and its interval.
     */
    public static List<Operation> split(List<Operation> operations, int initialSize) {
        boolean needed = operations.stream()
                .anyMatch(op -> op.outcome() == Outcome.INFO && op.f().equals(DRAIN));
        return parts(operations, needed ? initialSize + unreturned(operations) : 0, -1);
    }

    /**
     * Returns how many enqueued elements no consumer returned. It counts by value, so that an element which is returned
     * too often does not account for another one.
     */
    private static long unreturned(List<Operation> operations) {
        Map<@Nullable Object, Long> left = new HashMap<>();
        for (Operation op : operations) {
            if (consumes(op) && op.f().equals(DRAIN)) {
                elements(op).forEach(element -> left.merge(element, -1L, Long::sum));
            } else {
                left.merge(consumes(op) ? op.result() : op.argument(), growth(op), Long::sum);
            }
        }
        return left.values().stream().mapToLong(count -> Math.max(0, count)).sum();
    }

    /**
     * Returns the operations with drains split for a history that is to be minimised. Any response may be left out
     * there, so an indeterminate drain can take any element, and any consumer can overlap a later drain.
     */
    public static List<Operation> splitForMinimizing(List<Operation> operations, int initialSize) {
        long elements =
                operations.stream().mapToLong(Drains::growth).filter(n -> n > 0).sum();
        return parts(operations, initialSize + elements, History.NEVER);
    }

    /**
     * Returns the operations with overlapping and indeterminate drains split into steps.
     *
     * @param leastEnd every consumer is taken to run at least until then
     */
    private static List<Operation> parts(List<Operation> operations, long indeterminate, int leastEnd) {
        List<Operation> consumers = operations.stream().filter(Drains::consumes).toList();
        List<Operation> split = new ArrayList<>();
        long unaccounted = indeterminate;
        int next = 0;
        int busyUntil = -1;
        for (Operation operation : operations) {
            if (!consumes(operation)) {
                split.add(operation);
                continue;
            }
            next++;
            boolean overlaps = busyUntil > operation.invoked()
                    || (next < consumers.size() && consumers.get(next).invoked() < operation.completed());
            busyUntil = Math.max(busyUntil, Math.max(leastEnd, operation.completed()));
            if (operation.f().equals(DRAIN) && operation.outcome() == Outcome.INFO) {
                // An indeterminate drain is any number of dequeues at any later time. The dequeues of the first such
                // drain cover all later ones.
                for (; unaccounted > 0; unaccounted--) {
                    split.add(dequeue(operation, null));
                }
            } else if (operation.f().equals(DRAIN) && overlaps) {
                Collection<?> result = elements(operation);
                for (int number = 0; number <= result.size(); number++) {
                    split.add(Responses.with(operation, DRAIN, new Step(operation.invoked(), number, result), null));
                }
            } else {
                split.add(operation);
            }
        }
        return split;
    }

    private static boolean consumes(Operation operation) {
        return operation.outcome() != Outcome.FAIL
                && (operation.f().equals(DRAIN) || operation.f().equals(DEQUEUE));
    }

    /** Returns the most that the operation adds to the length of the queue. */
    private static long growth(Operation operation) {
        if (!consumes(operation)) {
            return operation.outcome() == Outcome.FAIL ? 0 : 1;
        }
        if (operation.f().equals(DRAIN)) {
            return -elements(operation).size();
        }
        return operation.result() == null ? 0 : -1;
    }

    /** Returns one dequeue of a drain, or of any other consumer. */
    public static Operation dequeue(Operation drain, @Nullable Object result) {
        return Responses.with(drain, DEQUEUE, null, result);
    }
}
