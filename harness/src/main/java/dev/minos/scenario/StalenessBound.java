package dev.minos.scenario;

import dev.minos.fault.internal.support.Durations;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Whether the reads of a mode kept the staleness bound that the system or the scenario claims for it.
 *
 * @param limit how long before a read began its value may have been overwritten
 * @param reason why the bound is unknown or unchecked; otherwise null
 */
public record StalenessBound(
        Duration limit, Status status, @Nullable String reason) {
    /** The result of the check. */
    public enum Status {
        HOLDS,
        /** Fails the run, whatever the scenario expects of the mode. */
        VIOLATED,
        /** Makes the run inconclusive. */
        UNKNOWN,
        /** The system claims the bound, but this run cannot test it. The run says so, and may pass. */
        UNCHECKED;

        /** As written in files. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The limit and the status, such as {@code 3s holds}. */
    public String text() {
        return Durations.text(limit) + " " + status.text();
    }
}
