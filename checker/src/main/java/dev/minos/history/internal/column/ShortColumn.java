package dev.minos.history.internal.column;

import java.util.Arrays;

/** A column of shorts. */
public final class ShortColumn extends GrowingColumn {
    private static final short[] NONE = new short[0];

    private final short absent;
    private short[] data = NONE;

    ShortColumn(short absent) {
        this.absent = absent;
    }

    public short get(int i) {
        short[] d = data;
        return i < d.length ? d[i] : absent;
    }

    public void set(int i, short value) {
        short[] d = data;
        if (i < d.length) {
            d[i] = value;
        } else if (value != absent) {
            grow(i, value);
        }
    }

    private void grow(int i, short value) {
        int filled = data.length;
        data = Arrays.copyOf(data, capacityFor(i));
        if (absent != 0) {
            Arrays.fill(data, filled, data.length, absent);
        }
        data[i] = value;
    }

    @Override
    void select(GrowingColumn from, int[] rows) {
        ShortColumn source = (ShortColumn) from;
        data = source.data.length == 0 ? NONE : new short[rows.length];
        for (int i = 0; i < data.length; i++) {
            data[i] = source.get(rows[i]);
        }
    }
}
