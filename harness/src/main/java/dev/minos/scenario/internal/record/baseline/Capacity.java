package dev.minos.scenario.internal.record.baseline;

import java.time.Duration;
import java.util.Locale;

/**
 * The load that a healthy store has borne.
 *
 * @param latency of a write that has the store to itself
 * @param perSecond the highest rate at which it acknowledged concurrent writes; the store may bear more
 */
public record Capacity(Duration latency, double perSecond) {
    /** Returns the seconds until the last of so many simultaneous requests has its response. */
    double secondsFor(double requests) {
        return Math.max(latency.toNanos() / 1e9, requests / perSecond);
    }

    String text() {
        return String.format(
                Locale.ROOT,
                "a write takes %.1f ms, and the store bears about %.0f a second",
                latency.toNanos() / 1e6,
                Math.max(1, perSecond));
    }
}
