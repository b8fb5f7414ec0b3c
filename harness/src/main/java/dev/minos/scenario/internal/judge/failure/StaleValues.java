package dev.minos.scenario.internal.judge.failure;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.internal.describe.state.LossProof;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tells a stale read from a loss. Both return an old value, but after a stale read the newer value is read again. */
final class StaleValues {
    private StaleValues() {}

    /** Returns whether a read of a register in this mode missed an acknowledged write that a later one returned. */
    static boolean areIn(History history, String mode) {
        Map<String, List<Operation>> reads = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            if (history.outcome(i) == Outcome.OK
                    && history.f(i).equals(Operation.READ)
                    && mode.equals(history.mode(i))) {
                Operation read = history.operation(i);
                reads.computeIfAbsent(String.valueOf(read.key()), key -> new ArrayList<>())
                        .add(read);
            }
        }
        LossProof writes = new LossProof(history);
        return reads.entrySet().stream().anyMatch(key -> hasStaleRead(key.getValue(), writes.changes(key.getKey())));
    }

    /** @param reads of one key, in the order of invocation */
    private static boolean hasStaleRead(List<Operation> reads, List<LossProof.Write> writes) {
        Map<@Nullable Object, List<Operation>> sources = new HashMap<>();
        writes.forEach(write -> sources.computeIfAbsent(write.value(), value -> new ArrayList<>())
                .add(write.operation()));
        Map<@Nullable Object, Integer> lastRead = new HashMap<>();
        reads.forEach(read -> lastRead.put(read.result(), read.invoked()));
        TreeMap<Integer, Operation> byStart = new TreeMap<>();
        reads.forEach(read -> byStart.put(read.invoked(), read));
        for (LossProof.Write write : writes) {
            // A value that was written twice, or an absent one, may be back without this write.
            if (write.value() == null
                    || sources.getOrDefault(write.value(), List.of()).size() > 1) {
                continue;
            }
            int seenAgain = lastRead.getOrDefault(write.value(), History.NONE);
            int acknowledged = Math.min(write.operation().completed(), seenAgain);
            for (Operation read : byStart.subMap(acknowledged, seenAgain).values()) {
                if (read.completed() < seenAgain
                        && isOlder(read, sources.getOrDefault(read.result(), List.of()), write.operation())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isOlder(Operation read, List<Operation> sources, Operation write) {
        return (read.result() == null || !sources.isEmpty())
                && sources.stream()
                        .allMatch(
                                source -> source.completed() < write.invoked() || source.invoked() > read.completed());
    }
}
