package dev.minos.history.internal.column;

import java.util.Arrays;

/** A column of longs. */
public final class LongColumn extends GrowingColumn {
    private static final long[] NONE = new long[0];

    private final long absent;
    private long[] data = NONE;

    LongColumn(long absent) {
        this.absent = absent;
    }

    public long get(int i) {
        long[] d = data;
        return i < d.length ? d[i] : absent;
    }

    public void set(int i, long value) {
        long[] d = data;
        if (i < d.length) {
            d[i] = value;
        } else if (value != absent) {
            grow(i, value);
        }
    }

    private void grow(int i, long value) {
        int filled = data.length;
        data = Arrays.copyOf(data, capacityFor(i));
        if (absent != 0) {
            Arrays.fill(data, filled, data.length, absent);
        }
        data[i] = value;
    }

    @Override
    void select(GrowingColumn from, int[] rows) {
        LongColumn source = (LongColumn) from;
        data = source.data.length == 0 ? NONE : new long[rows.length];
        for (int i = 0; i < data.length; i++) {
            data[i] = source.get(rows[i]);
        }
    }
}
