package dev.minos.history.internal.table;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * Divides the records of a table into groups that agree in some fields, so that the first record of a group can stand for all.
 * Groups are numbered in the order of their first records. If there are very many, records that agree may be in different
 * ones. One thread.
 */
public final class Groups {
    private static final int MOST_SLOTS = 1 << 16;

    private final int records;
    /** Empty while all records are in one group. */
    private int[] groups = {};

    private int[] firsts = {0};
    private int size;

    /** Open addressing, during a split: a former group and a code, and the number of their new group from 1. */
    private long[] keys = {};

    private int[] numbers = {};

    /** Starts with one group. */
    public Groups(int records) {
        this.records = records;
        size = Math.min(1, records);
    }

    public Groups copy() {
        Groups copy = new Groups(records);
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
        for (int from = 0; from < records; from += Field.PAGE) {
            split(field, from, Math.min(records, from + Field.PAGE));
        }
    }

    private void split(Field field, int from, int to) {
        for (int record = from; record < to; record++) {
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
        keys = new long[256];
        numbers = new int[keys.length];
        size = 0;
    }

    private void move(int record, int code) {
        long key = (long) groups[record] << 32 | Integer.toUnsignedLong(code);
        int slot = slot(key);
        groups[record] = numbers[slot] == 0 ? add(record, key, slot) : numbers[slot] - 1;
    }

    private int slot(long key) {
        int slot = (int) (key * 0x9E3779B97F4A7C15L >>> 48) & keys.length - 1;
        while (keys[slot] != key && numbers[slot] != 0) {
            slot = slot + 1 & keys.length - 1;
        }
        return slot;
    }

    private int add(int record, long key, int slot) {
        firsts = size < firsts.length ? firsts : Arrays.copyOf(firsts, Math.min(records, 4 * size));
        firsts[size++] = record;
        if (4 * size <= MOST_SLOTS) {
            keys[slot] = key;
            numbers[slot] = size;
            if (4 * size > keys.length) {
                rehash();
            }
        }
        return size - 1;
    }

    private void rehash() {
        long[] formerKeys = keys;
        int[] formerNumbers = numbers;
        keys = new long[4 * formerKeys.length];
        numbers = new int[keys.length];
        for (int former = 0; former < formerKeys.length; former++) {
            if (formerNumbers[former] != 0) {
                int slot = slot(formerKeys[former]);
                keys[slot] = formerKeys[former];
                numbers[slot] = formerNumbers[former];
            }
        }
    }
}
