package dev.minos.kv.client;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A key and its value.
 *
 * @param version grows with every change of the key; {@link Write#ifVersion} takes it
 * @param expires when the key expires; null if it does not
 * @param lease the id of the lease that the key is attached to, 0 for none
 * @param flags an unsigned number, as Consul's API or {@link Write#withFlags} set it; 0 by default
 */
public record Entry(
        Bytes key, Bytes value, long version, @Nullable Instant expires, long lease, long flags) {
    /** A key without flags. */
    public Entry(Bytes key, Bytes value, long version, @Nullable Instant expires, long lease) {
        this(key, value, version, expires, lease, 0);
    }

    /** A key without a lease. */
    public Entry(Bytes key, Bytes value, long version, @Nullable Instant expires) {
        this(key, value, version, expires, 0);
    }
}
