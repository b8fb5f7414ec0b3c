package dev.minos.scenario.internal.judge.mode;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.BitSet;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a run tested a read mode at all. Reads of an empty store are linearizable whatever the store does, so
 * a mode needs an acknowledged write and a read that returned one. One of each is enough, and the final reads count:
 * the rule does not depend on how fast the machine is.
 */
public final class Vacuity {
    private static final Set<String> NO_VALUE = Set.of(Operation.READ, Operation.DELETE, "remove", "release");

    private Vacuity() {}

    /** Returns why a history of registers says nothing about this mode, or null if it does. */
    public static @Nullable String ofRegisters(History history, String mode) {
        BitSet acknowledged = new BitSet();
        for (int i = 0; i < history.size(); i++) {
            if (isAcknowledgedWrite(history, i, f -> false)) {
                acknowledged.set(history.argument(i));
            }
        }
        boolean seen = false;
        for (int i = 0; i < history.size() && !seen; i++) {
            seen = isRead(history, i, mode) && acknowledged.get(history.result(i));
        }
        return reason(mode, !acknowledged.isEmpty(), seen);
    }

    /** Returns how many acknowledged writes of registers had their value returned by a read. */
    public static long readBack(History history) {
        BitSet acknowledged = new BitSet();
        BitSet read = new BitSet();
        for (int i = 0; i < history.size(); i++) {
            if (isAcknowledgedWrite(history, i, f -> false)) {
                acknowledged.set(history.argument(i));
            } else if (history.outcome(i) == Outcome.OK && history.f(i).equals(Operation.READ)) {
                read.set(history.result(i));
            }
        }
        read.and(acknowledged);
        return read.cardinality();
    }

    /**
     * Returns why a history of counters, sets or another workload says nothing about this mode, or null if it says
     * something. A read of such a workload has seen a write when it is not empty or zero.
     */
    public static @Nullable String ofReads(History history, String mode, Predicate<String> writes) {
        boolean seen = false;
        for (int i = 0; i < history.size() && !seen; i++) {
            seen = isRead(history, i, mode) && !isEmpty(history.values().get(history.result(i)));
        }
        return reason(mode, ofWrites(history, writes) == null, seen);
    }

    /**
     * Returns why the history proves nothing about a guarantee that has no reads of its own, or null if a write was
     * acknowledged.
     */
    public static @Nullable String ofWrites(History history, Predicate<String> writes) {
        boolean acknowledged = false;
        for (int i = 0; i < history.size() && !acknowledged; i++) {
            acknowledged = isAcknowledgedWrite(history, i, writes);
        }
        return reason("", acknowledged, true);
    }

    /** Returns why a mode was not tested, or null if a write was acknowledged and a read in this mode saw one. */
    public static @Nullable String reason(String mode, boolean acknowledged, boolean seen) {
        return !acknowledged
                ? "no write was acknowledged"
                : seen ? null : "no " + mode + " read returned an acknowledged write";
    }

    /** @param writes which operations with a mode store values */
    private static boolean isAcknowledgedWrite(History history, int i, Predicate<String> writes) {
        return history.outcome(i) == Outcome.OK
                && (history.mode(i) == null ? !NO_VALUE.contains(history.f(i)) : writes.test(history.f(i)));
    }

    private static boolean isRead(History history, int i, String mode) {
        return history.outcome(i) == Outcome.OK && mode.equals(history.mode(i));
    }

    /**
     * Returns whether an empty store would have returned the same, as far as that shows without knowing the workload.
     */
    private static boolean isEmpty(@Nullable Object result) {
        if (result instanceof Collection<?> elements) {
            return elements.stream().allMatch(Vacuity::isEmpty);
        }
        if (result instanceof Map<?, ?> map) {
            return isEmpty(map.values());
        }
        return result == null
                || Boolean.FALSE.equals(result)
                || (result instanceof Number number && number.doubleValue() == 0);
    }
}
