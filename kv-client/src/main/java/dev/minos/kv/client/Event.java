package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientJson;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One change of a key.
 *
 * @param value the new value, null when the key is gone
 * @param version the key's version after a put; otherwise the log index of its removal
 * @param cursor the position of this change among all changes; {@link KvClient#watch(Bytes, String)} resumes after it
 */
public record Event(Kind kind, Bytes key, @Nullable Bytes value, long version, String cursor) {
    /** How a key changed. */
    public enum Kind {
        PUT,
        DELETE,
        /** Its time to live expired. */
        EXPIRE
    }

    /** @throws IllegalArgumentException if this server-sent event is no change */
    static Event of(String name, Map<String, @Nullable Object> json, String cursor) {
        Bytes key = ClientJson.bytes(json, "key");
        if (key == null) {
            throw new IllegalArgumentException("an event without a key");
        }
        Kind kind = Kind.valueOf(name.toUpperCase(Locale.ROOT));
        return new Event(kind, key, ClientJson.bytes(json, "value"), ClientJson.number(json, "version"), cursor);
    }
}
