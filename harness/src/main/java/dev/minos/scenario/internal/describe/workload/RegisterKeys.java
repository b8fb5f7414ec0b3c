package dev.minos.scenario.internal.describe.workload;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The registers of a run. Each slot has one live key, which is replaced after enough writes. The class is thread-safe.
 */
final class RegisterKeys {
    private final int slots;
    private final long writesPerKey;
    private final Map<Integer, Long> writes = new ConcurrentHashMap<>();

    RegisterKeys(int slots, long writesPerKey) {
        this.slots = slots;
        this.writesPerKey = writesPerKey;
    }

    String toWrite(int slot) {
        return name(slot, writes.getOrDefault(slot, 0L) / writesPerKey);
    }

    /** Returns the key to read: the one that was written last, and one time in four a retired one. */
    String toRead(int slot, SplittableRandom random) {
        long latest = (writes.getOrDefault(slot, 1L) - 1) / writesPerKey;
        return name(slot, latest > 0 && random.nextInt(4) == 0 ? random.nextLong(latest) : latest);
    }

    void written(int slot) {
        writes.merge(slot, 1L, Long::sum);
    }

    /** Returns the key of a slot in a generation. The number after the first keys is that of {@link RacingClient}. */
    private String name(int slot, long generation) {
        return "k" + (generation * (slots + 1L) + slot);
    }
}
