package dev.minos.drivers.driver;

import dev.minos.drivers.preflight.Excerpt;
import dev.minos.system.internal.spi.UnexplainedResponses;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the responses that no rule explains, by request and status code. Thread-safe. */
public final class UnexplainedTally {
    private final Map<String, UnexplainedResponses> counts = new ConcurrentHashMap<>();

    /** @param status an HTTP status, or {@link dev.minos.drivers.preflight.Exchange.Response#NO_STATUS} */
    public void add(String request, int status, String body) {
        counts.compute(
                request + " " + status,
                (key, old) -> old == null
                        ? new UnexplainedResponses(request, status, 1, Excerpt.of(body.strip()))
                        : new UnexplainedResponses(request, status, old.count() + 1, old.example()));
    }

    /** The most frequent first. */
    public List<UnexplainedResponses> list() {
        return counts.values().stream()
                .sorted(Comparator.comparingLong(UnexplainedResponses::count)
                        .reversed()
                        .thenComparing(UnexplainedResponses::text))
                .toList();
    }
}
