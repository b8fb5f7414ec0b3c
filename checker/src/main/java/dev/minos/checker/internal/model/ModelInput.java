package dev.minos.checker.internal.model;

import dev.minos.checker.Model;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.convention.Functions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The operations of a history as one model gets them; {@link Model#verbatim} has the rules. Thread-safe. */
public final class ModelInput {
    private final Model<?> model;
    private final History history;
    private final @Nullable BuiltInModel<?> builtIn;

    public ModelInput(Model<?> model, History history) {
        this.model = model;
        this.history = history;
        builtIn = ConfiguredModel.of(model).base() instanceof BuiltInModel<?> known ? known : null;
    }

    public Operation get(int op) {
        if (builtIn != null) {
            return builtIn.operation(history, op);
        }
        Operation recorded = history.recorded(op);
        if (model.verbatim()) {
            return recorded;
        }
        String f = nameOf(op, recorded);
        boolean isEcho = f.equals(Operation.WRITE) && history.echoes(op);
        Operation given = copy(recorded, f, isEcho ? null : recorded.result(), recorded);
        if (f.equals(Operation.CAS) && history.outcome(op) == Outcome.FAIL && recorded.outcome() == Outcome.OK) {
            // It returned false. A model that does not look at the result would take it for a success.
            Operation failed = copy(recorded, f, null, history.operation(op));
            boolean takesAsFailed = model.constrains(failed)
                    || Objects.equals(answer(model, given), answer(model, copy(recorded, f, true, recorded)));
            return takesAsFailed ? failed : given;
        }
        return given;
    }

    /** The step from the initial state, or the class of what it throws. */
    private static <S> @Nullable Object answer(Model<S> model, Operation operation) {
        try {
            return model.step(model.initialOf(operation.key()), operation);
        } catch (RuntimeException | Error thrown) {
            return thrown.getClass();
        }
    }

    /** Says which two names of the file reach the model as one; null if none do. */
    public @Nullable String mergedNames() {
        String[] written = new String[history.functions().size()];
        for (int op = 0; op < history.size() && !model.verbatim(); op++) {
            String name = history.recorded(op).f();
            String other = written[history.function(op)];
            if (other != null && !other.equals(name) && Functions.spelled(other).equals(Functions.spelled(name))) {
                return "the model " + model.name() + " gets both " + other + " and " + name + " as " + history.f(op)
                        + "; if they differ, return true from verbatim()";
            }
            written[history.function(op)] = name;
        }
        return null;
    }

    private static Operation copy(Operation recorded, String f, @Nullable Object result, Operation ending) {
        return new Operation(
                recorded.index(),
                recorded.process(),
                f,
                recorded.key(),
                recorded.argument(),
                recorded.expected(),
                result,
                ending.outcome(),
                recorded.mode(),
                recorded.node(),
                recorded.version(),
                ending.error(),
                ending.refused(),
                recorded.actualKnown(),
                recorded.actual(),
                recorded.invoked(),
                recorded.completed(),
                recorded.invokedNanos(),
                recorded.completedNanos());
    }

    /** The usual names, such as lock for acquire, are only for the built-in models. */
    private String nameOf(int op, Operation recorded) {
        String f = history.f(op);
        return f.equals(recorded.f()) ? f : Functions.spelled(recorded.f());
    }
}
