package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientJson;
import dev.minos.kv.client.internal.call.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A write to be sent: {@code Write.put("job", "mine").ifAbsent().expiringAfter(Duration.ofSeconds(30))}. Immutable;
 * every method gives a new one. Several conditions must all hold.
 */
public final class Write {
    /** Percent-encoded; a request's head may have 64 KiB in all. */
    private static final int LONGEST_CONDITION = 48 << 10;

    private final Kind kind;
    private final Map<Bytes, Bytes> values;
    private final Map<String, String> headers;
    private final @Nullable Bytes previous;
    /** The query parameter that limits the key's life: a time to live, or a lease. */
    private final @Nullable String lifetime;

    private final @Nullable Long flags;

    private enum Kind {
        PUT,
        DELETE,
        BATCH
    }

    private Write(
            Kind kind,
            Map<Bytes, Bytes> values,
            Map<String, String> headers,
            @Nullable Bytes previous,
            @Nullable String lifetime,
            @Nullable Long flags) {
        this.kind = kind;
        this.values = values;
        this.headers = headers;
        this.previous = previous;
        this.lifetime = lifetime;
        this.flags = flags;
    }

    /** Sets a key. */
    public static Write put(Bytes key, Bytes value) {
        return new Write(Kind.PUT, Map.of(notEmpty(key), value), Map.of(), null, null, null);
    }

    /** Sets a key to a text. */
    public static Write put(String key, String value) {
        return put(Bytes.of(key), Bytes.of(value));
    }

    /** Removes a key; an absent key is no error. */
    public static Write delete(Bytes key) {
        return new Write(Kind.DELETE, Map.of(notEmpty(key), Bytes.EMPTY), Map.of(), null, null, null);
    }

    /** Removes a key; an absent key is no error. */
    public static Write delete(String key) {
        return delete(Bytes.of(key));
    }

    /**
     * Sets several keys at once, all or none. It supports neither conditions nor times to live.
     *
     * @param texts keys and values, which are texts because the HTTP API sends a batch as JSON
     */
    public static Write batch(Map<String, String> texts) {
        if (texts.isEmpty()) {
            throw new IllegalArgumentException("a batch needs at least one key");
        }
        Map<Bytes, Bytes> values = new LinkedHashMap<>();
        texts.forEach((key, value) -> values.put(notEmpty(Bytes.of(key)), Bytes.of(value)));
        return new Write(Kind.BATCH, values, Map.of(), null, null, null);
    }

    /** Only if the key is absent. */
    public Write ifAbsent() {
        return with("If-None-Match", "*");
    }

    /** Only if the key exists. */
    public Write ifPresent() {
        return with("If-Match", "*");
    }

    /** Only if the key still has this version. */
    public Write ifVersion(long version) {
        return with("If-Match", "\"" + version + "\"");
    }

    /** Only if the key holds exactly this value, which is sent in the URL; for a long value use {@link #ifVersion}. */
    public Write ifValue(Bytes value) {
        refuseForBatch("conditions");
        if (value.percentEncoded().length() > LONGEST_CONDITION) {
            throw new IllegalArgumentException(
                    "a value of " + value.size() + " bytes is too long for a condition; use its version");
        }
        return new Write(kind, values, headers, value, lifetime, flags);
    }

    /** Only if the key holds exactly this text. */
    public Write ifValue(String value) {
        return ifValue(Bytes.of(value));
    }

    /** The key expires after this time, by a monotonic clock. From a millisecond to ten years. */
    public Write expiringAfter(Duration time) {
        if (kind != Kind.PUT || time.toMillis() < 1) {
            throw new IllegalArgumentException("only a put takes a time to live, which must be at least 1 ms");
        }
        return new Write(kind, values, headers, previous, "ttl=" + time.toMillis() + "ms", flags);
    }

    /** The key is removed when this lease ends. It takes the place of a time to live. */
    public Write withLease(long lease) {
        if (kind != Kind.PUT) {
            throw new IllegalArgumentException("only a put can attach its key to a lease");
        }
        return new Write(kind, values, headers, previous, "lease=" + lease, flags);
    }

    /** Sets the key's flags, an unsigned number that Consul's API shows. Other puts keep them. */
    public Write withFlags(long flags) {
        if (kind != Kind.PUT) {
            throw new IllegalArgumentException("only a put can set flags");
        }
        return new Write(kind, values, headers, previous, lifetime, flags);
    }

    private Write with(String header, String value) {
        refuseForBatch("conditions");
        if (headers.containsKey(header)) {
            throw new IllegalArgumentException("this write already has the condition " + header);
        }
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(header, value);
        return new Write(kind, values, more, previous, lifetime, flags);
    }

    private void refuseForBatch(String what) {
        if (kind == Kind.BATCH) {
            throw new IllegalArgumentException("a batch takes no " + what);
        }
    }

    private static Bytes notEmpty(Bytes key) {
        if (key.size() == 0) {
            throw new IllegalArgumentException("a key must not be empty");
        }
        return key;
    }

    /** The key; for a batch, any of its keys. */
    Bytes key() {
        return values.keySet().iterator().next();
    }

    Request request() {
        Request request = switch (kind) {
            case PUT ->
                Request.of("PUT", path(), values.values().iterator().next().toArray());
            case DELETE -> Request.of("DELETE", path());
            case BATCH -> Request.of("POST", path(), ClientJson.object(values));
        };
        for (Map.Entry<String, String> condition : headers.entrySet()) {
            request = request.with(condition.getKey(), condition.getValue());
        }
        return request;
    }

    private String path() {
        if (kind == Kind.BATCH) {
            return "/key";
        }
        List<String> query = new ArrayList<>();
        if (previous != null) {
            query.add("prevValue=" + previous.percentEncoded());
        }
        if (lifetime != null) {
            query.add(lifetime);
        }
        if (flags != null) {
            query.add("flags=" + Long.toUnsignedString(flags));
        }
        return "/key/" + key().percentEncoded() + (query.isEmpty() ? "" : "?" + String.join("&", query));
    }

    @Override
    public String toString() {
        String word = kind.name().toLowerCase(Locale.ROOT);
        return word + " " + (kind == Kind.BATCH ? values.keySet() : key());
    }
}
