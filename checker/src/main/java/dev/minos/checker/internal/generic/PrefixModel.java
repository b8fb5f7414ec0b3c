package dev.minos.checker.internal.generic;

import dev.minos.checker.Model;
import dev.minos.checker.internal.generic.ReadPrefixes.Prefix;
import dev.minos.checker.internal.model.AppendModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Reads, writes and appends on the prefixes of what reads returned. All texts that no read starts with are one state, so a
 * search does not try each of their orders.
 */
public final class PrefixModel implements Model<Prefix> {
    private final ConfiguredModel<?> model;
    private final ReadPrefixes prefixes;
    private final String initial;

    public PrefixModel(ConfiguredModel<?> model, String initial, ModelHistory history) {
        this.model = model;
        this.initial = initial;
        this.prefixes = new ReadPrefixes(history.operations.stream()
                .filter(model::observes)
                .map(read -> AppendModel.text(read.result()))
                .toList());
    }

    @Override
    public String name() {
        return model.name();
    }

    @Override
    public Prefix initial() {
        return prefixes.of(initial);
    }

    @Override
    public @Nullable Prefix step(Prefix state, Operation operation) {
        if (observes(operation)) {
            return model.ignores(operation) || state.equals(prefixes.of(AppendModel.text(operation.result())))
                    ? state
                    : null;
        }
        String text = AppendModel.text(operation.argument());
        return operation.f().equals(Operation.WRITE) ? prefixes.of(text) : prefixes.extended(state, text);
    }

    @Override
    public boolean observes(Operation operation) {
        return model.observes(operation);
    }

    @Override
    public boolean anonymous() {
        return true;
    }
}
