package dev.minos.checker.internal.model;

import dev.minos.checker.Model;
import dev.minos.checker.NilRead;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.convention.Functions;
import org.jspecify.annotations.Nullable;

/**
 * A model with the settings that apply to every model. The engines ask this class for them.
 *
 * @param base the model without settings
 * @param perKey whether each key is an object of its own
 */
public record ConfiguredModel<S>(Model<S> base, InitialValues values, NilRead nilRead, boolean perKey)
        implements Model<S> {
    /** The model itself if it has settings, otherwise with the default ones. */
    public static <S> ConfiguredModel<S> of(Model<S> model) {
        return model instanceof ConfiguredModel<S> configured
                ? configured
                : new ConfiguredModel<>(model, InitialValues.NONE, NilRead.ABSENT, model.perKey());
    }

    /** @throws IllegalArgumentException if one of the values is no state of the model */
    public ConfiguredModel<?> with(InitialValues otherValues, NilRead otherNilRead) {
        Model<?> inner =
                base instanceof BuiltInModel<S> builtIn ? builtIn.withInnerSettings(otherValues, otherNilRead) : null;
        if (inner != null) {
            return new ConfiguredModel<>(inner, otherValues, otherNilRead, perKey);
        }
        for (Object value : otherValues.all()) {
            S unused = base.state(value);
        }
        return new ConfiguredModel<>(base, otherValues, otherNilRead, perKey);
    }

    public ConfiguredModel<S> independent() {
        return new ConfiguredModel<>(base, values, nilRead, true);
    }

    /** False for a model of the user's own. */
    public boolean isBuiltIn() {
        return base instanceof BuiltInModel;
    }

    /** True if the keys lie inside the operations, so that the base model applies the settings itself. */
    public boolean hasInnerKeys() {
        return base instanceof BuiltInModel<S> builtIn && builtIn.withInnerSettings(values, nilRead) != null;
    }

    /** True for a read that says nothing of the state because it returned nil. */
    public boolean ignores(Operation operation) {
        return nilRead == NilRead.ANY
                && operation.outcome() == Outcome.OK
                && operation.result() == null
                && Functions.spelled(operation.f()).equals(Operation.READ);
    }

    @Override
    public String name() {
        return base.name();
    }

    @Override
    public S initial() {
        return initialOf(null);
    }

    @Override
    public S initialOf(@Nullable Object key) {
        Object value = values.of(key);
        return value == null || hasInnerKeys() ? base.initialOf(key) : base.state(value);
    }

    @Override
    public S state(Object value) {
        return base.state(value);
    }

    @Override
    public @Nullable S step(S state, Operation operation) {
        S next = base.step(state, operation);
        return ignores(operation) ? state : next;
    }

    @Override
    public boolean observes(Operation operation) {
        return base.observes(operation);
    }

    @Override
    public boolean anonymous() {
        return base.anonymous();
    }

    @Override
    public boolean constrains(Operation failed) {
        return base.constrains(failed);
    }

    @Override
    public boolean verbatim() {
        return base.verbatim();
    }

    @Override
    public String describe(S state) {
        return base.describe(state);
    }

    @Override
    public long bytes(S state) {
        return base.bytes(state);
    }
}
