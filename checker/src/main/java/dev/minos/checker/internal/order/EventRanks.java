package dev.minos.checker.internal.order;

import static dev.minos.checker.internal.normal.KeyHistory.NEVER;

import dev.minos.history.History;
import java.util.Arrays;

/** Numbers the events of a key: invocations come sorted, completions are sorted here, and both are merged. Linear. */
public final class EventRanks {
    /** Bits of an event's number that are sorted by at once. */
    private static final int DIGIT = 11;

    private static final int MOVES_PER_EVENT = 16;

    private EventRanks() {}

    /** Fills in when each of the operations {@code source} was invoked and completed; returns {@code KeyHistory.events}. */
    public static int[] of(History history, int[] source, int[] invoked, int[] completed) {
        for (int k = 0; k < source.length; k++) {
            invoked[k] = history.invoked(source[k]);
            completed[k] = history.completed(source[k]);
        }
        return rank(invoked, completed);
    }

    /** Replaces positions, of which {@code invoked} are ascending, by ranks; returns {@code KeyHistory.events}. */
    public static int[] rank(int[] invoked, int[] completed) {
        long[] ends = ends(completed);
        int[] events = new int[invoked.length + ends.length];
        int begun = 0;
        int ended = 0;
        for (int at = 0; at < events.length; at++) {
            boolean begin =
                    begun < invoked.length && (ended == ends.length || invoked[begun] <= (int) (ends[ended] >>> 32));
            if (begin) {
                invoked[begun] = at;
                events[at] = begun++;
            } else {
                int op = (int) ends[ended++];
                completed[op] = at;
                events[at] = ~op;
            }
        }
        return events;
    }

    /** Completion and operation, packed, ascending. */
    private static long[] ends(int[] completed) {
        long[] ends = new long[completed.length];
        int count = 0;
        int last = 0;
        for (int k = 0; k < completed.length; k++) {
            if (completed[k] != NEVER) {
                ends[count++] = (long) completed[k] << 32 | k;
                last = Math.max(last, completed[k]);
            }
        }
        ends = count == ends.length ? ends : Arrays.copyOf(ends, count);
        return sortIfNearlySorted(ends) ? ends : sorted(ends, last);
    }

    /** An operation is overtaken only by concurrent ones. Gives up, with the same elements, if those are many. */
    private static boolean sortIfNearlySorted(long[] packed) {
        long movesLeft = (long) MOVES_PER_EVENT * packed.length;
        for (int i = 1; i < packed.length; i++) {
            long end = packed[i];
            int at = i;
            for (; at > 0 && packed[at - 1] > end; at--) {
                packed[at] = packed[at - 1];
            }
            packed[at] = end;
            movesLeft -= i - at;
            if (movesLeft < 0) {
                return false;
            }
        }
        return true;
    }

    /** By their upper halves, which are {@code 0 .. last}: digit by digit, the lowest one first. */
    static long[] sorted(long[] packed, int last) {
        if (packed.length < 1 << DIGIT) {
            Arrays.sort(packed);
            return packed;
        }
        long[] from = packed;
        long[] to = new long[packed.length];
        for (int shift = 32; shift < Long.SIZE && last >>> shift - 32 != 0; shift += DIGIT) {
            int[] next = new int[(1 << DIGIT) + 1];
            for (long end : from) {
                next[digit(end, shift) + 1]++;
            }
            for (int digit = 1; digit < next.length; digit++) {
                next[digit] += next[digit - 1];
            }
            for (long end : from) {
                to[next[digit(end, shift)]++] = end;
            }
            long[] free = from;
            from = to;
            to = free;
        }
        return from;
    }

    private static int digit(long packed, int shift) {
        return (int) (packed >>> shift) & (1 << DIGIT) - 1;
    }
}
