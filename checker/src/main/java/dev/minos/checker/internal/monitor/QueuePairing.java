package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.monitor.QueueLanes.Move;
import dev.minos.checker.internal.monitor.QueueLanes.Rest;
import dev.minos.checker.internal.monitor.QueueTies.Debt;
import dev.minos.checker.internal.search.IndeterminateCounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches for the order in which a queue with repeated elements is served. Each step places an enqueue together with the
 * dequeue of its element, under the conditions of {@link QueueOrder}. So a configuration does not hold the contents of the
 * queue, and a wrong order of two enqueues fails at once. Exact; may run out of budget.
 *
 * <p>A move is ready if it begins before the first deadline on its side, and an enqueue also before that of the dequeues.
 * These rules lose no order:
 *
 * <ol>
 *   <li>An empty dequeue is placed as soon as it fits, as in {@link QueueOrder}.
 *   <li>The next pair holds the enqueue that is due first, the dequeue that is due first, or a dequeue of a drain. No
 *       first deadline changes before such a pair, so it is ready already and no empty dequeue fits before it.
 *   <li>Of ready moves with one value, the one that is due first is used; the two can be swapped. But a dequeue is not
 *       replaced if a drain continues after it, or by one that begins later and may delay an empty dequeue.
 *   <li>Indeterminate operations of one kind are used in the order of invocation, and never with each other.
 *   <li>A configuration is dropped if another has placed the same required moves with a subset of its indeterminate ones.
 * </ol>
 *
 * <p>With the order of the clients ({@link QueueTies}), rules 1 to 3 do not hold, and every ready pair is tried. Rule 4 may then lose an order.
 */
final class QueuePairing {
    private static final int NEVER = QueueItem.NEVER;
    /** The search goes back at most so many dequeues before it spends an indeterminate operation. */
    private static final int PATIENCE = 16;

    private static final int BYTES_PER_CONFIGURATION = 320;

    /** What an order costs with ties, in steps of the other searches. */
    private static final int STEPS_WITH_TIES = 2;

    record Unplaced(Rest enqueues, Rest dequeues) {}

    /**
     * An order so far, which ends with {@code enqueue} and {@code dequeue}.
     *
     * @param used counts, for each value, its indeterminate enqueues and its removals by indeterminate dequeues
     * @param removed how many indeterminate dequeues are used
     * @param left the latest invocation of a placed dequeue
     * @param score the placed dequeues, less a price for each indeterminate operation
     * @param debts what the dequeues so far demand of the order of the remaining enqueues
     */
    record Order(
            @Nullable Order before,
            @Nullable Move enqueue,
            @Nullable Move dequeue,
            Unplaced unplaced,
            int used,
            int removed,
            int left,
            int score,
            List<Debt> debts) {}

    private static final class Value {
        final int number;
        final List<Move> optional = new ArrayList<>();
        /** How many more enqueues than dequeues it has. */
        int surplus;

        Value(int number) {
            this.number = number;
        }
    }

    private final SearchBudget budget;
    private final List<Move> removals;
    private final Map<@Nullable Object, Value> values = new HashMap<>();
    private final IndeterminateCounts counts;
    private final Map<Unplaced, List<Order>> seen = new HashMap<>();
    private final @Nullable QueueTies ties;
    private final PriorityQueue<Order> open = new PriorityQueue<>(this::compare);

    /** The debts that have blocked a move. Until one has, the orders that are better only for lacking it are postponed. */
    private final Set<Debt> obstacles = new HashSet<>();

    private final Map<Debt, List<Order>> postponed = new HashMap<>();
    private final int price;
    private final @Nullable Move neverEmpty;
    private Order best;

    /** Both lists are in the order of invocation. */
    QueuePairing(List<Move> enqueues, List<Move> dequeues, @Nullable QueueTies ties, SearchBudget budget) {
        this.ties = ties;
        this.budget = budget;
        this.counts = new IndeterminateCounts(budget);
        this.removals = dequeues.stream().filter(move -> move.by() == NEVER).toList();
        int indeterminate = removals.size();
        for (Move enqueue : enqueues) {
            value(enqueue).surplus++;
            if (enqueue.by() == NEVER) {
                value(enqueue).optional.add(enqueue);
                indeterminate++;
            }
        }
        dequeues.forEach(dequeue -> value(dequeue).surplus--);
        this.price = Math.max(1, Math.min(PATIENCE, dequeues.size() / (2 * indeterminate + 1)));
        this.neverEmpty = neverEmpty(enqueues, dequeues);
        Unplaced all = new Unplaced(required(enqueues), required(dequeues));
        this.best = new Order(null, null, null, all, 0, 0, Integer.MIN_VALUE, 0, List.of());
    }

