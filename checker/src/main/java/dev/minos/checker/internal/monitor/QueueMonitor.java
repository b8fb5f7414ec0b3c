package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.model.Drains;
import dev.minos.checker.internal.model.Responses;
import dev.minos.checker.internal.monitor.QueueLanes.Move;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.order.IntList;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the histories of a FIFO queue, with empty dequeues, drains and indeterminate operations. Repeated elements are
 * first left out; if the others have an order, {@link RepeatedElements} decides, as it does if clients have an order among equal times.
 *
 * <p>An element that is never returned stays, or an optional dequeue takes it. If such a u is ahead of v but its
 * enqueue completes later, u can move directly behind v: optional dequeues have no deadline, and the queue is non-empty
 * at no new point. So these elements go in order of completion, and the k-th gets the k-th optional dequeue.
 */
public final class QueueMonitor implements Monitor {
    private static final int NONE = QueueItem.NONE;

    private final Subject subject;
    private final ModelHistory h;
    private final Map<@Nullable Object, QueueItem> byValue = new HashMap<>();
    private final List<QueueItem> elements = new ArrayList<>();
    private final List<QueueItem> items = new ArrayList<>();
    private final IntList indeterminate = new IntList();
    /** For an enqueue or a dequeue: the element that it moved. */
    private final @Nullable QueueItem[] moved;

    private boolean isRelaxed;
    private @Nullable RepeatedElements repeated;
    private @Nullable Violation violation;
    private int[] blame = {};

    public QueueMonitor(Subject subject) {
        this.subject = subject;
        this.h = subject.history();
        this.moved = new QueueItem[h.size()];
    }

    @Override
    public Finding decide() {
        collectElements();
        for (int op = 0; op < h.size(); op++) {
            subject.budget().step();
            consume(op);
        }
        assignMissing();
        if (violation != null) {
            return Finding.no(Phrases.NO_ORDER, blame);
        }
        QueueOrder sorter = new QueueOrder(items);
        List<QueueItem> order = sorter.sort(subject.budget());
        if (order == null) {
            blame = sorter.stuck().stream()
                    .flatMapToInt(item -> IntStream.of(item.enqueue, item.dequeue))
                    .filter(op -> op >= 0)
                    .toArray();
            return Finding.no(Phrases.NO_ORDER, blame);
        }
        return isRelaxed || h.predecessors != null ? decideRepeated() : Finding.yes(schedule(order, times(order)));
    }

    private Finding decideRepeated() {
        if (byValue.containsKey(null)) {
            return Finding.unknown("a null element cannot be told from an empty queue");
        }
        List<Move> dequeues = new ArrayList<>();
        for (int op = 0; op < h.size(); op++) {
            Collection<?> drained = drained(op);
            if (drained instanceof Set && drained.size() > 1) {
                return Finding.unknown("a drain returned repeated elements in no order");
            } else if (drained != null) {
                for (Object value : drained) {
                    dequeues.add(move(op, value, true));
                }
                dequeues.add(move(op, null, true));
            } else if (subject.operation(op).f().equals("dequeue")) {
                dequeues.add(move(op, h.required(op) ? subject.operation(op).result() : null, false));
            }
        }
        List<Move> enqueues = elements.stream()
                .map(element -> element.enqueue == NONE
                        ? new Move(NONE, element.value, element.enterFrom, element.enterFrom, false)
                        : move(element.enqueue, element.value, false))
                .toList();
        QueueTies ties = h.predecessors == null ? null : new QueueTies(h, h.predecessors);
        repeated = new RepeatedElements(subject, enqueues, dequeues, ties);
        List<QueueItem> order = repeated.order();
        return order == null
                ? Finding.no(Phrases.NO_ORDER)
                : Finding.yes(schedule(order, ties == null ? times(order) : ties.times(order)));
    }

    private Move move(int op, @Nullable Object value, boolean isOfDrain) {
        return new Move(op, value, h.begun[op], h.completed[op], isOfDrain);
    }

    private void collectElements() {
        Collection<?> initial = (Collection<?>) subject.initial();
        int time = -initial.size();
        for (Object value : initial) {
            addElement(new QueueItem(false, value, time, time));
            time++;
        }
        for (int op = 0; op < h.size(); op++) {
            Operation operation = subject.operation(op);
            if (operation.f().equals("enqueue") && !Responses.isDeclined(operation)) {
                QueueItem element = new QueueItem(false, operation.argument(), h.begun[op], h.completed[op]);
                element.enqueue = op;
                moved[op] = element;
                addElement(element);
            }
        }
    }

    private void addElement(QueueItem element) {
        elements.add(element);
        QueueItem same = byValue.putIfAbsent(element.value, element);
        if (same != null) {
            same.isRepeated = true;
        }
    }

    private void consume(int op) {
        Operation operation = subject.operation(op);
        Collection<?> drained = drained(op);
        if (drained != null) {
            drain(op, drained);
        } else if (!operation.f().equals("dequeue")) {
            return;
        } else if (!h.required(op)) {
            indeterminate.add(op);
        } else if (operation.result() != null) {
            moved[op] = take(op, operation.result());
        } else if (byValue.containsKey(null)) {
            // It took a null element or found the queue empty.
            take(op, null);
        } else {
            empty(op);
        }
    }

    /** The result of a drain, for its first step; null for any other operation. */
    private @Nullable Collection<?> drained(int op) {
        Operation operation = subject.operation(op);
        if (operation.argument() instanceof Drains.Step step) {
            return step.number() == 0 ? step.result() : null;
        }
        return operation.f().equals(Drains.DRAIN) ? Drains.elements(operation) : null;
    }

