package dev.minos.kv.raft.group;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Does something once a signal has not come again for a while. Any thread. */
public final class Debounce {
    private final long quietNanos;
    private final Runnable task;
    private final AtomicBoolean waiting = new AtomicBoolean();
    private volatile long last;

    /** @param task takes no time: it runs on the thread that keeps the timeouts of all futures */
    public Debounce(Duration quiet, Runnable task) {
        this.quietNanos = quiet.toNanos();
        this.task = task;
    }

    public void signal() {
        last = System.nanoTime();
        if (waiting.compareAndSet(false, true)) {
            lookAfter(quietNanos);
        }
    }

    private void lookAfter(long nanos) {
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(this::look);
    }

    private void look() {
        long left = last + quietNanos - System.nanoTime();
        if (left > 0) {
            lookAfter(left);
            return;
        }
        waiting.set(false); // before the task, so that a signal during it is not lost
        task.run();
    }
}
