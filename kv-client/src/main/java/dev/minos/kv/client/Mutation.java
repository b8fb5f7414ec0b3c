package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.Request;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request that changes something.
 *
 * @param key a key of the Raft group that it concerns, where one is known
 * @param what in words, for the message of a failure
 */
record Mutation(
        Request request, Call.Need.Effect effect, @Nullable Bytes key, String what) {
    static Mutation txn(byte[] json, @Nullable Bytes key) {
        Request request = Request.of("POST", "/txn", json).with("Content-Type", "application/json");
        return new Mutation(request, Call.Need.Effect.WRITES, key, "the transaction");
    }

    static Mutation deletePrefix(Bytes prefix) {
        return writing("DELETE", "/key?prefix=" + prefix.percentEncoded(), prefix, "deleting the prefix " + prefix);
    }

    static Mutation deleteAll() {
        return writing("DELETE", "/key?all=true", null, "deleting all keys");
    }

    static Mutation grant(Duration ttl, @Nullable Bytes key) {
        String path = "/lease?ttl=" + ttl.toMillis() + "ms" + (key == null ? "" : "&key=" + key.percentEncoded());
        return writing("POST", path, key, "granting a lease");
    }

    static Mutation keepAlive(long lease, @Nullable Bytes key) {
        return new Mutation(
                Request.of("PUT", "/lease/" + lease), Call.Need.Effect.EXTENDS, key, "extending lease " + lease);
    }

    static Mutation revoke(long lease, @Nullable Bytes key) {
        return writing("DELETE", "/lease/" + lease, key, "revoking lease " + lease);
    }

    private static Mutation writing(String method, String path, @Nullable Bytes key, String what) {
        return new Mutation(Request.of(method, path), Call.Need.Effect.WRITES, key, what);
    }
}
