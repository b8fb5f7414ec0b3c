package dev.minos.kv.store;

import dev.minos.kv.store.consul.LockSession;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What Consul's API knows of a key besides its value and version. Only keys that were given some store them.
 *
 * @param createIndex 0 in a change that sets only the flags
 * @param flags an unsigned number of the user's
 * @param session the holder of the key's lock
 */
public record Attributes(
        long createIndex,
        long flags,
        long lockIndex,
        @Nullable UUID session) {
    /** For a change that keeps the key's other attributes. */
    public static Attributes ofFlags(long flags) {
        return new Attributes(0, flags, 0, null);
    }

    /** A key that stores none counts as created by its last change. */
    public static Attributes of(Entry entry) {
        return Objects.requireNonNullElseGet(entry.attributes(), () -> new Attributes(entry.version(), 0, 0, null));
    }

    public Attributes withFlags(long other) {
        return new Attributes(createIndex, other, lockIndex, session);
    }

    public Attributes unlocked() {
        return new Attributes(createIndex, flags, lockIndex, null);
    }

    /** The lease of the session that holds the lock, or {@link Change#NO_LEASE}. */
    public static long lockLease(@Nullable Attributes attributes) {
        UUID holder = attributes == null ? null : attributes.session;
        return holder == null ? Change.NO_LEASE : LockSession.lease(holder);
    }
}
