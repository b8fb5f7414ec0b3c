package dev.minos.kv.client;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Waits for a key that clients compete for: a lock, or the seat of a leader. */
final class Contention {
    private static final Duration LONGEST_WAIT_FOR_NEWS = Duration.ofSeconds(1);

    private Contention() {}

    /** Makes an attempt whenever the key may have gone, until one succeeds or the time is over. */
    static <T> Optional<T> acquire(KvClient client, Bytes key, Duration patience, Supplier<Optional<T>> attempt)
            throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        try (Watch watch = client.watch(key, null)) {
            while (true) {
                Optional<T> acquired = Optional.empty();
                try {
                    acquired = attempt.get();
                } catch (UnavailableException notYet) {
                    if (System.nanoTime() - deadline >= 0) {
                        throw notYet;
                    }
                }
                Duration left = Duration.ofNanos(deadline - System.nanoTime());
                if (acquired.isPresent() || left.isNegative() || left.isZero()) {
                    return acquired;
                }
                awaitRelease(watch, key, left);
            }
        }
    }

    /** Until the key goes or a second has passed, whichever is first: the watch may have missed the moment. */
    private static void awaitRelease(Watch watch, Bytes key, Duration left) throws InterruptedException {
        Duration wait = left.compareTo(LONGEST_WAIT_FOR_NEWS) < 0 ? left : LONGEST_WAIT_FOR_NEWS;
        long deadline = System.nanoTime() + wait.toNanos();
        while (true) {
            Optional<Event> event = watch.next(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
            if (event.isEmpty()) {
                return;
            }
            if (event.get().kind() != Event.Kind.PUT && event.get().key().equals(key)) {
                return;
            }
        }
    }
}
