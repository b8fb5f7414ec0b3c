package dev.minos.kv.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the calls in progress, and lets the others wait in their order. Synchronous and asynchronous calls have a limit each,
 * so that neither kind waits for the other. Only its deadline limits the wait of a call, and nothing the number of waiting
 * ones. Any thread.
 */
final class CallQueue {
    private final int atOnce;
    private final Executor threads;
    private final Semaphore callers;
    private final Queue<Runnable> queued = new ArrayDeque<>();
    private int workers;

    CallQueue(int atOnce, Executor threads) {
        this.atOnce = atOnce;
        this.threads = threads;
        this.callers = new Semaphore(atOnce, true);
    }

    /** Runs a call on this thread, so the result is complete. */
    CompletableFuture<Answer> run(Call call) {
        try {
            if (callers.tryAcquire(call.leftNanos(), TimeUnit.NANOSECONDS)) {
                try {
                    call.run();
                } finally {
                    callers.release();
                }
                return call.result();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // The call is late or interrupted, so it fails without sending anything.
        call.run();
        return call.result();
    }

    /** Runs a call on a thread of the client. */
    CompletableFuture<Answer> submit(Call call) {
        synchronized (this) {
            queued.add(call::run);
            if (workers == atOnce) {
                return call.result();
            }
            workers++;
        }
        threads.execute(this::work);
        return call.result();
    }

    private void work() {
        for (Runnable call = next(); call != null; call = next()) {
            call.run();
            // An interrupt that a continuation has left must not fail the next call.
            Thread.interrupted();
        }
    }

    private synchronized @Nullable Runnable next() {
        Runnable call = queued.poll();
        if (call == null && --workers == 0) {
            notifyAll();
        }
        return call;
    }

    /** Waits so long for the submitted calls to end. */
    synchronized void awaitEmpty(Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        try {
            while (workers > 0 && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