    /** The best order first. With ties, that is the one with the fewest debts, and then with the most urgent moves. */
    private int compare(Order one, Order other) {
        if (one.score != other.score || ties == null) {
            return other.score - one.score;
        }
        return one.debts.size() != other.debts.size()
                ? one.debts.size() - other.debts.size()
                : Long.compare(deadlines(one), deadlines(other));
    }

    private static long deadlines(Order order) {
        return (order.enqueue == null ? 0L : order.enqueue.by()) + (order.dequeue == null ? 0L : order.dequeue.by());
    }

    /**
     * An empty dequeue before which more elements entered than can have left, or null. The search stops there, since with few
     * values it would try very many ways to get past it.
     */
    private static @Nullable Move neverEmpty(List<Move> enqueues, List<Move> dequeues) {
        int[] entered = enqueues.stream().mapToInt(Move::by).sorted().toArray();
        List<Move> taking = dequeues.stream()
                .filter(move -> move.value() != null || move.by() == NEVER)
                .toList();
        int count = 0;
        for (Move dequeue : dequeues) {
            while (count < entered.length && entered[count] < dequeue.from()) {
                count++;
            }
            boolean isEmpty = dequeue.value() == null && dequeue.by() != NEVER;
            if (isEmpty
                    && count > 0
                    && (count > taking.size() || taking.get(count - 1).from() > dequeue.by())) {
                return dequeue;
            }
        }
        return null;
    }

    private Rest required(List<Move> moves) {
        return new QueueLanes(moves.stream().filter(move -> move.by() != NEVER).toList(), ties).all();
    }

    private Value value(Move move) {
        return values.computeIfAbsent(move.value(), value -> new Value(values.size()));
    }

    /** An order that has placed every required dequeue; if there is none, one that cannot be continued. */
    Order search() {
        open.add(best);
        for (Order order = open.poll(); order != null; order = open.poll()) {
            budget.step();
            List<Move> dequeues = order.unplaced.dequeues.heads();
            if (dequeues.isEmpty() || dequeues.get(0).equals(neverEmpty)) {
                return order;
            }
            best = order.score > best.score ? order : best;
            if (isCovered(order)) {
                continue;
            }
            if (ties == null) {
                expand(order, order.unplaced.enqueues.heads(), dequeues);
            } else {
                expandAll(order, order.unplaced.enqueues.heads(), dequeues);
            }
        }
        return best;
    }

    /** Rule 5. Remembers the order if it is not covered. */
    private boolean isCovered(Order order) {
        List<Order> others = seen.computeIfAbsent(order.unplaced, unplaced -> new ArrayList<>(1));
        for (Order other : others) {
            if (covers(other, order)) {
                for (Debt debt : other.debts) {
                    if (!order.debts.contains(debt)) {
                        postponed
                                .computeIfAbsent(debt, unused -> new ArrayList<>())
                                .add(order);
                    }
                }
                return true;
            }
        }
        others.removeIf(other -> covers(order, other));
        others.add(order);
        return false;
    }

    private boolean covers(Order one, Order other) {
        return counts.noMore(one.used, other.used)
                && (one.debts.isEmpty()
                        || one.debts.stream()
                                .allMatch(debt -> !obstacles.contains(debt) || other.debts.contains(debt)));
    }

    private void expandAll(Order order, List<Move> enqueues, List<Move> dequeues) {
        int leaveBy = dequeues.get(0).by();
        int enterBy = enqueues.isEmpty() ? NEVER : enqueues.get(0).by();
        int beginBy = Math.min(enterBy, leaveBy);
        dequeues.removeIf(dequeue -> dequeue.from() > leaveBy || !isReady(order, dequeue));
        enqueues.removeIf(enqueue -> enqueue.from() > beginBy || !isReady(order, enqueue));
        for (Move dequeue : dequeues) {
            if (dequeue.value() == null && Math.max(order.left, dequeue.from()) <= enterBy) {
                place(order, null, dequeue);
            }
            for (Move enqueue : enqueues) {
                if (Objects.equals(enqueue.value(), dequeue.value())) {
                    place(order, enqueue, dequeue);
                }
            }
            placeOptional(order, dequeue, beginBy);
        }
        for (Move enqueue : enqueues) {
            if (canRemove(order, enqueue, leaveBy) && isReady(order, removals.get(order.removed))) {
                place(order, enqueue, removals.get(order.removed));
            }
        }
    }

