package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.ModelEngines;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.Responses;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The history that a monitor checks, and what it may use for that.
 *
 * @param initial the initial state, as a value for {@code Model.state}
 * @param registers decides a register history
 */
public record Subject(
        ConfiguredModel<?> model,
        Object initial,
        ModelHistory history,
        SearchBudget budget,
        BiFunction<KeyHistory, SearchBudget, Finding> registers) {
    /** Sentences that compare all operations with each other are tried up to this size. */
    static final int SMALL = 64;

    Subject of(Monitor.Part part, SearchBudget other) {
        List<Operation> operations = ModelEngines.of(model).prepare(part.operations(), start(model, part));
        return new Subject(model, part.initial(), ModelHistory.of(model, operations), other, registers);
    }

    /** Returns the state in which a part begins. A model with inner keys holds their initial values itself. */
    static <S> S start(ConfiguredModel<S> model, Monitor.Part part) {
        return model.hasInnerKeys() ? model.initial() : model.state(part.initial());
    }

    int size() {
        return history.size();
    }

    Operation operation(int op) {
        return history.operations.get(op);
    }

    /** Returns whether the operation is a read that says something about the state. */
    boolean reads(int op) {
        return operation(op).f().equals(Operation.READ) && !model.ignores(operation(op));
    }

    boolean precedes(int op, int other) {
        return history.completed[op] < history.begun[other];
    }

    String name(int op) {
        return Phrases.operation(operation(op));
    }

    /** Returns a violation by all operations of this history; {@code evidence} is -1 if no single one proves it. */
    Monitor.Violation violation(int culprit, int evidence, String sentence) {
        return violation(new Monitor.Part(initial, history.operations), false, culprit, evidence, sentence);
    }

    /** Returns a violation by {@code ops} alone, from {@code state} on. */
    Monitor.Violation violation(int[] ops, Object state, boolean resumed, int culprit, int evidence, String sentence) {
        List<Operation> operations = Arrays.stream(ops)
                .filter(op -> op >= 0)
                .distinct()
                .sorted()
                .mapToObj(this::operation)
                .toList();
        return violation(new Monitor.Part(state, operations), resumed, culprit, evidence, sentence);
    }

    private Monitor.Violation violation(Monitor.Part part, boolean resumed, int culprit, int evidence, String text) {
        return new Monitor.Violation(
                part, resumed, operation(culprit), evidence < 0 ? null : operation(evidence), text);
    }

    /** Returns the violation for which there is no better sentence. */
    Monitor.Violation unexplained(int culprit) {
        return violation(culprit, -1, "no order of these operations explains the result of " + name(culprit));
    }

    static String quoted(@Nullable Object value) {
        return Phrases.shortened(Phrases.value(value));
    }

    /** Returns a copy of the operation with another argument and result. */
    static Operation with(Operation o, @Nullable Object argument, @Nullable Object result) {
        return Responses.with(o, o.f(), argument, result);
    }

    /** Returns {@code 0 .. size-1} in ascending order of their keys; equal keys keep their order. */
    static int[] sortedBy(int size, IntUnaryOperator key) {
        long[] packed = new long[size];
        for (int i = 0; i < size; i++) {
            packed[i] = (long) key.applyAsInt(i) << 32 | i;
        }
        Arrays.sort(packed);
        int[] sorted = new int[size];
        Arrays.setAll(sorted, i -> (int) packed[i]);
        return sorted;
    }
}
