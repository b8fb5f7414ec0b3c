package dev.minos.checker.internal.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Counterexample;
import dev.minos.checker.Model;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.KeyDecider;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.ModelProof;
import dev.minos.checker.internal.model.Drains;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Compares a monitor with brute force on one history, and counts the outcomes. */
final class Oracle {
    private static final SearchBudget UNLIMITED = SearchBudget.unlimited();

    /** A call with its result; an indeterminate one has no completion. */
    record Call(
            String f, @Nullable Object argument, @Nullable Object result) {}

    final Map<String, Integer> counts = new TreeMap<>();

    /** In {@code events}, k invokes call k and ~k completes it. */
    static List<Operation> operations(List<Call> calls, List<Integer> events) {
        List<Operation> operations = new ArrayList<>();
        for (int at = 0; at < events.size(); at++) {
            int k = events.get(at);
            if (k >= 0) {
                Call call = calls.get(k);
                int end = events.indexOf(~k);
                operations.add(new Operation(
                        at,
                        k,
                        call.f(),
                        null,
                        call.argument(),
                        null,
                        end < 0 ? null : call.result(),
                        end < 0 ? Outcome.INFO : Outcome.OK,
                        null,
                        null,
                        -1,
                        null,
                        false,
                        false,
                        null,
                        at,
                        end < 0 ? History.NEVER : end,
                        -1,
                        -1));
            }
        }
        return operations;
    }

    <S> void compare(Model<S> model, List<Operation> recorded) {
        ModelHistory whole = ModelHistory.of(
                model,
                model.initial() instanceof QueueModel.State queue
                        ? Drains.split(recorded, queue.elements().size())
                        : recorded);
        if (whole.size() > ModelProof.LIMIT) {
            return;
        }
        Supplier<String> what = () -> model.name() + " from " + model.initial() + ": "
                + recorded.stream()
                        .map(o -> o.f() + " " + o.argument() + " -> " + o.result() + " [" + o.invoked() + ", "
                                + o.completed() + "]")
                        .toList();
        ModelProof<S> proof = new ModelProof<>(model, whole, UNLIMITED);
        boolean truth = proof.linearizable();
        Monitors monitors =
                Objects.requireNonNull(Monitors.of(model, model.initial(), whole, UNLIMITED, KeyDecider::decide));
        Finding found;
        Counterexample counterexample;
        try {
            found = monitors.decide();
            counterexample = found.is(Answer.NO)
                    ? monitors.explain(
                            found,
                            at -> recorded.stream()
                                    .filter(o -> o.invoked() == at)
                                    .findFirst()
                                    .orElseThrow(),
                            UNLIMITED)
                    : null;
        } catch (RuntimeException e) {
            throw new AssertionError(what.get(), e);
        }
        counts.merge(model.name() + " " + found.answer(), 1, Integer::sum);
        assertFalse(found.is(truth ? Answer.NO : Answer.YES), () -> found.answer() + " is wrong for " + what.get());
        if (found.is(Answer.YES)) {
            int[] order = found.order();
            assertTrue(proof.holds(order) && monitors.holds(order), () -> "invalid order for " + what.get());
            // The fast replay must reject what the model rejects.
            for (int i = 1; i < order.length; i++) {
                int[] swapped = order.clone();
                swapped[i] = order[i - 1];
                swapped[i - 1] = order[i];
                assertEquals(proof.holds(swapped), monitors.holds(swapped), () -> "replay differs for " + what.get());
            }
        } else if (found.is(Answer.NO)) {
            assertNotNull(counterexample, () -> "linearizable counterexample for " + what.get());
            if (counterexample.sentence().startsWith("No order")) {
                counts.merge(model.name() + " NO without a cause", 1, Integer::sum);
            }
        } else {
            assertTrue(
                    List.of("kv-append", "queue", "counter", "add-and-get", "get-and-add", "multi-register")
                            .contains(model.name()),
                    () -> "undecided: " + what.get());
        }
    }

    int count(String model, Answer answer) {
        return counts.getOrDefault(model + " " + answer, 0);
    }
}
