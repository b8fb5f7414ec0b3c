package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.model.Drains;
import dev.minos.checker.internal.monitor.QueueLanes.Move;
import dev.minos.checker.internal.monitor.QueuePairing.Order;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The result of {@link QueuePairing} for a queue with repeated elements: the order of its items, or why it has none. */
final class RepeatedElements {
    private final Subject subject;
    private final List<Move> enqueues;
    private final @Nullable QueueTies ties;
    private final Order last;
    private final List<Order> steps = new ArrayList<>();

    RepeatedElements(Subject subject, List<Move> enqueues, List<Move> dequeues, @Nullable QueueTies ties) {
        this.ties = ties;
        this.subject = subject;
        this.enqueues = enqueues;
        this.last = new QueuePairing(enqueues, dequeues, ties, subject.budget()).search();
        for (Order step = last; step.before() != null; step = step.before()) {
            steps.add(step);
        }
        Collections.reverse(steps);
    }

    /** The items in the order in which they are served; null if there is none. */
    @Nullable
    List<QueueItem> order() {
        if (!last.unplaced().dequeues().heads().isEmpty()) {
            return null;
        }
        List<QueueItem> order = new ArrayList<>();
        for (Order step : steps) {
            Move dequeue = Objects.requireNonNull(step.dequeue());
            QueueItem item = step.enqueue() == null
                    ? new QueueItem(true, null, dequeue.from(), dequeue.by())
                    : item(step.enqueue());
            item.leaves(dequeue.op(), dequeue.from(), dequeue.by());
            order.add(item);
        }
        List<Move> rest = ties == null ? unplaced() : ties.rest(last.unplaced(), last.debts());
        rest.forEach(enqueue -> order.add(item(enqueue)));
        return order;
    }

    private static QueueItem item(Move enqueue) {
        QueueItem item = new QueueItem(false, enqueue.value(), enqueue.from(), enqueue.by());
        item.enqueue = enqueue.op();
        return item;
    }

    /** The required enqueues whose elements are left, by deadline. */
    private List<Move> unplaced() {
        Set<Move> placed = steps.stream().map(Order::enqueue).collect(Collectors.toSet());
        return enqueues.stream()
                .filter(enqueue -> enqueue.by() != QueueItem.NEVER && !placed.contains(enqueue))
                .sorted(Comparator.comparingInt(Move::by))
                .toList();
    }

    /**
     * Shows where the best order ends. The operations are violated by themselves, but only the search shows that no
     * other pairing avoids this: that can depend on the number of all enqueues and dequeues of a value.
     */
    Monitor.Violation violation() {
        Move culprit = last.unplaced().dequeues().heads().get(0);
        List<Move> waiting = unplaced();
        if (culprit.value() == null) {
            Move held = waiting.get(0);
            List<Order> heldBefore = steps.stream()
                    .filter(step -> held.by() > culprit.from()
                            && step.enqueue() != null
                            && step.enqueue().by() < held.by()
                            && Objects.requireNonNull(step.dequeue()).from() > culprit.from())
                    .toList();
            String cause = " found the queue empty while it held " + Subject.quoted(held.value());
            return violation(culprit, cause, List.of(held), heldBefore);
        }
        String returned = " returned " + Subject.quoted(culprit.value()) + " while ";
        for (Move source : waiting) {
            if (culprit.value().equals(source.value()) && source.from() < culprit.by()) {
                String cause = returned + Subject.quoted(waiting.get(0).value()) + " was ahead of it";
                return violation(culprit, cause, List.of(waiting.get(0), source), List.of());
            }
        }
        List<Order> copies = steps.stream()
                .filter(step -> culprit.value()
                        .equals(Objects.requireNonNull(step.dequeue()).value()))
                .toList();
        List<Order> lastCopy = copies.subList(Math.max(0, copies.size() - 1), copies.size());
        return violation(culprit, returned + "the queue held no copy of it", List.of(), lastCopy);
    }

    private Monitor.Violation violation(Move culprit, String cause, List<Move> waiting, List<Order> served) {
        List<@Nullable Object> initial = new ArrayList<>();
        List<Operation> operations = new ArrayList<>();
        for (Move enqueue : Stream.concat(served.stream().map(Order::enqueue), waiting.stream())
                .toList()) {
            if (enqueue.op() == QueueItem.NONE) {
                initial.add(enqueue.value());
            } else {
                operations.add(subject.operation(enqueue.op()));
            }
        }
        Stream.concat(served.stream().map(Order::dequeue), Stream.of(culprit))
                .forEach(move -> operations.add(Drains.dequeue(subject.operation(move.op()), move.value())));
        operations.sort(Comparator.comparingInt(Operation::invoked));
        Monitor.Part part = new Monitor.Part(initial, operations);
        if (!new QueueMonitor(subject.of(part, subject.budget())).decide().is(Answer.NO)) {
            return subject.unexplained(culprit.op());
        }
        String sentence =
                "elements repeat, and no pairing of dequeues with enqueues explains the history; in the best one, "
                        + subject.name(culprit.op()) + cause;
        return new Monitor.Violation(part, false, subject.operation(culprit.op()), null, sentence);
    }
}
