package dev.minos.checker.internal.explain;

import dev.minos.checker.Counterexample;
import dev.minos.checker.Model;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.ModelProof;
import dev.minos.checker.internal.generic.ResumedModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.Drains;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A history and its model, with answers by brute force. No engine, minimiser or explanation takes part. */
record Definition(Model<Object> model, List<Operation> operations) {

    @SuppressWarnings("unchecked") // States only go back to the model that made them.
    static Definition of(Model<?> model, History history) {
        return new Definition(
                (Model<Object>) model,
                IntStream.range(0, history.size()).mapToObj(history::operation).toList());
    }

    boolean ignores(Operation read) {
        return ConfiguredModel.of(model).ignores(read);
    }

    String describeInitial() {
        return model.describe(model.initial());
    }

    /** The history with the roles of a counterexample, for a failure. */
    String draw(Counterexample example) {
        StringBuilder text =
                new StringBuilder(model.name() + " from " + describeInitial() + ", start " + example.start());
        for (Operation o : operations) {
            text.append("\n%d [%d, %d] %s %s %s %s -> %s %s  %s"
                    .formatted(
                            o.process(),
                            o.invoked(),
                            o.completed(),
                            o.outcome(),
                            o.f(),
                            o.expected(),
                            o.argument(),
                            o.result(),
                            o.actual(),
                            example.roles().getOrDefault(o.index(), "")));
        }
        return text.toString();
    }

    boolean isLinearizable(List<Operation> part) {
        return isLinearizable(part, model.initial());
    }

    boolean isLinearizable(List<Operation> part, Object start) {
        return new ModelProof<>(new ResumedModel<>(model, start), steps(part, start), SearchBudget.unlimited())
                .linearizable();
    }

    private ModelHistory steps(List<Operation> part, Object start) {
        return ModelHistory.of(
                model,
                start instanceof QueueModel.State queue
                        ? Drains.split(part, queue.elements().size())
                        : part);
    }

    /** The state of that description in which a legal order of some {@code earlier} operations ends; null if none does. */
    @Nullable
    Object reached(String description, Predicate<Operation> earlier) {
        // A later response may return an element twice, so it must not limit what an indeterminate drain took before.
        List<Operation> parts = model.initial() instanceof QueueModel.State queue
                ? Drains.splitForMinimizing(operations, queue.elements().size())
                : operations;
        return reached(description, earlier, ModelHistory.of(model, parts), 0, model.initial(), new HashSet<>());
    }

    private @Nullable Object reached(
            String description,
            Predicate<Operation> earlier,
            ModelHistory h,
            long done,
            Object state,
            Set<Object> seen) {
        Object found = model.describe(state).equals(description) ? state : null;
        boolean isNew = seen.add(List.of(done, state));
        for (int op = 0; op < h.size() && found == null && isNew; op++) {
            Operation o = h.operations.get(op);
            boolean ready = (done >>> op & 1) == 0
                    && earlier.test(o)
                    && IntStream.range(0, h.size())
                            .allMatch(other -> (done >>> other & 1) != 0 || !Claim.before(h.operations.get(other), o));
            Object next = ready ? model.step(state, o) : null;
            found = next == null ? null : reached(description, earlier, h, done | 1L << op, next, seen);
        }
        return found;
    }

    /** The same operation without a response. */
    static Operation indeterminate(Operation o) {
        return with(o, Outcome.INFO, null);
    }

    static Operation with(Operation o, Outcome outcome, @Nullable Object result) {
        return with(o, o.argument(), outcome, result);
    }

    static Operation with(Operation o, @Nullable Object argument, Outcome outcome, @Nullable Object result) {
        return new Operation(
                o.index(),
                o.process(),
                o.f(),
                o.key(),
                argument,
                o.expected(),
                result,
                outcome,
                null,
                null,
                -1,
                null,
                false,
                false,
                null,
                o.invoked(),
                outcome == Outcome.INFO ? History.NEVER : o.completed(),
                -1,
                -1);
    }
}
