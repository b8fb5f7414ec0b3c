package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.model.Drains;
import dev.minos.checker.internal.model.Responses;
import dev.minos.checker.internal.monitor.QueueLanes.Move;
import dev.minos.checker.internal.monitor.QueueLanes.Rest;
import dev.minos.checker.internal.monitor.QueuePairing.Unplaced;
import dev.minos.checker.internal.order.IntList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What the order of the clients among equal times demands of {@link QueuePairing}. One thread, one key.
 *
 * <p>The search builds the sequence of the enqueues and that of the dequeues. Each must keep the clients' order, and an enqueue
 * comes after the dequeues that precede it. Two such sequences can be merged unless they cross: one client enqueues a and then
 * dequeues, a second one later dequeues and then enqueues b, and b is before a. Real time rules that out unless all of it
 * happens at one time. So placing the second dequeue leaves a debt, that a comes before b, until a is placed.
 */
final class QueueTies {
    /** The enqueue {@code first} must come before {@code second}, or before the next empty dequeue if that is NONE. */
    record Debt(int first, int second) {}

    private static final int NONE = QueueItem.NONE;

    private final ModelHistory h;

    /** For each operation, the nearest enqueues and the nearest dequeues or drains that its client puts before it. */
    private final int[][] enqueuesBefore;

    private final int[][] dequeuesBefore;

    /** For each dequeue, the enqueues that directly follow it. */
    private final Map<Integer, IntList> enqueuesAfter = new HashMap<>();

    QueueTies(ModelHistory history, int[][] predecessors) {
        h = history;
        enqueuesBefore = new int[h.size()][];
        dequeuesBefore = new int[h.size()][];
        for (int op = 0; op < h.size(); op++) {
            enqueuesBefore[op] = nearest(predecessors[op], this::enqueues, enqueuesBefore);
            dequeuesBefore[op] = nearest(predecessors[op], this::dequeues, dequeuesBefore);
            for (int before : enqueues(op) ? dequeuesBefore[op] : new int[0]) {
                enqueuesAfter.computeIfAbsent(before, unused -> new IntList()).add(op);
            }
        }
    }

    private boolean enqueues(int op) {
        return h.operations.get(op).f().equals("enqueue") && !Responses.isDeclined(h.operations.get(op));
    }

    private boolean dequeues(int op) {
        return !h.operations.get(op).f().equals("enqueue");
    }

    /** A drain is named by its first step. */
    private int[] nearest(int[] direct, IntPredicate wanted, int[][] known) {
        return direct.length == 0
                ? direct
                : Arrays.stream(direct)
                        .flatMap(op -> wanted.test(op) ? IntStream.of(op) : Arrays.stream(known[op]))
                        .map(op ->
                                h.operations.get(op).argument() instanceof Drains.Step step ? op - step.number() : op)
                        .distinct()
                        .toArray();
    }

    /** Whether a move can directly follow another one of its side in a lane. */
    boolean follows(Move move, Move last) {
        return move.op() != NONE
                && Arrays.stream((enqueues(move.op()) ? enqueuesBefore : dequeuesBefore)[move.op()])
                        .anyMatch(before -> before == last.op());
    }

    /** Whether the operations that its client puts before a move are placed, as far as they must be. */
    boolean isReady(Move move, Unplaced unplaced) {
        int op = move.op();
        return op == NONE
                || (!unplaced.dequeues().hasAny(dequeuesBefore[op])
                        && !((isEmpty(move) || enqueues(op))
                                && unplaced.enqueues().hasAny(enqueuesBefore[op])));
    }

    private boolean isEmpty(Move move) {
        return dequeues(move.op()) && move.value() == null && h.required(move.op());
    }

    /** A debt that keeps a move from being placed; null if there is none. */
    @Nullable
    Debt blocking(Move move, List<Debt> debts) {
        if (move.op() != NONE) {
            int second = isEmpty(move) ? NONE : move.op();
            for (Debt debt : debts) {
                if (debt.second == second) {
                    return debt;
                }
            }
        }
        return null;
    }

    /** The debts after a dequeue was placed. */
    List<Debt> after(Move dequeue, Unplaced unplaced, List<Debt> debts) {
        Set<Debt> open = new LinkedHashSet<>(debts);
        for (int enqueue : enqueuesBefore[dequeue.op()]) {
            open.add(new Debt(enqueue, NONE));
        }
        open.removeIf(debt -> !unplaced.enqueues().hasAny(debt.first));
        IntList later = enqueuesAfter.get(dequeue.op());
        for (int second : later == null || unplaced.dequeues().hasAny(dequeue.op()) ? new int[0] : later.toArray()) {
            for (Debt debt : List.copyOf(open)) {
                if (debt.second == NONE && h.completed[debt.first] > h.begun[second]) {
                    open.add(new Debt(debt.first, second));
                }
            }
        }
        // Real time puts an enqueue that completed before every remaining dequeue began before whatever follows those.
        int begun =
                unplaced.dequeues().heads().stream().mapToInt(Move::from).min().orElse(QueueItem.NEVER);
        open.removeIf(debt -> debt.second == NONE && h.completed[debt.first] < begun);
        return List.copyOf(open);
    }

    /** The enqueues that are left at the end, in an order that pays the debts. */
    List<Move> rest(Unplaced unplaced, List<Debt> debts) {
        List<Move> order = new ArrayList<>();
        List<Debt> open = new ArrayList<>(debts);
        for (Rest rest = unplaced.enqueues(); !rest.heads().isEmpty(); ) {
            Unplaced now = new Unplaced(rest, unplaced.dequeues());
            List<Move> heads = rest.heads();
            Move next = heads.stream()
                    .filter(move -> isReady(move, now) && blocking(move, open) == null)
                    .findFirst()
                    .orElse(heads.get(0));
            order.add(next);
            open.removeIf(debt -> debt.first == next.op());
            rest = rest.without(next);
        }
        return order;
    }

    /** Times at which the items enter and leave: each enqueue comes as early as the dequeues before it allow. */
    int[] times(List<QueueItem> order) {
        Map<Integer, Integer> positions = new HashMap<>();
        int[] leaveBy = new int[order.size() + 1];
        leaveBy[order.size()] = QueueItem.NEVER;
        for (int k = order.size() - 1; k >= 0; k--) {
            positions.putIfAbsent(order.get(k).dequeue, k);
            leaveBy[k] = Math.min(leaveBy[k + 1], order.get(k).leaveBy);
        }
        int[] times = new int[2 * order.size()];
        int left = 0;
        for (int k = 0; k < order.size(); k++) {
            QueueItem item = order.get(k);
            for (int before : item.enqueue == NONE ? new int[0] : dequeuesBefore[item.enqueue]) {
                left = Math.max(left, positions.getOrDefault(before, -1) + 1);
            }
            while (leaveBy[left] < item.enterFrom) {
                left++;
            }
            times[2 * k] = 2 * left;
            times[2 * k + 1] = 2 * k + 1;
            left = item.isEmpty ? Math.max(left, k + 1) : left;
        }
        return times;
    }
}
