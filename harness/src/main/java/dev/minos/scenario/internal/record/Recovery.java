package dev.minos.scenario.internal.record;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The impact of one fault on clients.
 *
 * @param stallNanos the longest time in which nothing that changes keys was acknowledged anywhere, from its beginning until
 *     it is healed and another fault is active, or the clients stop
 * @param outageNanos the same, except that an outage counts to its end, also if another fault prolongs it
 * @param afterNanos by kind of request, how long after the fault had been healed sustained service began: three seconds
 *     without an outage and with nearly the success rate from before the first fault. A kind that did not recover
 *     before the next fault, or before clients stopped, is absent
 */
public record Recovery(long stallNanos, long outageNanos, Map<String, Long> afterNanos) {
    public static final Recovery NONE = new Recovery(0, Map.of());

    public Recovery {
        afterNanos = Collections.unmodifiableMap(new TreeMap<>(afterNanos));
    }

    /** Of a fault whose outage no other has prolonged. */
    public Recovery(long stallNanos, Map<String, Long> afterNanos) {
        this(stallNanos, stallNanos, afterNanos);
    }

    /** Until every kind of request was served steadily again. */
    public long slowestNanos() {
        return afterNanos.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }
}
