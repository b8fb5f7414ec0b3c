package dev.minos.kv.client.internal.call;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Lets only a few watches of a client connect to one node at a time. Hundreds of concurrent TLS handshakes would share the
 * processors until all of them time out. Any thread.
 */
public final class ConnectQueue {
    private static final int AT_ONCE = 16;

    private final Executor executor;
    private final Deque<Attempt> queued = new ArrayDeque<>();
    private int running;

    /**
     * @param connect its future is false if the node did not respond
     * @param skip runs instead if the node has just failed another attempt, so that a silent node costs the whole queue
     *     only one timeout
     */
    public record Attempt(Supplier<CompletableFuture<Boolean>> connect, Runnable skip) {}

    public ConnectQueue(Executor executor) {
        this.executor = executor;
    }

    public synchronized void addFirst(Attempt attempt) {
        queued.addFirst(attempt);
        startNext();
    }

    public synchronized void addLast(Attempt attempt) {
        queued.addLast(attempt);
        startNext();
    }

    private void startNext() {
        if (running < AT_ONCE && !queued.isEmpty()) {
            running++;
            CompletableFuture.supplyAsync(queued.remove().connect(), executor)
                    .thenCompose(responded -> responded)
                    .whenComplete((responded, failure) -> executor.execute(() -> ended(failure == null && responded)));
        }
    }

    private synchronized void ended(boolean hasResponded) {
        running--;
        while (!hasResponded && !queued.isEmpty()) {
            queued.remove().skip().run();
        }
        startNext();
    }
}
