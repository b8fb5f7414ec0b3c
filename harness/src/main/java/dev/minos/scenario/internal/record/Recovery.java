package dev.minos.scenario.internal.record;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The impact of one fault on clients.
 *
 * @param stallNanos the longest time, from its beginning until a write has been acknowledged after its end and the
 *     next fault has begun or the clients have stopped, in which
 *     nothing that changes keys was acknowledged anywhere
 * @param afterNanos by kind of request, how long after the fault had been healed sustained service began: three seconds
 *     without an outage and with nearly the success rate from before the first fault. A kind that did not recover
 *     before clients stopped is absent
 */
public record Recovery(long stallNanos, Map<String, Long> afterNanos) {
    public static final Recovery NONE = new Recovery(0, Map.of());

    public Recovery {
        afterNanos = Collections.unmodifiableMap(new TreeMap<>(afterNanos));
    }

    /** Until every kind of request was served steadily again. */
    public long slowestNanos() {
        return afterNanos.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }
}
