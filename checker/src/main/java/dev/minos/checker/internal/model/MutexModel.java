package dev.minos.checker.internal.model;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A lock: {@code acquire} needs it free, {@code release} needs it held; one that returned false was not done. Who holds it is
 * not looked at.
 */
public final class MutexModel implements BuiltInModel<Boolean> {
    @Override
    public String name() {
        return "mutex";
    }

    @Override
    public Boolean initial() {
        return false;
    }

    @Override
    public Boolean state(Object value) {
        return switch (value.toString()) {
            case "true", "held", "locked" -> true;
            case "false", "free", "unlocked" -> false;
            default ->
                throw new IllegalArgumentException(
                        "the initial value of a mutex must be held (true) or free (false), not "
                                + Phrases.value(value));
        };
    }

    @Override
    public @Nullable Boolean step(Boolean held, Operation operation) {
        boolean declined = Responses.isDeclined(operation);
        return switch (operation.f()) {
            case "acquire" -> declined ? held : held ? null : Boolean.TRUE;
            case "release" -> declined ? held : held ? Boolean.FALSE : null;
            default -> throw Responses.unknown(this, operation, "acquire and release");
        };
    }

    @Override
    public String describe(Boolean held) {
        return held ? "held" : "free";
    }
}
