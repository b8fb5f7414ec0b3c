package dev.minos.kv.memory;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Memory for the duration of one call, charged at its worst case before the call starts. Calls never wait for a client,
 * so a thread blocks here only briefly. Any thread except an I/O thread.
 */
public final class Workspace {
    private final int capacityKibibytes;
    private final Semaphore free;

    private Workspace(long capacity, boolean fair) {
        this.capacityKibibytes = (int) Math.min(Integer.MAX_VALUE, Math.max(1, capacity >> 10));
        this.free = new Semaphore(capacityKibibytes, fair);
    }

    /** For calls of one size, which cannot starve each other. Faster under contention. */
    static Workspace unordered(long capacity) {
        return new Workspace(capacity, false);
    }

    /** For calls of different sizes, which start in order of arrival. */
    static Workspace ordered(long capacity) {
        return new Workspace(capacity, true);
    }

    /** Runs the work when that many bytes are free. Work that needs more than the capacity runs alone. */
    public <T> @Nullable T call(long bytes, Supplier<@Nullable T> work) {
        int kibibytes = (int) Math.min(capacityKibibytes, (bytes >> 10) + 1);
        free.acquireUninterruptibly(kibibytes);
        try {
            return work.get();
        } finally {
            free.release(kibibytes);
        }
    }
}
