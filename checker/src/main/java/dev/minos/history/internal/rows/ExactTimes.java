package dev.minos.history.internal.rows;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The exact times of numbered events. They are longs with a common number of decimals as long as all fit, and objects after
 * that. One thread.
 */
public final class ExactTimes {
    private static final long NONE = Long.MIN_VALUE;

    /** So many events are sorted by insertion before the runs are merged. */
    private static final int RUN = 64;

    private long[] ticks;
    private int size;
    private int scale;

    /** Ten to the power of {@link #scale}. */
    private long ticksPerUnit = 1;

    private @Nullable BigDecimal @Nullable [] decimals;

    public ExactTimes(int expected) {
        ticks = new long[Math.max(1, expected)];
    }

    public void add(long time) {
        if (scale == 0 && decimals == null && time != NONE) {
            append(time);
        } else {
            add(BigDecimal.valueOf(time));
        }
    }

    /** Null is for an event without a time. */
    public void add(@Nullable BigDecimal time) {
        long tick = time == null ? NONE : decimals == null ? ticksOf(time) : 0;
        append(tick);
        if (decimals != null) {
            decimals = decimals.length < size ? Arrays.copyOf(decimals, ticks.length) : decimals;
            decimals[size - 1] = time;
        }
    }

    private void append(long tick) {
        ticks = size < ticks.length ? ticks : Arrays.copyOf(ticks, 2 * size);
        ticks[size++] = tick;
    }

    /** Changes the form of the earlier times if this one needs that. */
    private long ticksOf(BigDecimal time) {
        try {
            if (time.scale() > scale) {
                rescale(time.scale());
            }
            long tick = time.scaleByPowerOfTen(scale).longValueExact();
            return -Math.negateExact(tick); // It must not be NONE.
        } catch (ArithmeticException tooLong) {
            @Nullable BigDecimal[] all = new BigDecimal[ticks.length];
            Arrays.setAll(all, event -> event < size && has(event) ? get(event) : null);
            decimals = all;
            return 0;
        }
    }

    private void rescale(int finer) {
        long perUnit = BigDecimal.ONE.scaleByPowerOfTen(finer).longValueExact();
        long factor = perUnit / ticksPerUnit;
        long[] scaled = size == 0 ? ticks : new long[ticks.length];
        for (int event = 0; event < size; event++) {
            scaled[event] = has(event) ? Math.multiplyExact(ticks[event], factor) : NONE;
        }
        ticks = scaled;
        scale = finer;
        ticksPerUnit = perUnit;
    }

    boolean has(int event) {
        return ticks[event] != NONE;
    }

    public BigDecimal get(int event) {
        return decimals == null ? BigDecimal.valueOf(ticks[event], scale) : Objects.requireNonNull(decimals[event]);
    }

    public int compare(int event, int other) {
        return decimals == null
                ? Long.compare(ticks[event], ticks[other])
                : get(event).compareTo(get(other));
    }

    /** The nanoseconds from the earlier event to this one; -1 if they are too many. */
    long nanos(int event, int earlier, long unitNanos) {
        long nanosPerTick = ticksPerUnit == 1 ? unitNanos : unitNanos / ticksPerUnit;
        long passed = ticks[event] - ticks[earlier];
        boolean fits = passed >= 0 && Math.multiplyHigh(passed, 2 * nanosPerTick) == 0;
        return decimals == null && nanosPerTick * ticksPerUnit == unitNanos && fits
                ? passed * nanosPerTick
                : Timeline.nanos(get(event).subtract(get(earlier)), unitNanos);
    }

    /** The events that have a time, in the order of their times and then of their numbers. */
    public int[] sorted() {
        if (decimals != null) {
            rank();
        }
        int[] events = new int[size];
        int count = 0;
        for (int event = 0; event < size; count += has(event++) ? 1 : 0) {
            events[count] = event;
        }
        events = count < size ? Arrays.copyOf(events, count) : events;
        for (int from = 0; from < count; from += RUN) {
            insert(events, from, Math.min(count, from + RUN));
        }
        int[] left = {};
        for (long width = RUN; width < count; width *= 2) {
            for (long middle = width; middle < count; middle += 2 * width) {
                left = merge(events, (int) (middle - width), (int) middle, (int) Math.min(middle + width, count), left);
            }
        }
        return events;
    }

    /** Puts the ranks of the decimals in place of the ticks, so that sorting compares only longs. */
    private void rank() {
        BigDecimal[] all = IntStream.range(0, size)
                .filter(this::has)
                .mapToObj(this::get)
                .sorted()
                .toArray(BigDecimal[]::new);
        for (int event = 0; event < size; event++) {
            ticks[event] = has(event) ? Arrays.binarySearch(all, get(event)) : NONE;
        }
    }

    private boolean isLater(int event, int other) {
        return ticks[event] > ticks[other];
    }

    private void insert(int[] events, int from, int to) {
        long[] times = ticks;
        for (int next = from + 1; next < to; next++) {
            int event = events[next];
            long time = times[event];
            int at = next;
            for (; at > from && times[events[at - 1]] > time; at--) {
                events[at] = events[at - 1];
            }
            events[at] = event;
        }
    }

    /** Moves only where the halves overlap, so that a file that is nearly in order takes linear time. Returns its buffer. */
    private int[] merge(int[] events, int first, int middle, int to, int[] buffer) {
        int from = middle;
        while (from > first && isLater(events[from - 1], events[middle])) {
            from--;
        }
        int count = middle - from;
        int[] left = count <= buffer.length ? buffer : new int[Math.min(middle - first, 2 * count)];
        System.arraycopy(events, from, left, 0, count);
        for (int taken = 0, right = middle, at = from; taken < count; at++) {
            events[at] = right < to && isLater(left[taken], events[right]) ? events[right++] : left[taken++];
        }
        return left;
    }

    /** The first position from this one whose event has the time of the next; the length if there is none. */
    int nextTie(int[] sorted, int from) {
        int at = from;
        while (at + 1 < sorted.length && isLater(sorted[at + 1], sorted[at])) {
            at++;
        }
        return at + 1 < sorted.length ? at : sorted.length;
    }
}
