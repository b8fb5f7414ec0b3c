package dev.minos.scenario.internal.judge.mode;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Anomaly.Evidence;
import dev.minos.checker.CheckResult;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether each read sees every write that was acknowledged before it began: weak regularity (Shao, Welch,
 * Pierce and Lee, SIAM Journal on Computing, 2011). A read may return the value of any write that began before it
 * ended, unless an acknowledged write lies wholly between the two. An indeterminate write never ends. Each element of a
 * set is a register that holds the element or nothing. An instance belongs to one thread.
 *
 * <p>The measure of staleness is too strict for this: there, a write also ends when a read has seen it.
 */
final class ReadAfterWrite {
    private static final int BEFORE_ALL = -1;

    private final boolean isOfSets;

    /** The registers by key, and then by element or, for a plain register, by its key again. */
    private final Map<@Nullable Object, Map<@Nullable Object, Register>> registers = new HashMap<>();

    private ReadAfterWrite(boolean isOfSets) {
        this.isOfSets = isOfSets;
    }

    static CheckResult ofRegisters(History history, String mode, Duration timeout) {
        return new ReadAfterWrite(false).check(history.withReadsOf(mode), timeout);
    }

    static CheckResult ofSets(History history, String mode, Duration timeout) {
        return new ReadAfterWrite(true).check(history.withReadsOf(mode), timeout);
    }

    private CheckResult check(History history, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        List<Operation> operations = IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) != Outcome.FAIL)
                .mapToObj(history::operation)
                .toList();
        operations.stream().filter(one -> !one.f().equals(Operation.READ)).forEach(this::add);
        int tested = 0;
        for (Operation read : operations) {
            if (!read.f().equals(Operation.READ) || read.outcome() != Outcome.OK) {
                continue;
            }
            // Only sets take more than n log n.
            if (isOfSets && System.nanoTime() - deadline > 0) {
                return CheckResult.unknown("the check did not finish within " + timeout.toSeconds() + " s");
            }
            Anomaly anomaly = anomaly(read);
            if (anomaly != null) {
                return CheckResult.of(operations.size(), List.of(anomaly));
            }
            tested += ofKey(read).values().stream().anyMatch(one -> one.latestBefore(read) != null) ? 1 : 0;
        }
        return tested == 0
                ? CheckResult.unknown("no read began after an acknowledged write of its key")
                : CheckResult.of(tested, List.of());
    }

    private void add(Operation write) {
        boolean clears = write.f().equals(isOfSets ? "remove" : Operation.DELETE);
        register(write, isOfSets ? write.argument() : write.key()).add(write, clears ? null : write.argument());
    }

    private Map<@Nullable Object, Register> ofKey(Operation operation) {
        return registers.computeIfAbsent(operation.key(), first -> new HashMap<>());
    }

    private Register register(Operation operation, @Nullable Object name) {
        return ofKey(operation).computeIfAbsent(name, first -> new Register());
    }

    private @Nullable Anomaly anomaly(Operation read) {
        if (!isOfSets) {
            return anomaly(read, register(read, read.key()), read.result(), read.result());
        }
        Set<Object> shown = new HashSet<>(read.result() instanceof Collection<?> elements ? elements : List.of());
        shown.forEach(element -> register(read, element));
        for (Map.Entry<@Nullable Object, Register> one : ofKey(read).entrySet()) {
            Object element = one.getKey();
            Anomaly anomaly = anomaly(read, one.getValue(), shown.contains(element) ? element : null, element);
            if (anomaly != null) {
                return anomaly;
            }
        }
        return null;
    }

    /** @param named the value or the element that the sentence names */
    private @Nullable Anomaly anomaly(
            Operation read, Register register, @Nullable Object seen, @Nullable Object named) {
        Integer end = register.latestEnd(seen, read);
        Operation newer = register.latestBefore(read);
        if (end != null && (newer == null || newer.invoked() < end)) {
            return null;
        }
        String fact = Phrases.capitalized(Phrases.operation(read))
                + (!isOfSets ? " returned " : seen == null ? " lacks " : " contains ")
                + (named == null ? "nothing" : ValueText.of(named));
        Evidence culprit = Evidence.of("the read", read);
        if (end == null || newer == null) {
            String name = register.ends.containsKey(seen) ? "future-read" : "unwritten-value";
            return Anomaly.of(name, fact + " before any write of it that may have taken effect had begun.", culprit);
        }
        Operation older = register.byCompletion.get(end);
        Evidence later = Evidence.of("the acknowledged write", newer);
        return Anomaly.of(
                seen == null ? "missed-write" : "stale-read",
                fact + ", although the " + (seen == null ? "" : "later ") + ValueText.ofWrite(newer)
                        + " had been acknowledged before it began.",
                older == null
                        ? new Evidence[] {later, culprit}
                        : new Evidence[] {Evidence.of("the write that it saw", older), later, culprit});
    }

    /** The writes of one register, added in the order of their invocations. Moments are positions in the history. */
    private static final class Register {
        /**
         * For each value and each invocation of a write of it, the latest end among the value's writes up to that one.
         */
        private final Map<@Nullable Object, NavigableMap<Integer, Integer>> ends = new HashMap<>();

        /** The acknowledged writes by completion, without those that began earlier and ended later than another. */
        private final NavigableMap<Integer, Operation> acknowledged = new TreeMap<>();

        private final Map<Integer, Operation> byCompletion = new HashMap<>();

        Register() {
            ends.put(null, new TreeMap<>(Map.of(BEFORE_ALL, BEFORE_ALL)));
        }

        void add(Operation write, @Nullable Object value) {
            NavigableMap<Integer, Integer> own = ends.computeIfAbsent(value, first -> new TreeMap<>());
            int earlier = own.isEmpty() ? BEFORE_ALL : own.lastEntry().getValue();
            own.put(write.invoked(), Math.max(earlier, write.completed()));
            if (write.outcome() == Outcome.OK) {
                byCompletion.put(write.completed(), write);
                acknowledged.tailMap(write.completed()).clear();
                acknowledged.put(write.completed(), write);
            }
        }

        /**
         * Returns the latest end among the value's writes that began before the read ended, or null if there is none.
         */
        @Nullable
        Integer latestEnd(@Nullable Object value, Operation read) {
            NavigableMap<Integer, Integer> own = ends.get(value);
            Map.Entry<Integer, Integer> end = own == null ? null : own.lowerEntry(read.completed());
            return end == null ? null : end.getValue();
        }

        /** Returns the write that began last among those that were acknowledged before the read began. */
        @Nullable
        Operation latestBefore(Operation read) {
            Map.Entry<Integer, Operation> latest = acknowledged.lowerEntry(read.invoked());
            return latest == null ? null : latest.getValue();
        }
    }
}
