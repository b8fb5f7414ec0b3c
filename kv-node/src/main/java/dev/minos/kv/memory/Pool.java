package dev.minos.kv.memory;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Memory that is held at a client's pace. Medium amounts have their own budget, so they never queue behind large ones.
 * Small amounts are part of the fixed cost of a connection and are not counted. Any thread.
 */
public final class Pool {
    /** The largest amount that is not counted. */
    public static final int UNCOUNTED = 8 << 10;

    private static final int MEDIUM = 192 << 10;
    private static final Duration STALL = Duration.ofSeconds(5);

    private final Budget large;
    private final Budget medium;

    Pool(long largeCapacity, long mediumCapacity) {
        this.large = new Budget(largeCapacity, STALL);
        this.medium = new Budget(mediumCapacity, STALL);
    }

    /** Null if the caller would have to wait. */
    public @Nullable Share tryTake(long bytes) {
        return bytes <= UNCOUNTED ? Share.NONE : budget(bytes).tryTake(bytes);
    }

    /** As {@link Budget#take}. */
    public CompletableFuture<Share> take(long bytes, Duration patience) {
        return bytes <= UNCOUNTED
                ? CompletableFuture.completedFuture(Share.NONE)
                : budget(bytes).take(bytes, patience);
    }

    /** Whether any caller is waiting. */
    public boolean isExhausted() {
        return large.hasWaiters() || medium.hasWaiters();
    }

    private Budget budget(long bytes) {
        return bytes <= MEDIUM ? medium : large;
    }
}
