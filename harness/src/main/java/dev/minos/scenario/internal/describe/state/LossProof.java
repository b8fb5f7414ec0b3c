package dev.minos.scenario.internal.describe.state;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.system.ReadMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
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

    /** The writes of each key that may have taken effect, in the order of invocation. */
    private final Map<String, List<Write>> changes = new HashMap<>();
    /** The values of all writes to each key, whatever their outcome. */
    private final Map<String, Set<@Nullable Object>> attempted = new LinkedHashMap<>();

    /** @param value what the operation stores in the key, or adds to it; null if it deletes the key */
    public record Write(
            Operation operation, String key, @Nullable Object value) {}

    /** Creates the proof for a history of registers. */
    public LossProof(History history) {
        this(history, Set.of(Operation.WRITE, Operation.CAS, Operation.DELETE));
    }

    /** Creates the proof for the operations with these names, each of which writes its argument to its key. */
    public LossProof(History history, Set<String> names) {
        this(
                history,
                names,
                op -> Stream.of(new Write(
                        op, String.valueOf(op.key()), op.f().equals(Operation.DELETE) ? null : op.argument())));
    }

    public LossProof(History history, Set<String> names, Function<Operation, Stream<Write>> writes) {
        IntStream.range(0, history.size())
                .filter(i -> names.contains(history.f(i)))
                .mapToObj(history::operation)
                .flatMap(writes)
                .forEach(write -> {
                    attempted.computeIfAbsent(write.key, key -> new HashSet<>()).add(write.value);
                    if (write.operation.outcome() != Outcome.FAIL) {
                        changes.computeIfAbsent(write.key, key -> new ArrayList<>())
                                .add(write);
                    }
                });
    }

    /** Returns whether the scenario is there to show a violation that lost writes would explain. */
    public static boolean isIntended(Scenario scenario, Workload workload) {
        return scenario.expectations().entrySet().stream()
                .anyMatch(expected -> expected.getValue() == Expectation.VIOLATION
                        && workload.role(expected.getKey()) != ReadMode.Role.NODE_LOCAL);
    }

    /**
     * Returns the lost writes of a key, in the order of invocation.
     *
     * @param finalValues what every replica holds after the last operation has ended; null for absent
     */
    public List<Operation> lost(String key, Collection<? extends @Nullable Object> finalValues) {
        int newest = finalValues.stream()
                .mapToInt(value -> latestSource(key, value))
                .max()
                .orElse(History.NEVER);
        return acknowledged(key, write -> write.operation.invoked() > newest);
    }

    /** Returns the position at which the last source of the value completed. */
    private int latestSource(String key, @Nullable Object value) {
        return changes(key).stream()
                .filter(write -> Objects.equals(write.value, value))
                .mapToInt(write -> write.operation.completed())
                .max()
                .orElse(value == null ? BEFORE_EVERYTHING : History.NEVER);
    }

    /** Returns the operations of those writes to a key that match and were acknowledged. */
    public List<Operation> acknowledged(String key, Predicate<Write> which) {
        return changes(key).stream()
                .filter(write -> write.operation.outcome() == Outcome.OK && which.test(write))
                .map(Write::operation)
                .distinct()
                .toList();
    }

    /** Returns the writes to a key that may have taken effect. */
    public List<Write> changes(String key) {
        return changes.getOrDefault(key, List.of());
    }

    /** Returns the keys that a client has tried to write, in that order. */
    public List<String> keys() {
        return List.copyOf(attempted.keySet());
    }

    /** Returns those of the values that no client has tried to write to the key. */
    public List<?> unwritten(@Nullable Object key, Stream<?> values) {
        Set<@Nullable Object> written = attempted.getOrDefault(String.valueOf(key), Collections.emptySet());
        return values.filter(value -> !written.contains(Values.canonical(value)))
                .toList();
    }
}