    private boolean isReady(Order order, Move move) {
        return ties == null || ties.isReady(move, order.unplaced);
    }

    private void expand(Order order, List<Move> enqueues, List<Move> dequeues) {
        int leaveBy = dequeues.get(0).by();
        int enterBy = enqueues.isEmpty() ? NEVER : enqueues.get(0).by();
        dequeues.removeIf(dequeue -> dequeue.from() > leaveBy);
        for (Move dequeue : dequeues) {
            if (dequeue.value() == null && Math.max(order.left, dequeue.from()) <= enterBy) {
                place(order, null, dequeue);
                return;
            }
        }
        int beginBy = Math.min(enterBy, leaveBy);
        enqueues.removeIf(enqueue -> enqueue.from() > beginBy);
        Move due = enqueues.isEmpty() || enqueues.get(0).by() != enterBy ? null : enqueues.get(0);
        int earliest = NEVER;
        for (Move dequeue : dequeues) {
            boolean isUrgent = dequeue.by() == leaveBy || dequeue.isOfDrain();
            boolean fitsDue = due != null && Objects.equals(due.value(), dequeue.value());
            int begins = Math.max(enterBy, dequeue.from());
            if (isUrgent || (fitsDue && begins < earliest)) {
                place(order, dequeue, enqueues);
            }
            if (isUrgent) {
                placeOptional(order, dequeue, beginBy);
            }
            earliest = fitsDue ? Math.min(earliest, begins) : earliest;
        }
        if (due != null && canRemove(order, due, leaveBy)) {
            place(order, due, removals.get(order.removed));
        }
    }

    private void place(Order order, Move dequeue, List<Move> ready) {
        for (Move enqueue : ready) {
            if (Objects.equals(enqueue.value(), dequeue.value())) {
                place(order, enqueue, dequeue);
                return;
            }
        }
    }

    private void placeOptional(Order order, Move dequeue, int beginBy) {
        Value value = value(dequeue);
        int next = value.optional.isEmpty() ? 0 : counts.used(order.used, 2 * value.number);
        if (next < value.optional.size()
                && value.optional.get(next).from() <= beginBy
                && isReady(order, value.optional.get(next))) {
            place(order, value.optional.get(next), dequeue);
        }
    }

    /** Whether an indeterminate dequeue has begun, and the dequeues of this value can do without the element. */
    private boolean canRemove(Order order, Move enqueue, int leaveBy) {
        Value value = value(enqueue);
        return order.removed < removals.size()
                && removals.get(order.removed).from() <= leaveBy
                && counts.used(order.used, 2 * value.number + 1) < value.surplus;
    }

    private void place(Order order, @Nullable Move enqueue, Move dequeue) {
        Debt obstacle = ties == null ? null : ties.blocking(enqueue == null ? dequeue : enqueue, order.debts);
        if (obstacle != null) {
            obstacles.add(obstacle);
            open.addAll(Objects.requireNonNullElse(postponed.remove(obstacle), List.of()));
            return;
        }
        Unplaced rest =
                new Unplaced(order.unplaced.enqueues.without(enqueue), order.unplaced.dequeues.without(dequeue));
        List<Debt> debts = ties == null ? order.debts : ties.after(dequeue, rest, order.debts);
        budget.spend(ties == null ? 0 : STEPS_WITH_TIES);
        budget.reserve(BYTES_PER_CONFIGURATION + 4L * (rest.enqueues.width() + rest.dequeues.width() + debts.size()));
        int removed = dequeue.by() == NEVER ? 1 : 0;
        boolean spends = enqueue != null && (enqueue.by() == NEVER || removed > 0);
        open.add(new Order(
                order,
                enqueue,
                dequeue,
                rest,
                enqueue != null && spends ? counts.plus(order.used, 2 * value(enqueue).number + removed) : order.used,
                order.removed + removed,
                Math.max(order.left, dequeue.from()),
                order.score + (spends ? -price : 1),
                debts));
    }
}
