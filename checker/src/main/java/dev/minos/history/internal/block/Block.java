package dev.minos.history.internal.block;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A piece of a stream and the records that a scanner found in it. The reading thread fills it, any one thread scans it, and
 * the reading thread uses the records after {@link #awaitScan}. Then it is filled again.
 */
public final class Block<T> {
    /** Finds the records of a block. Each block has its own scanner, which may reuse objects from one call to the next. */
    public interface Scanner<T> {
        /** Calls {@link Block#add} for records of {@code bytes[0, length)}, in order. Never fails on bad input. */
        void scan(byte[] bytes, int length, Block<T> found);
    }

    byte[] bytes = new byte[0];
    int length;
    /** Whether the block reached its greatest size without a delimiter. */
    boolean overflows;

    private final Scanner<T> scanner;
    private final ReentrantLock lock = new ReentrantLock();
    private final List<@Nullable T> records = new ArrayList<>();
    private int[] bounds = new int[512];
    private volatile boolean pending;

    Block(Scanner<T> scanner) {
        this.scanner = scanner;
    }

    /** Adds the record in {@code bytes[from, to)}; null leaves it to the general parser. */
    public void add(int from, int to, @Nullable T record) {
        int at = 2 * records.size();
        if (at == bounds.length) {
            bounds = Arrays.copyOf(bounds, 2 * at);
        }
        bounds[at] = from;
        bounds[at + 1] = to;
        records.add(record);
    }

    int count() {
        return records.size();
    }

    int from(int i) {
        return bounds[2 * i];
    }

    int to(int i) {
        return bounds[2 * i + 1];
    }

    @Nullable
    T record(int i) {
        return records.get(i);
    }

    /** Publishes the bytes to the thread that will scan them. */
    void filled() {
        pending = true;
    }

    boolean isPending() {
        return pending;
    }

    /** Scans the block unless another thread does or did. */
    void tryScan() {
        if (pending && lock.tryLock()) {
            scanAndUnlock();
        }
    }

    /** Waits at most for one scan. If that failed on another thread, it is repeated here, so the caller sees the error. */
    void awaitScan() {
        lock.lock();
        scanAndUnlock();
    }

    private void scanAndUnlock() {
        try {
            if (pending) {
                records.clear();
                scanner.scan(bytes, length, this);
                pending = false;
            }
        } finally {
            lock.unlock();
        }
    }
}
