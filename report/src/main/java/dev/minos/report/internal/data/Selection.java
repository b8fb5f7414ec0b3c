package dev.minos.report.internal.data;

import dev.minos.history.History;
import dev.minos.scenario.internal.record.timeline.Served;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Selects the operations of a run that a page includes individually. A short run is included whole. From a longer one,
 * the page gets the operations of violations, the concurrent operations on their keys, the slowest, failed and
 * indeterminate operations, and a uniform sample of the others. As many as possible come with all their neighbours. A
 * selection is immutable once made.
 */
public final class Selection {
    /** The percentage of the room that may go to operations which are included with all their neighbours. */
    private static final int WITH_NEIGHBOURS_PERCENT = 95;
    /** The greatest number of concurrent operations on its key that one violation adds. */
    private static final int AROUND_VIOLATION = 300;

    private final History history;
    private final int room;
    private final BitSet carried = new BitSet();
    private final BitSet drawn = new BitSet();
    private final BitSet whole = new BitSet();

    private Selection(History history, int room) {
        this.history = history;
        this.room = room;
    }

    /**
     * Selects at most about {@code room} operations of the history.
     *
     * @param violations the operation numbers of each violation
     * @param sample a uniform sample of operation numbers, ascending
     */
    public static Selection of(
            History history, Neighbours neighbours, List<List<Integer>> violations, List<Integer> sample, int room) {
        Selection selection = new Selection(history, room);
        if (history.size() <= room) {
            selection.carried.set(0, history.size());
            selection.drawn.set(0, history.size());
            selection.whole.set(0, history.size());
            return selection;
        }
        List<Integer> wanted = new ArrayList<>();
        violations.forEach(wanted::addAll);
        violations.forEach(operations -> wanted.addAll(neighbours.onSameKeyDuring(operations, AROUND_VIOLATION)));
        wanted.addAll(selection.unanswered(room / 24));
        wanted.addAll(spread(sample));
        selection.carry(wanted, neighbours);
        return selection;
    }

    private void carry(List<Integer> wanted, Neighbours neighbours) {
        int most = (int) ((long) room * WITH_NEIGHBOURS_PERCENT / 100);
        int count = 0;
        for (int i : wanted) {
            if (count >= room) {
                return;
            }
            boolean all = count < most;
            if (all) {
                for (int other : neighbours.of(i)) {
                    count += add(other);
                }
                whole.set(i);
            }
            count += add(i);
            drawn.set(i);
        }
    }

    private int add(int i) {
        if (carried.get(i)) {
            return 0;
        }
        carried.set(i);
        return 1;
    }

    /** Returns the operations that were not served, sampled evenly over the run if there are more than {@code most}. */
    private List<Integer> unanswered(int most) {
        List<Integer> all = IntStream.range(0, history.size())
                .filter(i -> !Served.is(history, i))
                .boxed()
                .toList();
        int every = Math.max(1, (all.size() + most - 1) / Math.max(1, most));
        List<Integer> some = new ArrayList<>();
        for (int k = 0; k < all.size(); k += every) {
            some.add(all.get(k));
        }
        return spread(some);
    }

    /** Reorders the numbers so that every prefix of the result is spread over the whole run. */
    private static List<Integer> spread(List<Integer> ascending) {
        int n = ascending.size();
        List<Integer> spread = new ArrayList<>(n);
        int bits = 32 - Integer.numberOfLeadingZeros(Math.max(1, n - 1));
        for (int k = 0; k < 1 << bits; k++) {
            int at = bits == 0 ? 0 : Integer.reverse(k) >>> (32 - bits);
            if (at < n) {
                spread.add(ascending.get(at));
            }
        }
        return spread;
    }

    /** Returns the numbers of the included operations, ascending. */
    public int[] carried() {
        return carried.stream().toArray();
    }

    /** Returns whether a chart shows the operation. The others are included only as neighbours of a shown one. */
    public boolean isDrawn(int i) {
        return drawn.get(i);
    }

    /** Returns whether all neighbours of the operation are included too. */
    public boolean isWhole(int i) {
        return whole.get(i);
    }
}
