package dev.minos.history.internal.table;

import dev.minos.history.internal.column.LongIntMap;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * Divides the records of a table into groups that agree in some fields, so that the first record of a group can stand for all.
 * Groups are numbered in the order of their first records. If there are very many, records that agree may be in different
 * ones. One thread.
 */
public final class RecordGroups {
    private static final int MOST_SHARED = 1 << 14;

    private final int records;
    /** Empty while all records are in one group. */
    private int[] groups = {};

    private int[] firsts = {0};
    private int size;

    /** During a split, the new group for a former group and a code. */
    private LongIntMap numbers = new LongIntMap();

    /** Starts with one group. */
    public RecordGroups(int records) {
        this.records = records;
        size = Math.min(1, records);
    }

    public RecordGroups copy() {
        RecordGroups copy = new RecordGroups(records);
        copy.groups = groups.clone();
        copy.firsts = firsts.clone();
        copy.size = size;
        return copy;
    }

    public int size() {
        return size;
    }

    public int of(int record) {
        return groups.length == 0 ? 0 : groups[record];
    }

    public int first(int group) {
        return firsts[group];
    }

    /** How many records each group has. */
    public int[] counts() {
        int[] counts = new int[size];
        for (int record = 0; record < records; record++) {
            counts[of(record)]++;
        }
        return counts;
    }

    /** Separates the records that have different contents. */
    public void split(Field field) {
        start();
        for (int record = 0; record < records; record++) {
            move(record, field.code(record));
        }
    }

    /** Separates the records for which the function differs. */
    public void split(IntUnaryOperator by) {
        start();
        for (int record = 0; record < records; record++) {
            move(record, by.applyAsInt(record));
        }
    }

    private void start() {
        groups = groups.length == 0 ? new int[records] : groups;
        numbers = new LongIntMap();
        size = 0;
    }

    private void move(int record, int code) {
        long key = (long) groups[record] << 32 | Integer.toUnsignedLong(code);
        int group = numbers.get(key);
        groups[record] = group == LongIntMap.ABSENT ? add(record, key) : group;
    }

    private int add(int record, long key) {
        firsts = size < firsts.length ? firsts : Arrays.copyOf(firsts, Math.min(records, 4 * size));
        firsts[size] = record;
        if (size < MOST_SHARED) {
            numbers.put(key, size);
        }
        return size++;
    }
}
