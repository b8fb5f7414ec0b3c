package dev.minos.drivers.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where a response lists keys, events, results or members. All but {@code at} and {@code more} point into one item.
 *
 * @param at an array, or a single item; nothing there is an empty list
 * @param more whether further keys follow
 * @param deleted the conditions under which an event is a delete; if empty, an event without a value is one
 */
public record Items(
        String at,
        @Nullable String key,
        String value,
        @Nullable String version,
        Encoding keyEncoding,
        Encoding encoding,
        @Nullable String more,
        Map<String, String> deleted) {
    public Items {
        deleted = Map.copyOf(deleted);
    }

    List<Body> in(Body body) {
        if (body.json().isMissingNode()) {
            throw new IllegalArgumentException("not JSON");
        }
        JsonNode found = body.json().at(at);
        List<Body> items = new ArrayList<>();
        if (found.isArray()) {
            found.forEach(item -> items.add(new Body(item, body.values())));
        } else if (!found.isMissingNode() && !found.isNull()) {
            items.add(new Body(found, body.values()));
        }
        return items;
    }

    /** The key without this prefix, which clients of an external cluster put before every key. */
    String keyOf(Body item, String prefix) {
        String whole = item.at(Objects.requireNonNull(key))
                .map(keyEncoding::decode)
                .orElseThrow(() -> new IllegalArgumentException("no key at " + key));
        return whole.startsWith(prefix) ? whole.substring(prefix.length()) : whole;
    }

    @Nullable
    String valueOf(Body item) {
        return item.at(value).map(encoding::decode).orElse(null);
    }

    String requireValue(Body item) {
        return Optional.ofNullable(valueOf(item))
                .orElseThrow(() -> new IllegalArgumentException("no value at " + value));
    }

    /** -1 if the file has no pointer to it. */
    long versionOf(Body item) {
        return version == null
                ? -1
                : item.at(version)
                        .filter(Body.IS_VERSION)
                        .map(Long::valueOf)
                        .orElseThrow(() -> new IllegalArgumentException("no version at " + version));
    }

    boolean isDelete(Body event) {
        return deleted.isEmpty() ? valueOf(event) == null : event.meets(deleted);
    }
}
