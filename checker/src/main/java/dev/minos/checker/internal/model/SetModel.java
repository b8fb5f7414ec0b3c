package dev.minos.checker.internal.model;

import dev.minos.checker.internal.invariant.FinalSet;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import dev.minos.history.Values;
import java.util.ArrayList;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * A set that only grows: {@code add} an element, {@code read} all of them. An add may return whether the element was new, as
 * Java's does.
 */
public final class SetModel implements BuiltInModel<GrowingSet> {
    @Override
    public String name() {
        return "set";
    }

    @Override
    public GrowingSet initial() {
        return GrowingSet.EMPTY;
    }

    @Override
    public GrowingSet state(Object value) {
        if (!(value instanceof Collection<?>)) {
            throw new IllegalArgumentException(
                    "the initial value of a set must be a list of elements, not " + Phrases.value(value));
        }
        return GrowingSet.of(FinalSet.elements(value));
    }

    @Override
    public @Nullable GrowingSet step(GrowingSet state, Operation operation) {
        return switch (operation.f()) {
            case "add" -> added(state, operation);
            case Operation.READ -> isReadAs(state, operation.result()) ? state : null;
            default -> throw Responses.unknown(this, operation, "add and read");
        };
    }

    private static @Nullable GrowingSet added(GrowingSet state, Operation operation) {
        boolean isNew = !state.contains(operation.argument());
        if (reportsNovelty(operation) && !Boolean.valueOf(isNew).equals(operation.result())) {
            return null;
        }
        return isNew ? state.withNew(operation.argument()) : state;
    }

    /** True if the result of an add says whether the element was new. */
    public static boolean reportsNovelty(Operation add) {
        return add.result() instanceof Boolean && !(add.argument() instanceof Boolean);
    }

    private static boolean isReadAs(GrowingSet state, @Nullable Object read) {
        boolean tooShort = read instanceof Collection<?> elements && elements.size() < state.size();
        return !tooShort && state.elements().equals(FinalSet.elements(read));
    }

    @Override
    public boolean observes(Operation operation) {
        return operation.f().equals(Operation.READ);
    }

    @Override
    public String describe(GrowingSet state) {
        return Values.text(new ArrayList<>(state.elements()));
    }
}
