package dev.minos.checker.internal.order;

import static dev.minos.checker.KeyHistory.NEVER;

import dev.minos.history.History;
import java.util.Arrays;

/** Numbers the events of a key: invocations come sorted, completions are sorted here, and both are merged. Linear. */
public final class EventRanks {
    /** Bits of an event's number that are sorted by at once. */
    private static final int DIGIT = 11;

    private EventRanks() {}

    /** Fills in when each of the operations {@code source} was invoked and completed; returns {@code KeyHistory.events}. */
    public static int[] of(History history, int[] source, int[] invoked, int[] completed) {
        long[] ends = ends(history, source);
        int[] events = new int[source.length + ends.length];
        int begun = 0;
        int ended = 0;
        for (int at = 0; at < events.length; at++) {
            boolean begin = begun < source.length
                    && (ended == ends.length || history.invoked(source[begun]) <= (int) (ends[ended] >>> 32));
            if (begin) {
                invoked[begun] = at;
                completed[begun] = NEVER;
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
    private static long[] ends(History history, int[] source) {
        long[] ends = new long[source.length];
        int count = 0;
        int last = 0;
        for (int k = 0; k < source.length; k++) {
            int completed = history.completed(source[k]);
            if (completed != History.NEVER) {
                ends[count++] = (long) completed << 32 | k;
                last = Math.max(last, completed);
            }
        }
        return sorted(Arrays.copyOf(ends, count), last);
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
