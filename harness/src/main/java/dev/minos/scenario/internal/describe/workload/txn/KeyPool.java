package dev.minos.scenario.internal.describe.workload.txn;

import dev.minos.history.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one mode. A fixed number are live; one that has had enough writes is replaced, which keeps lists short.
 * Once the last write to a retired key has completed, the key is due for a read that shows the order of its writes. The
 * class is thread-safe.
 */
final class KeyPool {
    private final Supplier<String> names;
    private final int writesPerKey;
    private final List<String> live = new ArrayList<>();
    /** The counts of the live keys, and of retired ones with writes in flight. */
    private final Map<String, Counts> counts = new HashMap<>();

    private final Queue<String> due = new ArrayDeque<>();

    private static final class Counts {
        long lastValue;
        int inFlight;
        int written;
    }

    /** A write that is about to be sent. No other write to its key has its value. */
    record Write(String key, long value) {}

    /** @param names returns a key that has not been used */
    KeyPool(Supplier<String> names, int size, int writesPerKey) {
        this.names = names;
        this.writesPerKey = writesPerKey;
        for (int i = 0; i < size; i++) {
            live.add(newKey());
        }
    }

    private String newKey() {
        String key = names.get();
        counts.put(key, new Counts());
        return key;
    }

    /** Returns a random live key. Some are chosen more often than others, so that transactions conflict. */
    synchronized String pick(SplittableRandom random) {
        return live.get(skewed(live.size(), random));
    }

    /** Returns {@code count} different live keys, or all if there are fewer. They are chosen as by {@link #pick}. */
    synchronized List<String> pickDistinct(int count, SplittableRandom random) {
        List<String> left = new ArrayList<>(live);
        List<String> picked = new ArrayList<>();
        while (picked.size() < count && !left.isEmpty()) {
            picked.add(left.remove(skewed(left.size(), random)));
        }
        return picked;
    }

    private static int skewed(int bound, SplittableRandom random) {
        return Math.min(random.nextInt(bound), random.nextInt(bound));
    }

    /** Returns a write to a random live key. The caller must report its outcome to {@link #completed}. */
    synchronized Write write(SplittableRandom random) {
        String key = pick(random);
        Counts its = Objects.requireNonNull(counts.get(key));
        its.inFlight++;
        return new Write(key, ++its.lastValue);
    }

    /** Records the outcome of a write. Failed writes do not count, so an outage does not use up keys. */
    synchronized void completed(String key, Outcome outcome) {
        Counts its = Objects.requireNonNull(counts.get(key));
        its.inFlight--;
        if (outcome != Outcome.FAIL && ++its.written == writesPerKey) {
            live.set(live.indexOf(key), newKey());
        }
        if (its.written >= writesPerKey && its.inFlight == 0) {
            counts.remove(key);
            due.add(key);
        }
    }

    /** Returns a retired key that the caller should read, or null if there is none. */
    synchronized @Nullable String takeRetired() {
        return due.poll();
    }
}
