package dev.minos.checker.internal;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Engine;
import dev.minos.checker.KeyResult;
import dev.minos.checker.Model;
import dev.minos.checker.internal.dispatch.CheckRun;
import dev.minos.checker.internal.dispatch.KnossosCheck;
import dev.minos.checker.internal.dispatch.RegisterCheck;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.RegisterModel;
import dev.minos.history.History;
import java.util.List;

/** Registers have engines of their own, which work on a normal form, and Knossos as a second opinion. */
public final class RegisterEngines extends Engines {
    @Override
    public CheckResult check(History history, CheckRun run) {
        CheckOptions options = run.options();
        if (options.engine().needsKnossos()) {
            return run.result(KnossosCheck.check(history, run));
        }
        List<KeyResult> keys = RegisterCheck.check(history, run);
        return run.result(
                options.engine() == Engine.ALL ? KnossosCheck.compare(history, options, run.startNanos(), keys) : keys);
    }

    @Override
    public Model<?> specification(CheckOptions options) {
        ConfiguredModel<?> model = ConfiguredModel.of(options.model());
        return new ConfiguredModel<>(
                new RegisterModel(model.name(), options.failedCas()), model.values(), model.nilRead(), model.perKey());
    }
}
