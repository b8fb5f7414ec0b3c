package dev.minos.kv.raft;

import dev.minos.kv.support.Daemons;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A periodic task of a node, on its own thread. Started and closed by the owner. */
public abstract class Chore implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Chore.class);

    private final String name;
    private final Duration period;
    private final ScheduledExecutorService timer;

    protected Chore(String name, Duration period) {
        this.name = name;
        this.period = period;
        this.timer = Executors.newSingleThreadScheduledExecutor(Daemons.named(name));
    }

    public final void start() {
        timer.scheduleWithFixedDelay(this::lookSafely, period.toMillis(), period.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void lookSafely() {
        try {
            look();
        } catch (RuntimeException e) {
            // A timer drops a task that throws; the next look may find things in order again.
            log.warn("periodic task {} failed", name, e);
        }
    }

    /** Runs on the task's own thread, never concurrently with itself. */
    protected abstract void look();

    /** Closing again does nothing. */
    @Override
    public final void close() {
        timer.shutdownNow();
    }
}
