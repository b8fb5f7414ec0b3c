package dev.minos.kv.store.consul;

import dev.minos.kv.store.Entry;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The state before a {@link Trial}. Only {@link #get} costs as much as a stored value is long. */
public interface Source {
    @Nullable
    Entry get(byte[] key);

    /** As {@link #get}, but the value is loaded only if it has this length. */
    @Nullable
    Entry peek(byte[] key, int valueBytes);

    /** The first keys with a prefix. */
    List<byte[]> keys(byte[] prefix, int limit);

    @Nullable
    LockSession session(UUID id);

    /** Until when the key cannot be locked; 0 if it has no lock delay. */
    long delayedUntilMillis(byte[] key);
}
