package dev.minos.checker.internal.order;

import java.util.Arrays;

/** A list of ints that grows by doubling. */
public final class IntList {
    private int[] items = new int[2];
    private int size;

    public void add(int item) {
        if (size == items.length) {
            items = Arrays.copyOf(items, 2 * size);
        }
        items[size++] = item;
    }

    /** Takes the last one out; -1 if there is none. */
    public int pop() {
        return size == 0 ? -1 : items[--size];
    }

    public int[] toArray() {
        return Arrays.copyOf(items, size);
    }

    public static int[] filled(int size, int item) {
        int[] out = new int[size];
        Arrays.fill(out, item);
        return out;
    }
}
