package dev.minos.checker.internal.monitor;

import dev.minos.checker.Model;
import dev.minos.checker.internal.ModelEngines;
import dev.minos.checker.internal.generic.ModelProof;
import dev.minos.checker.internal.model.AppendModel;
import dev.minos.checker.internal.model.Drains;
import dev.minos.checker.internal.model.Responses;
import dev.minos.checker.internal.model.SetModel;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Members;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The check of a linearization, on mutable objects: the models copy or scan their state at each step, which is
 * quadratic in a long history. It shares no logic with the monitors.
 */
public final class Replay {
    private Replay() {}

    static boolean holds(Subject subject, int[] order) {
        Predicate<Operation> step = ModelEngines.of(subject.model()).replay(subject.model(), subject.initial());
        Model<Boolean> replay = new Model<>() {
            @Override
            public String name() {
                return subject.model().name();
            }

            @Override
            public Boolean initial() {
                return true;
            }

            @Override
            public @Nullable Boolean step(Boolean state, Operation operation) {
                return subject.model().ignores(operation) || step.test(operation) ? state : null;
            }
        };
        return new ModelProof<>(replay, subject.history(), subject.budget()).holds(order);
    }

    public static Predicate<Operation> ofText(String initial) {
        StringBuilder text = new StringBuilder(initial);
        return operation -> text(text, operation);
    }

    public static Predicate<Operation> ofSet(Collection<?> initial) {
        return new GrowOnlySet(initial)::apply;
    }

    public static Predicate<Operation> ofQueue(Collection<?> initial) {
        return new Queue(initial)::apply;
    }

    /** For a model whose steps take constant time. */
    public static <S> Predicate<Operation> bySteps(Model<S> model, Object initial) {
        List<S> state = new ArrayList<>(List.of(model.state(initial)));
        return operation -> {
            S next = model.step(state.get(0), operation);
            if (next != null) {
                state.set(0, next);
            }
            return next != null;
        };
    }

    private static boolean text(StringBuilder text, Operation operation) {
        if (operation.f().equals(Operation.READ)) {
            return AppendModel.text(operation.result()).contentEquals(text);
        }
        if (operation.f().equals(Operation.WRITE)) {
            text.setLength(0);
        }
        text.append(AppendModel.text(operation.argument()));
        return true;
    }

    private static final class GrowOnlySet {
        private final Set<@Nullable Object> set;
        private Members verified = Members.NONE;

        GrowOnlySet(Collection<?> initial) {
            set = new HashSet<>(initial);
        }

        boolean apply(Operation operation) {
            if (operation.f().equals(Operation.READ)) {
                Members before = verified;
                verified = new Members(operation.result());
                return verified.size() == set.size() && set.containsAll(verified.minus(before));
            }
            Boolean isNew = set.add(operation.argument());
            return !SetModel.reportsNovelty(operation) || isNew.equals(operation.result());
        }
    }

    private static final class Queue {
        private final List<@Nullable Object> elements;
        private final Map<Integer, List<@Nullable Object>> drained = new HashMap<>();
        private int head;

        Queue(Collection<?> initial) {
            elements = new ArrayList<>(initial);
        }

        boolean apply(Operation operation) {
            boolean empty = head == elements.size();
            if (operation.f().equals("enqueue")) {
                return Responses.isDeclined(operation) || elements.add(operation.argument());
            }
            if (operation.f().equals("dequeue")) {
                Object first = empty ? null : elements.get(head++);
                return operation.outcome() == Outcome.INFO || Objects.equals(first, operation.result());
            }
            if (!(operation.argument() instanceof Drains.Step step)) {
                int from = head;
                head = elements.size();
                return same(Drains.elements(operation), elements.subList(from, head));
            }
            List<@Nullable Object> taken = drained.computeIfAbsent(step.drain(), drain -> new ArrayList<>());
            if (taken.size() != step.number()) {
                return false;
            }
            return step.number() == step.result().size()
                    ? empty && same(step.result(), taken)
                    : !empty && taken.add(elements.get(head++));
        }

        private static boolean same(Collection<?> result, List<@Nullable Object> taken) {
            return result.size() == taken.size()
                    && (result instanceof Set<?> set
                            ? set.equals(new HashSet<>(taken))
                            : taken.equals(new ArrayList<>(result)));
        }
    }
}
