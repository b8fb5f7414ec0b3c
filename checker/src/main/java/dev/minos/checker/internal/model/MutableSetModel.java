package dev.minos.checker.internal.model;

import dev.minos.checker.internal.invariant.FinalSet;
import dev.minos.checker.internal.invariant.UnfitDataException;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A set with {@code add}, {@code remove}, {@code contains} and a {@code read} of all elements. As in Java, an add or a remove
 * may return whether it changed the set. A set that only grows has the faster {@link SetModel}.
 */
public final class MutableSetModel implements BuiltInModel<Set<@Nullable Object>> {
    @Override
    public String name() {
        return "mutable-set";
    }

    @Override
    public Set<@Nullable Object> initial() {
        return new HashSet<>();
    }

    @Override
    public Set<@Nullable Object> state(Object value) {
        return new HashSet<>(new SetModel().state(value).elements());
    }

    @Override
    public @Nullable Set<@Nullable Object> step(Set<@Nullable Object> state, Operation operation) {
        boolean has = state.contains(operation.argument());
        return switch (operation.f()) {
            case "add" -> fits(operation, !has) ? (has ? state : toggled(state, operation)) : null;
            case "remove" -> fits(operation, has) ? (has ? toggled(state, operation) : state) : null;
            case "contains" -> operation.outcome() != Outcome.OK || answer(operation) == has ? state : null;
            case Operation.READ -> state.equals(FinalSet.elements(operation.result())) ? state : null;
            default -> throw Responses.unknown(this, operation, "add, remove, contains and read");
        };
    }

    private static boolean fits(Operation update, boolean changes) {
        return !SetModel.reportsNovelty(update) || Boolean.valueOf(changes).equals(update.result());
    }

    private static Set<@Nullable Object> toggled(Set<@Nullable Object> state, Operation update) {
        Set<@Nullable Object> next = new HashSet<>(state);
        if (!next.remove(update.argument())) {
            next.add(update.argument());
        }
        return next;
    }

    private static boolean answer(Operation contains) {
        if (contains.result() instanceof Boolean has) {
            return has;
        }
        throw new UnfitDataException(
                contains.index(),
                true,
                "a contains returns true or false, not " + Phrases.value(contains.result()) + " (index "
                        + contains.index() + "); name its result with --field output=FIELD");
    }

    @Override
    public boolean observes(Operation operation) {
        return operation.f().equals(Operation.READ) || operation.f().equals("contains");
    }

    @Override
    public String describe(Set<@Nullable Object> state) {
        return Values.text(new ArrayList<>(state));
    }

    @Override
    public long bytes(Set<@Nullable Object> state) {
        return StateSize.bytes(state);
    }
}
