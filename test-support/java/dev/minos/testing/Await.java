package dev.minos.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Polls on the calling thread until a condition holds, and fails the test at a deadline. An exception from the condition
 * fails the test at once. The pause between polls grows, so a long wait takes little processor time from the nodes.
 */
public final class Await {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long FIRST_PAUSE_NANOS = 1_000_000;
    private static final long LONGEST_PAUSE_NANOS = 50_000_000;

    private Await() {}

    /** @param what completes "waiting for ..." */
    public static void until(String what, Callable<Boolean> condition) {
        until(() -> what, TIMEOUT, condition);
    }

    public static void until(String what, Duration timeout, Callable<Boolean> condition) {
        until(() -> what, timeout, condition);
    }

    /** @param what is evaluated on failure, so it can include logs */
    public static void until(Supplier<String> what, Duration timeout, Callable<Boolean> condition) {
        value(what, timeout, () -> condition.call() ? Boolean.TRUE : null);
    }

    /** The first result that is not null. */
    public static <T> T value(Supplier<String> what, Duration timeout, Callable<@Nullable T> poll) {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (long pause = FIRST_PAUSE_NANOS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS)) {
            boolean isLast =
                    System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted();
            T value;
            try {
                value = poll.call();
            } catch (Exception e) {
                throw new AssertionError("failed while waiting for " + what.get(), e);
            }
            if (value != null) {
                return value;
            }
            if (isLast) {
                throw new AssertionError("timed out after " + timeout.toSeconds() + " s waiting for " + what.get());
            }
            LockSupport.parkNanos(pause);
        }
    }
}
