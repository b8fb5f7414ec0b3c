package dev.minos.scenario.internal.verdict;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.system.ReadMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the acknowledged writes that the final values of a key prove lost.
 *
 * <p>Let W be an acknowledged write, cas or delete, and v a value that some replica holds at the end. The <i>sources</i>
 * of v are the operations that can have stored it: those that write v and did not definitely fail, and for "absent" the
 * deletes and the initial state. v is <i>older</i> than W if every source of v completed before W was invoked. W is lost
 * if every final value is older than W. Then no order that respects real time ends in any of these values, and no
 * replica is left from which W could still arrive.
 *
 * <ul>
 *   <li>Overwrites: a source that is later than W, or concurrent with it, may have replaced W, so nothing is claimed.
 *   <li>An indeterminate write may take effect at any later time. It never completes, so its value is older than
 *       nothing; and it is never lost, as it was not acknowledged.
 *   <li>Deletes: "absent" is older than W only if no delete can follow W. A delete is lost if an older value is back.
 *   <li>Lagging replicas: one replica with a value that is not older than W is enough to make no claim.
 *   <li>A value without a source is another violation, and no evidence of loss.
 * </ul>
 *
 * <p>The count is a lower bound: a lost write whose key was written again later leaves no trace in the final values.
 */
public final class LossProof {
    private static final int BEFORE_EVERYTHING = -1;

    private final History history;
    /** By key, the writes, cas operations and deletes that may have taken effect, in the order of invocation. */
    private final Map<String, List<Integer>> changes = new HashMap<>();

    public LossProof(History history) {
        this.history = history;
        for (int i = 0; i < history.size(); i++) {
            if (!history.f(i).equals(Operation.READ) && history.outcome(i) != Outcome.FAIL) {
                changes.computeIfAbsent(String.valueOf(history.keys().get(history.key(i))), key -> new ArrayList<>())
                        .add(i);
            }
        }
    }

    /** Whether the scenario is there to show a violation that lost writes would explain. */
    public static boolean isIntended(Scenario scenario, Workload workload) {
        return scenario.expectations().entrySet().stream()
                .anyMatch(expected -> expected.getValue() == Expectation.VIOLATION
                        && workload.role(expected.getKey()) != ReadMode.Role.NODE_LOCAL);
    }

    /**
     * The lost writes of a key, in the order of invocation.
     *
     * @param finalValues what every replica holds after the last operation has ended; null for absent
     */
    public List<Operation> lost(String key, Collection<? extends @Nullable Object> finalValues) {
        int newest = finalValues.stream()
                .mapToInt(value -> latestSource(key, value))
                .max()
                .orElse(History.NEVER);
        return changes.getOrDefault(key, List.of()).stream()
                .filter(i -> history.outcome(i) == Outcome.OK && history.invoked(i) > newest)
                .map(history::operation)
                .toList();
    }

    /** Whether the value is "absent", or an operation can have stored it. */
    public boolean hasSource(String key, @Nullable Object value) {
        return value == null || sources(key, value).findAny().isPresent();
    }

    /** The position at which the last source of the value completed. */
    private int latestSource(String key, @Nullable Object value) {
        return sources(key, value)
                .mapToInt(history::completed)
                .max()
                .orElse(value == null ? BEFORE_EVERYTHING : History.NEVER);
    }

    private Stream<Integer> sources(String key, @Nullable Object value) {
        return changes.getOrDefault(key, List.of()).stream().filter(i -> Objects.equals(stored(i), value));
    }

    private @Nullable Object stored(int i) {
        return history.f(i).equals(Operation.DELETE) ? null : history.values().get(history.argument(i));
    }
}
