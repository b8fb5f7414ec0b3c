package dev.minos.history.internal.column;

/** A map from longs to ints other than {@link Integer#MIN_VALUE}, by open addressing. One thread. */
public final class LongIntMap {
    /** The value of a key that was never put. */
    public static final int ABSENT = -1;

    private long[] keys = new long[64];
    /** The values with their top bit inverted, so that 0 marks a free slot. */
    private int[] values = new int[keys.length];

    private int shift = Long.numberOfLeadingZeros(keys.length - 1);
    private int size;

    public int get(long key) {
        int value = values[slot(key)];
        return value == 0 ? ABSENT : value ^ Integer.MIN_VALUE;
    }

    public void put(long key, int value) {
        int slot = slot(key);
        size += values[slot] == 0 ? 1 : 0;
        keys[slot] = key;
        values[slot] = value ^ Integer.MIN_VALUE;
        if (3L * size > keys.length) {
            grow();
        }
    }

    private int slot(long key) {
        int slot = (int) (key * 0x9E3779B97F4A7C15L >>> shift);
        while (keys[slot] != key && values[slot] != 0) {
            slot = slot + 1 & keys.length - 1;
        }
        return slot;
    }

    private void grow() {
        long[] formerKeys = keys;
        int[] formerValues = values;
        keys = new long[2 * formerKeys.length];
        values = new int[keys.length];
        shift--;
        for (int former = 0; former < formerKeys.length; former++) {
            if (formerValues[former] != 0) {
                int slot = slot(formerKeys[former]);
                keys[slot] = formerKeys[former];
                values[slot] = formerValues[former];
            }
        }
    }
}
