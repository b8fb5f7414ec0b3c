package dev.minos.kv.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** One operation of a {@link Txn}. It sees the writes of the operations before it. Immutable. */
public final class Op {
    private final Kind kind;
    private final Bytes key;
    private final Map<String, Object> fields;

    /** What an operation does. */
    public enum Kind {
        GET,
        PUT,
        DELETE,
        APPEND
    }

    private Op(Kind kind, Bytes key, Map<String, Object> fields) {
        this.kind = kind;
        this.key = key;
        this.fields = fields;
    }

    /** Reads a key. */
    public static Op get(Bytes key) {
        return new Op(Kind.GET, key, Map.of());
    }

    /** Reads a key. */
    public static Op get(String key) {
        return get(Bytes.of(key));
    }

    /** Sets a key. */
    public static Op put(Bytes key, Bytes value) {
        return new Op(Kind.PUT, key, Map.of("value", value));
    }

    /** Sets a key to a text. */
    public static Op put(String key, String value) {
        return put(Bytes.of(key), Bytes.of(value));
    }

    /** Removes a key; an absent key is no error. */
    public static Op delete(Bytes key) {
        return new Op(Kind.DELETE, key, Map.of());
    }

    /** Removes a key; an absent key is no error. */
    public static Op delete(String key) {
        return delete(Bytes.of(key));
    }

    /** Adds bytes to the end of a value. An absent key is created; a present one keeps its time to live or lease. */
    public static Op append(Bytes key, Bytes suffix) {
        return new Op(Kind.APPEND, key, Map.of("value", suffix));
    }

    /** Adds text to the end of a value. An absent key is created; a present one keeps its time to live or lease. */
    public static Op append(String key, String suffix) {
        return append(Bytes.of(key), Bytes.of(suffix));
    }

    /** For a put: the key expires after this time, by a monotonic clock. */
    public Op expiringAfter(Duration time) {
        return withLifetime("ttl", time.toMillis() + "ms");
    }

    /** For a put: the key is removed when this lease ends. */
    public Op withLease(long lease) {
        return withLifetime("lease", lease);
    }

    private Op withLifetime(String field, Object lifetime) {
        if (kind != Kind.PUT || fields.size() > 1) {
            throw new IllegalArgumentException("only a put takes a time to live or a lease, and not both");
        }
        Map<String, Object> more = new LinkedHashMap<>(fields);
        more.put(field, lifetime);
        return new Op(kind, key, more);
    }

    Bytes key() {
        return key;
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>(fields);
        json.put("op", kind.name().toLowerCase(Locale.ROOT));
        json.put("key", key);
        return json;
    }
}
