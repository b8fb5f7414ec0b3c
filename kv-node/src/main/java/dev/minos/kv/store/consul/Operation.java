package dev.minos.kv.store.consul;

import dev.minos.kv.store.Change;
import java.util.UUID;

/**
 * One operation of a transaction of Consul's API.
 *
 * @param key a prefix for the verbs that work on a tree
 * @param index the version that the verbs with a condition expect
 * @param session as the client wrote it; empty for none
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Operation(Verb verb, byte[] key, byte[] value, long flags, long index, String session) {
    /** The log stores a verb as its ordinal: add new ones at the end. */
    public enum Verb {
        SET,
        CAS,
        LOCK,
        UNLOCK,
        DELETE,
        DELETE_CAS,
        DELETE_TREE,
        GET,
        GET_OR_EMPTY,
        GET_TREE,
        CHECK_INDEX,
        CHECK_SESSION,
        CHECK_NOT_EXISTS;

        public boolean writes() {
            return switch (this) {
                case SET, CAS, LOCK, UNLOCK, DELETE, DELETE_CAS, DELETE_TREE -> true;
                default -> false;
            };
        }

        public boolean isOnTree() {
            return this == DELETE_TREE || this == GET_TREE;
        }
    }

    /** The lease of the session that it locks or unlocks with, or {@link Change#NO_LEASE}. */
    public long lease() {
        UUID id = verb == Verb.LOCK || verb == Verb.UNLOCK ? LockSession.parse(session) : null;
        return id == null ? Change.NO_LEASE : LockSession.lease(id);
    }
}
