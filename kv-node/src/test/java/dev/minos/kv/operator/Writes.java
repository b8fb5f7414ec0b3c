package dev.minos.kv.operator;

import dev.minos.testing.Await;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes at every running node in turn, in the background and on demand, and remembers what was acknowledged. No key is
 * written twice, so a loss cannot be hidden. Any thread.
 */
final class Writes implements AutoCloseable {
    /** One that waits at a deposed leader must not hide that writes have resumed. */
    private static final int WRITERS = 3;

    private static final int PAUSE_MILLIS = 200;

    private final Fleet fleet;
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger newestAcknowledged = new AtomicInteger();
    private final AtomicLong acknowledgedBytes = new AtomicLong();
    private final ScheduledExecutorService writers =
            Executors.newScheduledThreadPool(WRITERS, work -> new Thread(work, "writer"));
    private volatile @Nullable AssertionError failure;

    Writes(Fleet fleet) {
        this.fleet = fleet;
        for (int i = 0; i < WRITERS; i++) {
            var unused = writers.scheduleWithFixedDelay(
                    this::writeInBackground, i * PAUSE_MILLIS / WRITERS, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void writeInBackground() {
        try {
            List<Host> running = fleet.running();
            if (!running.isEmpty()) {
                int number = begun.incrementAndGet();
                write(running.get(number % running.size()), number, 12);
            }
        } catch (AssertionError | RuntimeException e) {
            failure = new AssertionError("a write failed: " + e.getMessage(), e);
        }
    }

    /** Returns whether it was acknowledged. The value hardly compresses. */
    boolean write(Host host, int bytes) {
        return write(host, begun.incrementAndGet(), bytes);
    }

    private boolean write(Host host, int number, int bytes) {
        byte[] noise = new byte[bytes * 3 / 4];
        new Random(number).nextBytes(noise);
        String key = "k%06d".formatted(number);
        String value = Base64.getUrlEncoder().encodeToString(noise);
        boolean isAcknowledged = host.succeeds("PUT", "/key/" + key, value);
        if (isAcknowledged) {
            acknowledged.put(key, value);
            acknowledgedBytes.addAndGet(value.length());
            newestAcknowledged.accumulateAndGet(number, Math::max);
        }
        return isAcknowledged;
    }

    /** How many writes have begun. */
    int begun() {
        return begun.get();
    }

    boolean isAnyAcknowledgedAfter(int begun) {
        return newestAcknowledged.get() > begun;
    }

    Map<String, String> acknowledged() {
        return Map.copyOf(acknowledged);
    }

    /** Of the values alone. */
    long acknowledgedBytes() {
        return acknowledgedBytes.get();
    }

    /** Roughly what a log of all writes takes. */
    long logBytes() {
        return acknowledgedBytes() + 200L * acknowledged.size();
    }

    /** Fails if a writer got a response that the API does not have. */
    void check() {
        AssertionError seen = failure;
        if (seen != null) {
            throw seen;
        }
    }

    void stop() {
        writers.shutdownNow();
        Await.until("the writers to end", writers::isTerminated);
    }

    @Override
    public void close() {
        stop();
    }
}
