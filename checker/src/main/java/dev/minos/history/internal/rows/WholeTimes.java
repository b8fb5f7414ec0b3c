package dev.minos.history.internal.rows;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The times of a {@link Timeline} if all are whole numbers, as most programs write them. They need no notation and no object
 * each, and are sorted in linear time. {@code RowTimesProperties} compares them with the same times as decimals.
 */
final class WholeTimes {
    /** Bits of a time that are sorted by at once. */
    private static final int DIGIT = 11;

    /** Per event; negative if it has none. */
    private final long[] times;

    private long first = Long.MAX_VALUE;
    private long last;

    private WholeTimes(int rows) {
        times = new long[2 * rows];
    }

    /** Null if some time is anything else, or an end is before its start. */
    static @Nullable WholeTimes of(List<Row> rows) {
        WholeTimes whole = new WholeTimes(rows.size());
        for (int r = 0; r < rows.size(); r++) {
            if (!whole.add(r, rows.get(r))) {
                return null;
            }
        }
        return whole;
    }

    private boolean add(int r, Row row) {
        long start = row.whole(Column.START);
        long end = row.whole(Column.END);
        times[2 * r] = start;
        times[2 * r + 1] = end;
        first = Math.min(first, start);
        last = Math.max(last, Math.max(start, end));
        return start >= 0 && (end >= start || Timeline.end(row) == null);
    }

    boolean has(int event) {
        return times[event] >= 0;
    }

    boolean coincide(int event, int other) {
        return times[event] == times[other];
    }

    /** Since the first start; -1 if that is too large. */
    long nanos(int event, long unitNanos) {
        long time = times[event] - first;
        return time > Long.MAX_VALUE / unitNanos ? -1 : time * unitNanos;
    }

    /** A stable radix sort of all starts followed by all ends. */
    int[] sorted() {
        int[] events = new int[times.length];
        int count = 0;
        for (int kind = 0; kind < 2; kind++) {
            for (int event = kind; event < times.length; event += 2) {
                events[count] = event;
                count += has(event) ? 1 : 0;
            }
        }
        events = Arrays.copyOf(events, count);
        for (int shift = 0; count > 0 && shift < Long.SIZE && (last - first) >>> shift != 0; shift += DIGIT) {
            events = byDigit(events, shift);
        }
        return events;
    }

    private int[] byDigit(int[] events, int shift) {
        int[] next = new int[(1 << DIGIT) + 1];
        for (long time : times) {
            next[digit(time, shift) + 1] += time < 0 ? 0 : 1;
        }
        for (int digit = 1; digit < next.length; digit++) {
            next[digit] += next[digit - 1];
        }
        int[] sorted = new int[events.length];
        for (int event : events) {
            sorted[next[digit(times[event], shift)]++] = event;
        }
        return sorted;
    }

    private int digit(long time, int shift) {
        return (int) ((time - first) >>> shift) & (1 << DIGIT) - 1;
    }
}
