package dev.minos.kv.store.consul;

import java.util.List;
import java.util.UUID;

/** A write of Consul's API, as the log holds it. */
public sealed interface Request {
    /** By the clock of the log. */
    long nowMillis();

    /** All operations or none. A single put or delete is one too. */
    record Transact(List<Operation> operations, long nowMillis) implements Request {
        public Transact {
            operations = List.copyOf(operations);
        }
    }

    /**
     * @param random becomes part of the session's id
     * @param leaseMillis how long the session lasts without a renewal
     */
    record Create(long random, LockSession.Terms terms, long leaseMillis, long nowMillis) implements Request {}

    record Renew(UUID id, long nowMillis) implements Request {}

    record Destroy(UUID id, long nowMillis) implements Request {}
}
