package dev.minos.checker.internal.model;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A first-in-first-out queue: {@code enqueue} an element, {@code dequeue} the oldest one, {@code drain} all that is left
 * (see {@link Drains}). A dequeue that returned nothing found the queue empty, or an element {@code null}: a history does
 * not tell the two apart. One that failed says nothing, and an enqueue that returned false was not done.
 */
public final class QueueModel implements BuiltInModel<QueueModel.State> {
    /** @param draining what each drain in progress has taken so far */
    public record State(List<@Nullable Object> elements, Map<Integer, List<@Nullable Object>> draining) {
        State with(List<@Nullable Object> others) {
            return new State(others, draining);
        }

        List<@Nullable Object> tail() {
            return new ArrayList<>(elements.subList(1, elements.size()));
        }
    }

    @Override
    public String name() {
        return "queue";
    }

    @Override
    public State initial() {
        return new State(List.of(), Map.of());
    }

    @Override
    public State state(Object value) {
        if (!(value instanceof Collection<?> elements)) {
            throw new IllegalArgumentException(
                    "the initial value of a queue must be a list of elements, not " + Phrases.value(value));
        }
        return initial().with(new ArrayList<>(elements));
    }

    @Override
    public @Nullable State step(State state, Operation operation) {
        return switch (operation.f()) {
            case "enqueue" ->
                Responses.isDeclined(operation) ? state : state.with(plus(state.elements(), operation.argument()));
            case "dequeue" -> dequeued(state, operation);
            case Drains.DRAIN ->
                operation.argument() instanceof Drains.Step step ? drained(state, step) : drained(state, operation);
            default -> throw Responses.unknown(this, operation, "enqueue, dequeue and drain");
        };
    }

    private static List<@Nullable Object> plus(List<@Nullable Object> elements, @Nullable Object element) {
        List<@Nullable Object> more = new ArrayList<>(elements.size() + 1);
        more.addAll(elements);
        more.add(element);
        return Collections.unmodifiableList(more);
    }

    private static @Nullable State dequeued(State state, Operation operation) {
        boolean empty = state.elements().isEmpty();
        Object head = empty ? null : state.elements().get(0);
        if (operation.outcome() != Outcome.INFO && !Objects.equals(head, operation.result())) {
            return null;
        }
        return empty ? state : state.with(state.tail());
    }

    /** A whole drain at once. A result that is a set has no order. */
    private static @Nullable State drained(State state, Operation operation) {
        Collection<?> result = Drains.elements(operation);
        boolean fits = result.size() == state.elements().size()
                && (result instanceof Set<?> unordered
                        ? unordered.equals(new HashSet<>(state.elements()))
                        : new ArrayList<>(result).equals(state.elements()));
        return fits || operation.outcome() == Outcome.INFO ? state.with(List.of()) : null;
    }

    /** One dequeue of a drain; the step after its last element finds the queue empty. */
    private static @Nullable State drained(State state, Drains.Step step) {
        List<@Nullable Object> taken = state.draining().getOrDefault(step.drain(), Collections.emptyList());
        boolean isLast = step.number() == step.result().size();
        if (taken.size() != step.number() || isLast != state.elements().isEmpty()) {
            return null;
        }
        Map<Integer, List<@Nullable Object>> draining = new HashMap<>(state.draining());
        if (isLast) {
            draining.remove(step.drain());
            return new State(state.elements(), draining);
        }
        Object head = state.elements().get(0);
        boolean fits = step.result() instanceof List<?> ordered
                ? Objects.equals(head, ordered.get(step.number()))
                : step.result().contains(head) && !taken.contains(head);
        draining.put(step.drain(), plus(taken, head));
        return fits ? new State(state.tail(), draining) : null;
    }

    @Override
    public String describe(State state) {
        return Values.text(state.elements()) + (state.draining().isEmpty() ? "" : " with a drain in progress");
    }

    @Override
    public long bytes(State state) {
        return StateSize.bytes(state.elements())
                + state.draining().values().stream().mapToLong(StateSize::bytes).sum();
    }
}
