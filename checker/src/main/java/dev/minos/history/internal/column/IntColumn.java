package dev.minos.history.internal.column;

import java.util.Arrays;

/** A column of ints. */
public final class IntColumn extends GrowingColumn {
    private static final int[] NONE = new int[0];

    private final int absent;
    private int[] data = NONE;

    IntColumn(int absent) {
        this.absent = absent;
    }

    public int get(int i) {
        int[] d = data;
        return i < d.length ? d[i] : absent;
    }

    public void set(int i, int value) {
        int[] d = data;
        if (i < d.length) {
            d[i] = value;
        } else if (value != absent) {
            grow(i, value);
        }
    }

    private void grow(int i, int value) {
        int filled = data.length;
        data = Arrays.copyOf(data, capacityFor(i));
        if (absent != 0) {
            Arrays.fill(data, filled, data.length, absent);
        }
        data[i] = value;
    }

    @Override
    void select(GrowingColumn from, int[] rows) {
        IntColumn source = (IntColumn) from;
        data = source.data.length == 0 ? NONE : new int[rows.length];
        for (int i = 0; i < data.length; i++) {
            data[i] = source.get(rows[i]);
        }
    }
}
