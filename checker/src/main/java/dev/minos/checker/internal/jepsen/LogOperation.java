package dev.minos.checker.internal.jepsen;

import dev.minos.checker.internal.invariant.Tally;
import dev.minos.checker.internal.invariant.UnfitDataException;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The values of one operation on logs, read from the notation of Maelstrom's histories. Keys are compared as text.
 *
 * @param sent the message of a send
 * @param entries by key, what a successful send or poll showed, in the order of the response
 * @param offsets by key, where a poll asked to start, what a commit named, or the committed offsets that an assign fetched
 * @param hasOffsets false if the history does not record them, as Maelstrom's do not
 * @param keys the key of a send, or the keys of an assign
 */
record LogOperation(
        @Nullable Object sent,
        Map<String, List<Entry>> entries,
        Map<String, Long> offsets,
        boolean hasOffsets,
        List<String> keys) {
    static final String SEND = "send";
    static final String POLL = "poll";
    static final String COMMIT = "commit";
    static final String ASSIGN = "assign";
    static final String SUBSCRIBE = "subscribe";
    static final String CRASH = "crash";

    private static final Map<String, String> SHAPES = Map.of(
            SEND, "[[send key message]], and [[send key [offset message]]] if it succeeds",
            POLL,
                    "[[poll]], and [[poll {key [[offset message] ...]}]] if it succeeds;"
                            + " Maelstrom records the results of final polls only in history.txt, so check that file",
            COMMIT, "{key offset}",
            ASSIGN, "[key ...]");

    record Entry(long offset, @Nullable Object message) {}

    /** @throws IllegalArgumentException if a value has another shape */
    static LogOperation of(Operation operation) {
        boolean hasSteps = operation.f().equals(SEND) || operation.f().equals(POLL);
        if (operation.f().equals("txn")
                || (hasSteps
                        && operation.argument() instanceof List<?> steps
                        && steps.size() > 1
                        && steps.get(0) instanceof List)) {
            throw new IllegalArgumentException("the model kafka cannot check transactions, such as the " + operation.f()
                    + " at index " + operation.index() + "; each operation must be one send or one poll");
        }
        try {
            return read(operation);
        } catch (IllegalArgumentException e) {
            throw new UnfitDataException(
                    operation.index(),
                    false,
                    "the model kafka cannot read " + e.getMessage() + " in the " + operation.f() + " at index "
                            + operation.index() + "; its value must be " + SHAPES.get(operation.f()));
        }
    }

    private static LogOperation read(Operation operation) {
        boolean isOk = operation.outcome() == Outcome.OK;
        Object argument = operation.argument();
        Object result = operation.result();
        return switch (operation.f()) {
            case SEND -> {
                List<?> step = step(argument, SEND, 3);
                String key = String.valueOf(step.get(1));
                Map<String, List<Entry>> entries = isOk
                        ? Map.of(
                                key,
                                List.of(new Entry(entry(step(result, SEND, 3).get(2)).offset, step.get(2))))
                        : Map.of();
                yield new LogOperation(step.get(2), entries, Map.of(), false, List.of(key));
            }
            case POLL -> {
                List<?> step = step(argument, POLL, 1);
                yield new LogOperation(
                        null,
                        byKey(isOk ? step(result, POLL, 2).get(1) : null, pairs -> each(pairs, LogOperation::entry)),
                        byKey(step.size() > 1 ? step.get(1) : null, LogOperation::offset),
                        step.size() > 1 && step.get(1) != null,
                        List.of());
            }
            case COMMIT -> new LogOperation(null, Map.of(), byKey(argument, LogOperation::offset), true, List.of());
            case ASSIGN ->
                new LogOperation(
                        null,
                        Map.of(),
                        byKey(result instanceof Map ? result : null, LogOperation::offset),
                        result instanceof Map,
                        each(argument, String::valueOf));
            default -> new LogOperation(null, Map.of(), Map.of(), false, List.of());
        };
    }

    /** Whether a poll is marked as the one after which the test gave up waiting for messages. */
    static boolean isFinalPoll(Operation poll) {
        List<?> step = step(poll.argument(), POLL, 1);
        return step.size() > 2 && "final".equals(step.get(2));
    }

    /** The only step of a transaction. */
    private static List<?> step(@Nullable Object value, String f, int leastSize) {
        if (value instanceof List<?> steps
                && steps.size() == 1
                && steps.get(0) instanceof List<?> step
                && step.size() >= leastSize
                && List.of(f, ":" + f).contains(String.valueOf(step.get(0)))) {
            return step;
        }
        throw unreadable(value);
    }

    private static Entry entry(@Nullable Object value) {
        if (value instanceof List<?> pair && pair.size() == 2) {
            return new Entry(offset(pair.get(0)), pair.get(1));
        }
        throw unreadable(value);
    }

    private static Long offset(@Nullable Object value) {
        if (value instanceof Long offset) {
            return offset;
        }
        throw unreadable(value);
    }

    /** Nil is an empty list. */
    private static <T> List<T> each(@Nullable Object value, Function<@Nullable Object, T> element) {
        List<T> elements = new ArrayList<>();
        if (value instanceof List<?> list) {
            list.forEach(one -> elements.add(element.apply(one)));
        } else if (value != null) {
            throw unreadable(value);
        }
        return elements;
    }

    /** Nil is an empty map. */
    private static <T> Map<String, T> byKey(@Nullable Object value, Function<@Nullable Object, T> element) {
        Map<String, T> elements = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, one) -> elements.put(String.valueOf(key), element.apply(one)));
        } else if (value != null) {
            throw unreadable(value);
        }
        return elements;
    }

    private static IllegalArgumentException unreadable(@Nullable Object value) {
        return new IllegalArgumentException(Tally.text(value));
    }
}
