package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientLog;
import dev.minos.kv.client.internal.call.ClientThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps a lease of either kind alive, and knows until when it is certain to last. Any thread. */
final class Renewal {
    private static final int RENEWALS_IN_A_LIFE = 3;
    private static final Duration RELEASE_PATIENCE = Duration.ofSeconds(5);

    private final Duration ttl;
    private final Requests requests;
    private final ClientThreads threads;
    private final Consumer<Renewal> onEnd;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private Supplier<CompletableFuture<Boolean>> required = () -> CompletableFuture.completedFuture(true);
    private long validUntilNanos;
    private Lease.Moment confirmed = Lease.Moment.now();

    private boolean closed;
    private boolean isLost;
    private CompletableFuture<?> renewal = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> released = CompletableFuture.completedFuture(null);
    private @Nullable Future<?> next;
    private @Nullable Future<?> end;

    /** How a lease is extended and given up. One request at a time. */
    interface Requests {
        /** False when the cluster says that the lease has ended. */
        CompletableFuture<Boolean> extend(Duration patience);

        CompletableFuture<?> release(Duration patience);

        /** The lease in words, for the log. */
        String name();
    }

    Renewal(Duration ttl, Requests requests, ClientThreads threads, Consumer<Renewal> onEnd) {
        this.ttl = ttl;
        this.requests = requests;
        this.threads = threads;
        this.onEnd = onEnd;
    }

    synchronized boolean isHeld() {
        return !closed && !isLost && System.nanoTime() - validUntilNanos < 0 && !confirmed.isOver(ttl);
    }

    /** After a loss too: a key that was removed does not shorten what the last renewal confirmed. */
    synchronized Duration remaining() {
        Lease.Moment now = Lease.Moment.now();
        long elapsed = Math.max(
                now.nanos() - confirmed.nanos(), TimeUnit.MILLISECONDS.toNanos(now.millis() - confirmed.millis()));
        return Duration.ofNanos(Math.max(0, ttl.toNanos() - elapsed));
    }

    /** Done when the lease has ended without having been closed: not renewed in time, or the key taken or removed. */
    CompletableFuture<Void> lost() {
        return lost.copy();
    }

    /** From now on a renewal counts only if this holds after it, too. */
    synchronized void requireToo(Supplier<CompletableFuture<Boolean>> condition) {
        required = condition;
    }

    /** @param since from before the request that granted or extended the lease was sent */
    synchronized void confirm(Lease.Moment since) {
        confirmed = since;
        validUntilNanos = since.nanos() + ttl.toNanos();
        if (closed || isLost) {
            return;
        }
        if (end != null) {
            end.cancel(false);
        }
        end = schedule(this::endIfOver, validUntilNanos - System.nanoTime());
        next = schedule(this::renew, since.nanos() + ttl.toNanos() / RENEWALS_IN_A_LIFE - System.nanoTime());
    }

    private Future<?> schedule(Runnable task, long delayNanos) {
        return threads.after(Duration.ofNanos(delayNanos), task);
    }

    private synchronized void renew() {
        if (closed || isLost) {
            return;
        }
        Lease.Moment began = Lease.Moment.now();
        Duration left = Duration.ofNanos(validUntilNanos - began.nanos());
        if (left.isNegative() || left.isZero()) {
            endIfOver();
            return;
        }
        Supplier<CompletableFuture<Boolean>> condition = required;
        renewal = requests.extend(left)
                .thenCompose(extended -> extended ? condition.get() : CompletableFuture.completedFuture(false))
                .thenAccept(extended -> {
                    if (extended) {
                        confirm(began);
                    } else {
                        lose("the cluster has ended it, or its key was changed");
                    }
                })
                .exceptionally(unanswered -> null);
    }

    private void endIfOver() {
        boolean over;
        synchronized (this) {
            over = System.nanoTime() - validUntilNanos >= 0;
        }
        if (over) {
            lose("it could not be renewed in time");
        }
    }

    private void lose(String why) {
        synchronized (this) {
            if (closed || isLost) {
                return;
            }
            isLost = true;
            stop();
            validUntilNanos = System.nanoTime();
        }
        onEnd.accept(this);
        // Not on this thread, which renews all leases: who is told may take its time.
        threads.execute(() -> {
            ClientLog.warn("lost " + requests.name() + ": " + why);
            lost.complete(null);
        });
    }

    private void stop() {
        if (next != null) {
            next.cancel(false);
        }
        if (end != null) {
            end.cancel(false);
        }
    }

    /** Begins to give it up; done when the cluster has confirmed that. */
    CompletableFuture<?> giveUp() {
        synchronized (this) {
            if (closed) {
                return released;
            }
            closed = true;
            stop();
            released = isLost
                    ? CompletableFuture.completedFuture(null)
                    : renewal.thenCompose(renewed -> requests.release(RELEASE_PATIENCE));
        }
        onEnd.accept(this);
        return released;
    }

    static void await(CompletableFuture<?> released) {
        try {
            released.get(RELEASE_PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException goesByItself) {
            // Its time to live ends it.
        }
    }
}
