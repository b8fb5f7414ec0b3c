package dev.minos.checker.internal;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import java.util.stream.IntStream;

/** The generic search, for a model of the user's own. */
public final class OwnEngines extends Engines {
    /** Only the model knows which of its operations tell anything. */
    @Override
    public boolean isVacuous(History history, CheckOptions options) {
        ConfiguredModel<?> model = ConfiguredModel.of(options.model());
        return IntStream.range(0, history.size())
                .mapToObj(new ModelInput(model, history)::get)
                .noneMatch(op -> op.outcome() == Outcome.OK
                        ? !model.ignores(op)
                        : op.outcome() == Outcome.FAIL && model.constrains(op));
    }
}
