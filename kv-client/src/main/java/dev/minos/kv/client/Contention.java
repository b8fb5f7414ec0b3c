package dev.minos.kv.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The wait of one {@link Candidate} for a lock, or for the seat of a leader. One thread. */
final class Contention {
    /** How soon a waiter notices that its own lease has ended. */
    private static final Duration CHECK = Duration.ofSeconds(1);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final KvClient client;
    private final Candidate candidate;
    private final long deadlineNanos;

    Contention(KvClient client, Candidate candidate, Duration patience) {
        this.client = client;
        this.candidate = candidate;
        this.deadlineNanos = System.nanoTime() + patience.toNanos();
    }

    Optional<Leadership> campaign() {
        return candidate.attempt(this::hasTime);
    }

    /** Makes an attempt whenever the candidate's turn may have come, until one succeeds or the time is over. */
    <T> Optional<T> acquire(Supplier<Optional<T>> attempt) throws InterruptedException {
        try (candidate) {
            while (true) {
                try {
                    Optional<T> acquired = attempt.get();
                    if (acquired.isPresent() || !hasTime()) {
                        return acquired;
                    }
                    awaitRemoval(candidate.awaited());
                } catch (UnavailableException notYet) {
                    if (Thread.interrupted()) {
                        throw new InterruptedException();
                    }
                    if (!hasTime()) {
                        throw notYet;
                    }
                    TimeUnit.NANOSECONDS.sleep(atMost(PAUSE).toNanos());
                }
            }
        }
    }

    private boolean hasTime() {
        return deadlineNanos - System.nanoTime() > 0;
    }

    private Duration atMost(Duration time) {
        return Duration.ofNanos(Math.min(time.toNanos(), deadlineNanos - System.nanoTime()));
    }

    private void awaitRemoval(Bytes key) throws InterruptedException {
        try (Watch watch = client.watchKey(key, null)) {
            // The watch began before this read, so it delivers any removal that the read has missed.
            boolean exists = client.get(key, Level.CONSISTENT).isPresent();
            while (exists && hasTime() && !candidate.hasLostItsPlace()) {
                exists = watch.next(atMost(CHECK))
                        .filter(event -> event.kind() != Event.Kind.PUT)
                        .isEmpty();
            }
        } catch (WatchCompactedException missedChanges) {
            // A large prefix delete does this to a watch. The next attempt reads the key anyway.
        }
    }
}
