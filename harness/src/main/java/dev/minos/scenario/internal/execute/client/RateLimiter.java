package dev.minos.scenario.internal.execute.client;

import dev.minos.system.Reply;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The pace of one client. An instance belongs to the client's thread. */
public final class RateLimiter {
    /** A client that is refused at once does not ask again before this time; otherwise it would only burn the CPU. */
    private static final long AFTER_FAILURE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** A fault meets this many attempts at the full rate, so that each kind of request is tried. */
    private static final int PROMPT_FAILURES = 10;

    /**
     * The most pauses of a client. Together they are shorter than the briefest fault during which a verdict demands a
     * request.
     */
    private static final int MOST_PAUSES = 8;

    private final RunState state;
    private final LongSupplier intervalNanos;

    /** @param rate operations a second; 0 is a closed loop */
    public RateLimiter(RunState state, int rate) {
        this(state, () -> rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / rate);
    }

    RateLimiter(RunState state, LongSupplier intervalNanos) {
        this.state = state;
        this.intervalNanos = intervalNanos;
    }

    /** Repeats {@code turn} until the clients are told to stop. */
    public void keep(Supplier<Reply> turn) {
        keep(turn, () -> false);
    }

    /**
     * Repeats {@code turn} until the clients are told to stop, and backs off while the client's node is down. The
     * client notices the node's return within one pause.
     */
    void keep(Supplier<Reply> turn, BooleanSupplier isDown) {
        int failures = 0;
        long due = System.nanoTime();
        while (!state.clientsShallStop()) {
            long started = System.nanoTime();
            Reply reply = turn.get();
            due = Math.max(due + intervalNanos.getAsLong(), started);
            if (!reply.decided()) {
                due = Math.max(due, started + AFTER_FAILURE_NANOS);
            }
            restUntil(due);
            failures = !reply.decided() && isDown.getAsBoolean() ? failures + 1 : 0;
            for (int pause = 1; failures >= PROMPT_FAILURES && pause <= MOST_PAUSES && isDown.getAsBoolean(); pause++) {
                restUntil(started + pause * AFTER_FAILURE_NANOS);
            }
        }
    }

    /** Waits, but returns early when the clients are told to stop. */
    void rest(long nanos) {
        restUntil(System.nanoTime() + nanos);
    }

    private void restUntil(long due) {
        for (long left = due - System.nanoTime(); left > 0 && !state.clientsShallStop(); ) {
            LockSupport.parkNanos(left);
            left = due - System.nanoTime();
        }
    }
}
