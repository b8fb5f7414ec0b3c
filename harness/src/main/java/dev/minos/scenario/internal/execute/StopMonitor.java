package dev.minos.scenario.internal.execute;

import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.internal.execute.client.RunState;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks every second whether there is a reason to end a run without end, and ends it, whatever is being broken just then. A
 * thread of its own, which is gone when this is closed.
 */
final class StopMonitor implements AutoCloseable {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final BooleanSupplier reason;
    private final RunState state;
    private final Thread thread;
    private volatile boolean closed;
    private volatile @Nullable RuntimeException trouble;

    private StopMonitor(BooleanSupplier reason, RunState state) {
        this.reason = reason;
        this.state = state;
        thread = Threads.daemon("lookout", this::watch);
    }

    static StopMonitor start(BooleanSupplier reason, RunState state) {
        StopMonitor lookout = new StopMonitor(reason, state);
        lookout.thread.start();
        return lookout;
    }

    private void watch() {
        try {
            while (!closed && !state.ending()) {
                if (reason.getAsBoolean()) {
                    state.enough();
                }
                LockSupport.parkNanos(INTERVAL_NANOS);
            }
        } catch (RuntimeException e) {
            trouble = e;
            state.enough();
        }
    }

    /** Throws what went wrong with looking: a run that nobody watches is not to go on. */
    @Override
    public void close() throws InterruptedException {
        closed = true;
        LockSupport.unpark(thread);
        thread.join();
        RuntimeException found = trouble;
        if (found != null) {
            throw found;
        }
    }
}
