package dev.minos.history.internal.rows;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The exact times of numbered events. They are longs with a common number of decimals as long as all fit, and objects after
 * that. One thread.
 */
public final class ExactTimes {
    private static final long NONE = Long.MIN_VALUE;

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

    /** A stable merge sort. It moves only where two halves overlap, so it takes linear time for a file that is nearly in order. */
    public static void sort(int[] events, IntBinaryOperator order) {
        int[] left = new int[16];
        for (int width = 1; width < events.length; width *= 2) {
            for (int middle = width; middle < events.length; middle += 2 * width) {
                int from = middle;
                while (from > middle - width && order.applyAsInt(events[from - 1], events[middle]) > 0) {
                    from--;
                }
                left = middle - from <= left.length ? left : new int[width];
                merge(events, from, middle, Math.min(middle + width, events.length), left, order);
            }
        }
    }

    private static void merge(int[] events, int from, int middle, int to, int[] left, IntBinaryOperator order) {
        for (int at = from; at < middle; at++) {
            left[at - from] = events[at];
        }
        for (int taken = 0, right = middle, at = from; taken < middle - from; at++) {
            boolean isRightFirst = right < to && order.applyAsInt(left[taken], events[right]) > 0;
            events[at] = isRightFirst ? events[right++] : left[taken++];
        }
    }
}
