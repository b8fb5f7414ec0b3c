package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.budget.SearchBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the items of a queue topologically. An item is ready when no other one must enter or leave before it. Of the
 * ready items an empty dequeue goes first if it fits, otherwise the element that can leave earliest.
 *
 * <p>With every operation as early as possible, an order is valid exactly if (1) no item's enqueue or dequeue window
 * ends before that of an earlier item starts, (2) each empty dequeue, at the latest dequeue start so far, happens by
 * the end of its own and every later enqueue window, and (3) drains keep their order. Moving the chosen item to the
 * front of a valid order keeps 1 and 3, since it is ready. An empty dequeue that fits happens before all remaining
 * windows end. An element replaces one whose dequeue starts no earlier, so it delays no empty dequeue.
 */
final class QueueOrder {
    private final List<QueueItem> items;
    private final boolean[] placed;
    /** For each item: how many conditions it still waits for. */
    private final int[] waits;

    private final PriorityQueue<QueueItem> elements =
            new PriorityQueue<>(Comparator.comparingInt(item -> item.leaveFrom));
    private final Deque<QueueItem> empties = new ArrayDeque<>();
    private final Side entering;
    private final Side leaving;

    /** One of the two interval orders. */
    private final class Side {
        private final int[] from;
        private final int[] by;
        private final int[] byStart;
        private final int[] byDeadline;
        private int started;
        private int due;

        Side(int[] from, int[] by) {
            this.from = from;
            this.by = by;
            this.byStart = Subject.sortedBy(from.length, i -> from[i]);
            this.byDeadline = Subject.sortedBy(by.length, i -> by[i]);
        }

        /** Releases the items that no unplaced one precedes, and returns the earliest deadline. */
        int advance() {
            while (placed[byDeadline[due]]) {
                due++;
            }
            int deadline = by[byDeadline[due]];
            while (started < from.length && from[byStart[started]] <= deadline) {
                release(items.get(byStart[started++]));
            }
            return deadline;
        }

        QueueItem mostUrgent() {
            return items.get(byDeadline[due]);
        }
    }

    QueueOrder(List<QueueItem> items) {
        this.items = items;
        this.placed = new boolean[items.size()];
        this.waits = new int[items.size()];
        Arrays.fill(waits, 2);
        for (int i = 0; i < items.size(); i++) {
            items.get(i).number = i;
        }
        for (QueueItem item : items) {
            if (item.next != null) {
                waits[item.next.number]++;
            }
        }
        this.entering = new Side(column(item -> item.enterFrom), column(item -> item.enterBy));
        this.leaving = new Side(column(item -> item.leaveFrom), column(item -> item.leaveBy));
    }

    private int[] column(ToIntFunction<QueueItem> field) {
        return items.stream().mapToInt(field).toArray();
    }

    private void release(QueueItem item) {
        if (--waits[item.number] == 0) {
            (item.isEmpty ? empties : elements).add(item);
        }
    }

    /** Null if there is no order. */
    @Nullable
    List<QueueItem> sort(SearchBudget budget) {
        List<QueueItem> order = new ArrayList<>(items.size());
        int left = Integer.MIN_VALUE;
        while (order.size() < items.size()) {
            budget.step();
            int nextEntry = entering.advance();
            leaving.advance();
            QueueItem item = !empties.isEmpty() && left <= nextEntry ? empties.poll() : elements.poll();
            if (item == null) {
                return null;
            }
            order.add(item);
            placed[item.number] = true;
            left = Math.max(left, item.leaveFrom);
            if (item.next != null) {
                release(item.next);
            }
        }
        return order;
    }

    /** After {@link #sort} failed: the unplaced items that had to enter and to leave first. */
    List<QueueItem> stuck() {
        return List.of(entering.mostUrgent(), leaving.mostUrgent());
    }
}
