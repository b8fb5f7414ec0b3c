package dev.minos.checker.internal.model;

import dev.minos.checker.Model;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The operations of a history as one model gets them. Thread-safe.
 *
 * <p>A model of the user's own gets what was recorded. Models for release 0.6.0 rely on two conventions of the built-in
 * models, and without them would give wrong verdicts in silence. So a model gets the standard name of a function if it knows
 * only that one, and a cas that returned false as a mismatch if it {@link Model#constrains} mismatches.
 */
public final class ModelInput {
    private final Model<?> model;
    private final History history;
    private final boolean isBuiltIn;
    /** By its recorded name, whether a function goes by its standard one. */
    private final Map<String, Boolean> renamed = new ConcurrentHashMap<>();

    public ModelInput(Model<?> model, History history) {
        this.model = model;
        this.history = history;
        isBuiltIn = ConfiguredModel.of(model).isBuiltIn();
    }

    public Operation get(int op) {
        if (isBuiltIn) {
            return history.operation(op);
        }
        Operation recorded = history.recorded(op);
        boolean isRenamed = !recorded.f().equals(history.f(op))
                && renamed.computeIfAbsent(recorded.f(), name -> knowsOnly(history.f(op), recorded));
        boolean isMismatch = history.refused(op) && !recorded.refused() && model.constrains(history.operation(op));
        if (!isRenamed && !isMismatch) {
            return recorded;
        }
        return new Operation(
                recorded.index(),
                recorded.process(),
                isRenamed ? history.f(op) : recorded.f(),
                recorded.key(),
                recorded.argument(),
                recorded.expected(),
                recorded.result(),
                isMismatch ? Outcome.FAIL : recorded.outcome(),
                recorded.mode(),
                recorded.node(),
                recorded.version(),
                isMismatch ? Operation.MISMATCH : recorded.error(),
                isMismatch || recorded.refused(),
                recorded.actualKnown(),
                recorded.actual(),
                recorded.invoked(),
                recorded.completed(),
                recorded.invokedNanos(),
                recorded.completedNanos());
    }

    /** Trying the standard name would be a call that nobody recorded, so the literals of the model's class tell instead. */
    private boolean knowsOnly(String standard, Operation recorded) {
        Set<String> literals = ClassLiterals.of(ConfiguredModel.of(model).base().getClass());
        return (literals.contains(standard) && !literals.contains(recorded.f())) || refuses(model, recorded);
    }

    private static <S> boolean refuses(Model<S> model, Operation operation) {
        try {
            model.step(model.initial(), operation);
            return false;
        } catch (RuntimeException | Error thrown) {
            // Anything else is a bug, which is reported with the key in which it happens.
            return thrown instanceof IllegalArgumentException;
        }
    }
}
