package dev.minos.checker.internal.generic;

import dev.minos.checker.Model;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.history.Operation;
import org.jspecify.annotations.Nullable;

/** A model that begins in another state. */
public record ResumedModel<S>(Model<S> model, S initial) implements Model<S> {
    /** The model that {@code model} resumes, or itself, with its settings. */
    static <S> ConfiguredModel<S> original(Model<S> model) {
        return model instanceof ResumedModel<S> resumed ? original(resumed.model) : ConfiguredModel.of(model);
    }

    @Override
    public String name() {
        return model.name();
    }

    @Override
    public @Nullable S step(S state, Operation operation) {
        return model.step(state, operation);
    }

    @Override
    public boolean observes(Operation operation) {
        return model.observes(operation);
    }

    @Override
    public boolean anonymous() {
        return model.anonymous();
    }

    @Override
    public boolean constrains(Operation failed) {
        return model.constrains(failed);
    }

    @Override
    public boolean perKey() {
        return model.perKey();
    }

    @Override
    public boolean verbatim() {
        return model.verbatim();
    }

    @Override
    public String describe(S state) {
        return model.describe(state);
    }

    @Override
    public long bytes(S state) {
        return model.bytes(state);
    }
}
