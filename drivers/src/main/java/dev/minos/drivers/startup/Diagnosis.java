package dev.minos.drivers.startup;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Why a cluster is not ready.
 *
 * @param location file and line of the rule that is not met; empty if the file is not in doubt
 * @param shown the response that shows it
 * @param grace how long it must persist to count as a mistake in the file; null if a slow start can explain it
 */
record Diagnosis(
        String location,
        String sentence,
        StatusResponse shown,
        @Nullable Duration grace) {
    /** The response itself shows the mistake. */
    static final Duration CERTAIN = Duration.ofSeconds(2);
    /** A store could respond like this in its first moments. */
    static final Duration LIKELY = Duration.ofSeconds(10);

    String text() {
        return (location.isEmpty() ? "" : location + ": ") + sentence + "\n" + shown.text();
    }
}
