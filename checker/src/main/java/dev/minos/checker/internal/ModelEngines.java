package dev.minos.checker.internal;

import dev.minos.checker.Model;
import dev.minos.checker.internal.model.AppendModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.CounterModel;
import dev.minos.checker.internal.model.InvariantModel;
import dev.minos.checker.internal.model.MultiRegisterModel;
import dev.minos.checker.internal.model.MutexModel;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.checker.internal.model.RegisterModel;
import dev.minos.checker.internal.model.ReturningCounter;
import dev.minos.checker.internal.model.SetModel;
import java.util.Map;
import java.util.function.Function;

/** Pairs each model with its engines, so that a model knows none of them. */
public final class ModelEngines {
    private static final Map<Class<?>, Function<Model<?>, Engines>> BY_CLASS = Map.of(
            RegisterModel.class, model -> new RegisterEngines(),
            AppendModel.class, model -> new AppendEngines(),
            MutexModel.class, model -> new MutexEngines(),
            CounterModel.class, model -> new CounterEngines(),
            ReturningCounter.class, model -> new ReturningCounterEngines((ReturningCounter) model),
            SetModel.class, model -> new SetEngines(),
            QueueModel.class, model -> new QueueEngines(),
            MultiRegisterModel.class, model -> new MultiRegisterEngines((MultiRegisterModel) model),
            InvariantModel.class, model -> new InvariantEngines(((InvariantModel<?>) model).invariant()));

    private ModelEngines() {}

    /** Returns the engines of a model. A built-in model without engines of its own gets the generic search. */
    public static Engines of(Model<?> model) {
        ConfiguredModel<?> configured = ConfiguredModel.of(model);
        if (!configured.isBuiltIn()) {
            return new OwnEngines();
        }
        return BY_CLASS.getOrDefault(configured.base().getClass(), base -> new Engines())
                .apply(configured.base());
    }
}
