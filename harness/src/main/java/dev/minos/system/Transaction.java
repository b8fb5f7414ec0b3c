package dev.minos.system;

import dev.minos.system.internal.spi.ValueSize;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Steps that a store runs in order as one transaction. A system that declares {@link Capability#TRANSACTIONS} accepts it.
 * A key holds either a number or a list of numbers; how they are stored is up to the system's client.
 *
 * <p>The reply is one of these:
 *
 * <ul>
 *   <li>{@link Reply#data} with a list that has one entry for each step, if the transaction committed. The entry of a step
 *       that does not read is null. Stored data that is not a number is returned as a string, for the checker to report.
 *   <li>{@link Reply#mismatch} if it was aborted because of a conflict or a {@link Kind#ADD}.
 *   <li>{@link Reply#fail} if it certainly had no effect for any other reason.
 *   <li>{@link Reply#info} if it may have committed, or if it committed and its reads are not known.
 * </ul>
 *
 * A client may retry a transaction only after a definite failure.
 *
 * @param mode the system's {@link ReadMode} that it runs in, such as an isolation level
 * @param valueSize how Minos' own clients pad the numbers that they store; other clients may ignore it
 */
public record Transaction(List<Step> steps, String mode, ValueSize valueSize) implements Request.MultiKey {
    /** The operation's name in a history and in a scenario's mix. */
    public static final String F = "txn";

    /** What a step does. It sees the earlier steps of its transaction. */
    public enum Kind {
        /** Returns the key's number as a {@code Long}; null if the key is absent. */
        READ,
        /** Returns the key's elements as a {@code List<Long>}; null or an empty list if the key is absent. */
        READ_LIST,
        /** Sets the key's number. */
        WRITE,
        /** Adds an element to the end of the key's list, which it creates if necessary. */
        APPEND,
        /** Reads the key's number (0 if absent) and writes the sum. A negative sum aborts the transaction. */
        ADD
    }

    /** @param value the number to write, append or add; 0 for a read */
    public record Step(Kind kind, String key, long value) {
        public static Step read(String key) {
            return new Step(Kind.READ, key, 0);
        }

        public static Step readList(String key) {
            return new Step(Kind.READ_LIST, key, 0);
        }

        public static Step write(String key, long value) {
            return new Step(Kind.WRITE, key, value);
        }

        public static Step append(String key, long element) {
            return new Step(Kind.APPEND, key, element);
        }

        public static Step add(String key, long amount) {
            return new Step(Kind.ADD, key, amount);
        }

        /** Whether it returns data and changes nothing. */
        public boolean isRead() {
            return kind == Kind.READ || kind == Kind.READ_LIST;
        }
    }

    public Transaction {
        if (steps.isEmpty()) {
            throw new IllegalArgumentException("a transaction needs at least one step");
        }
        steps = List.copyOf(steps);
    }

    public Transaction(List<Step> steps, String mode) {
        this(steps, mode, ValueSize.NONE);
    }

    @Override
    public List<String> keys() {
        return steps.stream().map(Step::key).distinct().toList();
    }

    @Override
    public String f() {
        return F;
    }

    /** The steps in Jepsen's notation: {@code ["r", key, null]}, {@code ["w", key, 1]}, {@code ["append", key, 1]}. */
    @Override
    public List<List<@Nullable Object>> argument() {
        return steps.stream().map(Transaction::notation).toList();
    }

    private static List<@Nullable Object> notation(Step step) {
        String name = switch (step.kind()) {
            case READ, READ_LIST -> "r";
            case WRITE -> "w";
            case APPEND -> "append";
            case ADD -> "add";
        };
        return Arrays.<@Nullable Object>asList(name, step.key(), step.isRead() ? null : step.value());
    }

    @Override
    public boolean changes() {
        return !steps.stream().allMatch(Step::isRead);
    }
}
