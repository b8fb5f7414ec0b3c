package dev.minos.drivers.startup;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a system file says under {@code status}.
 *
 * @param id the pointer to a node's own name; null if the name comes from a template
 * @param leader the pointer to the leader's name; null if the store reports none
 * @param locations file and line by key; that of the request is under {@link #REQUEST}
 */
public record StatusRules(
        Map<String, String> where,
        @Nullable String id,
        @Nullable String leader,
        Map<String, String> locations) {
    public static final String REQUEST = "request";

    public StatusRules {
        where = Map.copyOf(where);
        locations = Map.copyOf(locations);
    }

    String location(String key) {
        return Objects.requireNonNull(locations.getOrDefault(key, locations.get(REQUEST)));
    }
}
