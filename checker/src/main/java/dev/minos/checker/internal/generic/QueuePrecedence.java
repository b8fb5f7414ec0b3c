package dev.minos.checker.internal.generic;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.checker.internal.model.Responses;
import dev.minos.checker.internal.order.IntList;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds which overlapping operations of a queue have the same order in every linearization.
 *
 * <p>The search notices a wrong order of two enqueues only at their dequeues, and then tries every order of the enqueues in
 * between. But elements enter in the order in which they leave, and none stays while a dequeue finds the queue empty. These
 * rules and transitivity, applied until nothing more follows, leave the search few wrong choices. One thread, one key.
 */
public final class QueuePrecedence {
    private enum Role {
        ENTERS,
        /** Enqueues an element that nothing takes. */
        STAYS,
        LEAVES,
        FINDS_EMPTY,
        OTHER
    }

    private final ModelHistory h;
    private final Role[] roles;
    /** The dequeue of an enqueue's element, and the reverse. */
    private final int[] partner;
    /** Per required operation, those that overlap it in ascending order, and whether each is known to precede it. */
    private final int[][] overlapping;

    private final boolean[][] isEarlier;

    private QueuePrecedence(ModelHistory history, SearchBudget budget) {
        h = history;
        roles = new Role[h.size()];
        Arrays.fill(roles, Role.OTHER);
        partner = new int[h.size()];
        overlapping = new int[h.size()][0];
        isEarlier = new boolean[h.size()][0];
        Map<Integer, IntList> open = new HashMap<>();
        for (int event : h.events) {
            if (event < 0) {
                int[] others = Objects.requireNonNull(open.remove(~event)).toArray();
                Arrays.sort(others);
                overlapping[~event] = others;
                isEarlier[~event] = new boolean[others.length];
            } else if (h.required(event)) {
                budget.reserve(10L * open.size());
                IntList others = new IntList();
                open.forEach((other, list) -> {
                    list.add(event);
                    others.add(other);
                });
                open.put(event, others);
            }
        }
    }

    /** For each operation, its given predecessors and those that follow from them. */
    public static int[][] of(ModelHistory history, QueueModel.State initial, int[][] given, SearchBudget budget) {
        QueuePrecedence order = new QueuePrecedence(history, budget);
        order.assignRoles(initial);
        int[][] predecessors = given.clone();
        for (boolean grows = true; grows; ) {
            grows = false;
            for (int op = 0; op < given.length; op++) {
                for (int i = 0; i < order.overlapping[op].length; i++) {
                    budget.step();
                    int other = order.overlapping[op][i];
                    if (!order.isEarlier[op][i]
                            && !order.precedes(op, other)
                            && (Arrays.stream(given[op]).anyMatch(before -> before == other)
                                    || order.mustPrecede(other, op))) {
                        order.isEarlier[op][i] = true;
                        predecessors[op] = Arrays.copyOf(predecessors[op], predecessors[op].length + 1);
                        predecessors[op][predecessors[op].length - 1] = other;
                        grows = true;
                    }
                }
            }
        }
        return predecessors;
    }

    /** A value that enters more than once tells nothing. */
    private void assignRoles(QueueModel.State initial) {
        Map<@Nullable Object, Integer> enqueues = new HashMap<>();
        Set<@Nullable Object> ambiguous = new HashSet<>(initial.elements());
        List<Integer> dequeues = new ArrayList<>();
        boolean knowsWhatLeaves = true;
        for (int op = 0; op < h.size(); op++) {
            Operation operation = h.operations.get(op);
            if (operation.f().equals("dequeue") && h.required(op)) {
                dequeues.add(op);
            } else if (!operation.f().equals("enqueue")) {
                knowsWhatLeaves = false;
            } else if (!Responses.isDeclined(operation)
                    && (enqueues.put(operation.argument(), op) != null
                            || !h.required(op)
                            || operation.argument() == null)) {
                ambiguous.add(operation.argument());
            }
        }
        enqueues.keySet().removeAll(ambiguous);
        for (int op : enqueues.values()) {
            roles[op] = knowsWhatLeaves ? Role.STAYS : Role.OTHER;
        }
        for (int op : dequeues) {
            Object value = h.operations.get(op).result();
            Integer enqueue = enqueues.get(value);
            if (enqueue != null) {
                roles[enqueue] = Role.ENTERS;
                roles[op] = Role.LEAVES;
                partner[enqueue] = op;
                partner[op] = enqueue;
            } else if (value == null && !ambiguous.contains(null)) {
                roles[op] = Role.FINDS_EMPTY;
            }
        }
    }

    private boolean mustPrecede(int first, int second) {
        Role other = roles[second];
        boolean byQueue = switch (roles[first]) {
            case ENTERS ->
                partner[first] == second
                        || other == Role.STAYS
                        || (other == Role.ENTERS && precedes(partner[first], partner[second]));
            case LEAVES ->
                (other == Role.LEAVES && precedes(partner[first], partner[second]))
                        || (other == Role.FINDS_EMPTY && precedes(partner[first], second));
            case FINDS_EMPTY -> other == Role.STAYS || (other == Role.ENTERS && precedes(first, partner[second]));
            case STAYS, OTHER -> false;
        };
        return byQueue
                || isAnyBetween(overlapping[first], first, second)
                || isAnyBetween(overlapping[second], first, second);
    }

    private boolean isAnyBetween(int[] candidates, int first, int second) {
        for (int op : candidates) {
            if (precedes(first, op) && precedes(op, second)) {
                return true;
            }
        }
        return false;
    }

    private boolean precedes(int first, int second) {
        int at = Arrays.binarySearch(overlapping[second], first);
        return at >= 0 ? isEarlier[second][at] : h.completed[first] < h.begun[second];
    }
}