    private void drain(int op, Collection<?> result) {
        QueueItem end = empty(op);
        QueueItem previous = null;
        for (Object value : result) {
            QueueItem element = take(op, value);
            if (element != null) {
                element.next = end;
                if (previous != null && result instanceof List) {
                    previous.next = element;
                }
                previous = element;
            }
        }
    }

    private QueueItem empty(int op) {
        QueueItem item = new QueueItem(true, null, h.begun[op], h.completed[op]);
        item.leaves(op, h.begun[op], h.completed[op]);
        items.add(item);
        return item;
    }

    /** The element that {@code op} returned; null if it cannot be told, or if there is none to return. */
    private @Nullable QueueItem take(int op, @Nullable Object value) {
        QueueItem element = byValue.get(value);
        if (element == null) {
            refute(op, NONE, value, ", which was never enqueued");
        } else if (element.isRepeated || value == null) {
            element.isRepeated = true;
            element.dequeue = op;
            isRelaxed = true;
        } else if (element.dequeue != NONE) {
            moved[op] = drained(op) == null ? element : null;
            refute(
                    op,
                    element.dequeue,
                    value,
                    (element.dequeue == op ? " twice" : ", and so did " + subject.name(element.dequeue))
                            + ", but it was enqueued once",
                    element.enqueue);
        } else {
            element.leaves(op, h.begun[op], h.completed[op]);
            items.add(element);
            if (element.enterFrom > element.leaveBy) {
                refute(
                        op,
                        element.enqueue,
                        value,
                        ", but completed before " + subject.name(element.enqueue) + " began");
            }
            return element;
        }
        return null;
    }

    private void refute(int op, int evidence, @Nullable Object value, String rest, int... others) {
        if (violation == null) {
            violation = subject.violation(op, evidence, subject.name(op) + " returned " + Subject.quoted(value) + rest);
            blame = IntStream.concat(IntStream.of(op, evidence), Arrays.stream(others))
                    .filter(one -> one >= 0)
                    .toArray();
        }
    }

    /** The k-th missing element, by the completion of its enqueue, gets the k-th indeterminate dequeue. */
    private void assignMissing() {
        int[] dequeues = indeterminate.toArray();
        List<QueueItem> missing = elements.stream()
                .filter(element -> element.enterBy != QueueItem.NEVER && first(element).dequeue == NONE)
                .sorted(Comparator.comparingInt(element -> element.enterBy))
                .toList();
        for (int k = 0; k < missing.size(); k++) {
            QueueItem element = missing.get(k);
            element.isMissing = true;
            items.add(element);
            if (k < dequeues.length) {
                element.leaves(dequeues[k], h.begun[dequeues[k]], QueueItem.NEVER);
            }
        }
    }

    private QueueItem first(QueueItem element) {
        return Objects.requireNonNull(byValue.get(element.value));
    }

    /** Lets each item enter and leave as early as the order allows. */
    private static int[] times(List<QueueItem> order) {
        int[] times = new int[2 * order.size()];
        int entered = Integer.MIN_VALUE;
        int left = Integer.MIN_VALUE;
        for (int k = 0; k < order.size(); k++) {
            QueueItem item = order.get(k);
            left = Math.max(left, item.leaveFrom);
            entered = item.isEmpty ? left : Math.max(entered, item.enterFrom);
            times[2 * k] = entered;
            times[2 * k + 1] = left;
        }
        return times;
    }

    /** Merges the enqueues and the dequeues by the times at which each item enters and leaves. */
    private int[] schedule(List<QueueItem> order, int[] times) {
        IntList ops = new IntList();
        int[] stepsTaken = new int[h.size()];
        for (int event : Subject.sortedBy(times.length, i -> times[i])) {
            QueueItem item = order.get(event / 2);
            int op = event % 2 == 0 ? item.enqueue : item.dequeue;
            if (op != NONE && subject.operation(op).argument() instanceof Drains.Step) {
                ops.add(op + stepsTaken[op]++);
            } else if (op != NONE && (item.isEmpty || drained(op) == null)) {
                // A drain that no other consumer overlaps takes effect at once, when it finds the queue empty.
                ops.add(op);
            }
        }
        return ops.toArray();
    }

    @Override
    public Violation violation(Subject recorded) {
        if (repeated != null) {
            return repeated.violation();
        }
        return violation != null ? violation : QueueSentences.violation(subject, items, blame[blame.length - 1]);
    }

    @Override
    public boolean explainsByProof() {
        return repeated == null;
    }

    /** Says why no indeterminate dequeue can have taken the missing element that {@code found} rests on. */
    @Override
    public String remark(Monitor smallest, Violation found) {
        if (!(smallest instanceof QueueMonitor part) || part.violation != null || part.repeated != null) {
            return ""; // The violation is not one of order.
        }
        Set<Integer> shown =
                found.part().operations().stream().map(Operation::invoked).collect(Collectors.toSet());
        List<QueueItem> missing =
                elements.stream().filter(element -> element.isMissing).toList();
        boolean showsMissing = missing.stream()
                .anyMatch(element -> element.enqueue == NONE
                        || shown.contains(subject.operation(element.enqueue).invoked()));
        long inTime = IntStream.of(indeterminate.toArray())
                .filter(op -> subject.operation(op).invoked() < found.culprit().completed())
                .count();
        return showsMissing && inTime > 0 && inTime < missing.size()
                ? " (each indeterminate dequeue that began in time is needed for another missing element)"
                : "";
    }

    @Override
    public boolean projects() {
        return repeated == null;
    }

    @Override
    public Part project(int[] seeds) {
        return new QueueProjection(subject, byValue, elements, moved, this::drained).of(seeds);
    }
}
