package dev.minos.kv.store.consul;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * When a key, or any key with a prefix, was last deleted. Prefixes share slots by their hash, so the index may be too
 * high but never too low. It depends only on which deletions were added, not on their order, so replicas agree. In memory
 * only. Any thread.
 */
public final class Deletions {
    private static final int SLOT_BITS = 16;
    private static final int LONGEST_PREFIX = 128;
    private static final int MULTIPLIER = 0x9E3779B1;

    private final AtomicLongArray slots = new AtomicLongArray(1 << SLOT_BITS);
    private final AtomicLong ofUnknownKeys = new AtomicLong();

    public void add(byte[] key, long index) {
        int hash = 1;
        raise(hash, index);
        for (int i = 0; i < Math.min(key.length, LONGEST_PREFIX); i++) {
            hash = next(hash, key[i]);
            raise(hash, index);
        }
        raise(next(hash, Arrays.hashCode(key) | 1 << 8), index);
    }

    /** Any key may have been deleted at this index. */
    public void addUnknown(long index) {
        ofUnknownKeys.accumulateAndGet(index, Math::max);
    }

    public long last(byte[] key, boolean isPrefix) {
        int hash = 1;
        for (int i = 0; i < Math.min(key.length, LONGEST_PREFIX); i++) {
            hash = next(hash, key[i]);
        }
        int slot = slot(isPrefix ? hash : next(hash, Arrays.hashCode(key) | 1 << 8));
        return Math.max(slots.get(slot), ofUnknownKeys.get());
    }

    private void raise(int hash, long index) {
        slots.accumulateAndGet(slot(hash), index, Math::max);
    }

    private static int next(int hash, int more) {
        return (Integer.rotateLeft(hash, 5) ^ more) * MULTIPLIER;
    }

    private static int slot(int hash) {
        return hash >>> (Integer.SIZE - SLOT_BITS);
    }
}
