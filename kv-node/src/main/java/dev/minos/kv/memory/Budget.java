package dev.minos.kv.memory;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A number of bytes or slots that callers take in order of arrival. An amount above the capacity is granted when nothing else is
 * taken. While callers wait, shares whose clients have stalled are revoked, longest stall first, and only as many as the
 * waiters need. Any thread; futures are never completed while the lock is held.
 */
public final class Budget {
    private static final long SWEEP_MILLIS = 250;
    /** Longer than the server works on any request: a share of this age has leaked. */
    private static final long LEAKED_NANOS = Duration.ofMinutes(5).toNanos();

    private final long capacity;
    private final long stallNanos;
    private final Set<Taken> shares = new HashSet<>();
    private final Deque<Waiter> waiters = new ArrayDeque<>();
    private long taken;
    private boolean sweeping;

    private record Waiter(long bytes, long deadlineNanos, CompletableFuture<Share> granted) {}

    /** @param stall how long a client may make no progress while others wait */
    public Budget(long capacity, Duration stall) {
        this.capacity = capacity;
        this.stallNanos = stall.toNanos();
    }

    /** Null if the caller would have to wait. */
    synchronized @Nullable Share tryTake(long bytes) {
        return waiters.isEmpty() && fits(bytes) ? grant(bytes) : null;
    }

    /**
     * The future fails with {@link TimeoutException} when the patience runs out. Any thread may complete it, including
     * an I/O thread, so callers continue on an executor.
     */
    public synchronized CompletableFuture<Share> take(long bytes, Duration patience) {
        Share share = tryTake(bytes);
        if (share != null) {
            return CompletableFuture.completedFuture(share);
        }
        Waiter waiter = new Waiter(bytes, System.nanoTime() + patience.toNanos(), new CompletableFuture<>());
        waiters.add(waiter);
        sweepLater();
        return waiter.granted();
    }

    synchronized boolean hasWaiters() {
        return !waiters.isEmpty();
    }

    private boolean fits(long bytes) {
        return shares.isEmpty() || taken + bytes <= capacity;
    }

    private Taken grant(long bytes) {
        Taken share = new Taken(bytes);
        shares.add(share);
        taken += bytes;
        return share;
    }

    private void serveWaiters() {
        List<Runnable> grants = new ArrayList<>();
        synchronized (this) {
            while (!waiters.isEmpty() && fits(waiters.element().bytes())) {
                Waiter waiter = waiters.remove();
                Share share = grant(waiter.bytes());
                grants.add(() -> waiter.granted().complete(share));
            }
        }
        grants.forEach(Runnable::run);
    }

    private void sweepLater() {
        if (!sweeping && !waiters.isEmpty()) {
            sweeping = true;
            CompletableFuture.delayedExecutor(SWEEP_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::sweep);
        }
    }

    private void sweep() {
        long now = System.nanoTime();
        List<Waiter> expired;
        List<Taken> stalled;
        synchronized (this) {
            expired = waiters.stream()
                    .filter(waiter -> now - waiter.deadlineNanos() >= 0)
                    .toList();
            waiters.removeIf(waiter -> now - waiter.deadlineNanos() >= 0);
            stalled = stalled(now);
            sweeping = false;
            sweepLater();
        }
        expired.forEach(waiter -> waiter.granted().completeExceptionally(new TimeoutException("no memory is free")));
        stalled.forEach(Taken::revoke);
        serveWaiters();
    }

    private List<Taken> stalled(long now) {
        long missing = waiters.isEmpty()
                ? 0
                : taken + waiters.stream().mapToLong(Waiter::bytes).sum() - capacity;
        List<Taken> candidates = shares.stream()
                .filter(share -> now - share.progressNanos > (share.disconnect == null ? LEAKED_NANOS : stallNanos))
                .sorted(Comparator.comparingLong(share -> share.progressNanos - now))
                .toList();
        int count = 0;
        while (missing > 0 && count < candidates.size()) {
            missing -= candidates.get(count++).bytes;
        }
        return candidates.subList(0, count);
    }

    /** Its fields are guarded by the lock of the budget. */
    private final class Taken implements Share {
        private long bytes;
        private long progressNanos = System.nanoTime();
        private @Nullable Runnable disconnect;

        Taken(long bytes) {
            this.bytes = bytes;
        }

        @Override
        public long bytes() {
            synchronized (Budget.this) {
                return bytes;
            }
        }

        @Override
        public void shrinkTo(long less) {
            synchronized (Budget.this) {
                if (less >= bytes) {
                    return;
                }
                taken -= bytes - less;
                bytes = less;
            }
            serveWaiters();
        }

        @Override
        public void awaitsClient(Runnable disconnect) {
            progress(disconnect);
        }

        @Override
        public void awaitsServer() {
            progress(null);
        }

        private void progress(@Nullable Runnable onStall) {
            synchronized (Budget.this) {
                progressNanos = System.nanoTime();
                disconnect = onStall;
            }
        }

        private void revoke() {
            Runnable onStall;
            synchronized (Budget.this) {
                // A closed share's connection may be serving another request by now.
                onStall = shares.contains(this) ? disconnect : null;
            }
            try {
                if (onStall != null) {
                    onStall.run();
                }
            } finally {
                close();
            }
        }

        @Override
        public void close() {
            synchronized (Budget.this) {
                if (!shares.remove(this)) {
                    return;
                }
                taken -= bytes;
                bytes = 0;
                disconnect = null;
            }
            serveWaiters();
        }
    }
}
