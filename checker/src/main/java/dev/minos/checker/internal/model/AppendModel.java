package dev.minos.checker.internal.model;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import dev.minos.history.Values;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A string per key that can be read, written and appended to, empty at first. */
public final class AppendModel implements BuiltInModel<String> {
    public static final String APPEND = "append";

    @Override
    public String name() {
        return "kv-append";
    }

    @Override
    public String initial() {
        return "";
    }

    @Override
    public String state(Object value) {
        if (value instanceof Collection<?> || value instanceof Map<?, ?>) {
            throw new IllegalArgumentException(
                    "the initial value of a kv-append must be a string, not " + Phrases.value(value));
        }
        return text(value);
    }

    @Override
    public String describe(String state) {
        return Values.text(state);
    }

    @Override
    public @Nullable String step(String state, Operation operation) {
        return switch (operation.f()) {
            case Operation.READ -> state.equals(text(operation.result())) ? state : null;
            case Operation.WRITE -> text(operation.argument());
            case APPEND -> {
                Responses.requireNoResult(this, operation, "record that as a read, or write a model that knows it");
                yield state + text(operation.argument());
            }
            default -> throw Responses.unknown(this, operation, "read, write and append");
        };
    }

    /** The text that an argument or a result stands for. */
    public static String text(@Nullable Object value) {
        return value == null ? "" : value.toString();
    }

    @Override
    public boolean observes(Operation operation) {
        return operation.f().equals(Operation.READ);
    }
}
