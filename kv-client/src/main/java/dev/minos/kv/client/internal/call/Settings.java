package dev.minos.kv.client.internal.call;

import dev.minos.kv.client.Level;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a client was told to behave.
 *
 * @param token for {@code Authorization: Bearer}; not in {@link #toString}, which may end up in a log
 * @param deadline for a whole call with all its attempts
 * @param attempt for one of them
 */
public record Settings(List<URI> endpoints, @Nullable String token, Level level, Duration deadline, Duration attempt) {
    public Settings {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("a client needs at least one node address");
        }
        if (deadline.isNegative() || deadline.isZero() || attempt.isNegative() || attempt.isZero()) {
            throw new IllegalArgumentException("a deadline must be positive");
        }
    }

    /** Adds the token, if there is one. */
    public Request authorize(Request request) {
        return token == null ? request : request.with("Authorization", "Bearer " + token);
    }

    @Override
    public String toString() {
        return "client of " + endpoints;
    }
}
