package dev.minos.search.internal;

import dev.minos.scenario.internal.generate.StoreProfile;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** How long a search may take to reproduce a finding, and whether that is enough to shrink it. */
record ReplayTime(Duration time, boolean shrinks) {
    /** Replays are made even if the time is over, but for no longer than this. */
    static final Duration CONFIRMATION = Duration.ofSeconds(90);

    /** A replay includes a start. A store with a long failover gets that time, if it is more. */
    private static final long FAILOVERS_IN_A_REPLAY = 4;

    private static final Duration SHRINKING = Duration.ofMinutes(3);
    private static final Duration LEAST_SHRINKING = Duration.ofSeconds(90);

    /** Returns the time for shrinking episodes that look like known findings: a tenth of a search, or zero. */
    static ReplayTime ofKnown(Search.Settings settings, Duration left, Duration spent) {
        Duration time = Collections.min(List.of(settings.time().dividedBy(10).minus(spent), left, SHRINKING));
        boolean shrinks = settings.replays() > 0 && time.compareTo(LEAST_SHRINKING.dividedBy(3)) >= 0;
        return new ReplayTime(shrinks ? time : Duration.ZERO, shrinks);
    }

    /**
     * Shrinking gets a fifth of a search, or the rest of one that ends with this finding.
     *
     * @param spent on earlier findings
     */
    static ReplayTime of(Search.Settings settings, Duration left, Duration spent, StoreProfile profile) {
        Duration share =
                settings.stopsAtFinding() ? left : settings.time().dividedBy(5).minus(spent);
        Duration time = Collections.min(List.of(share, left, SHRINKING));
        Duration replaying = Duration.ofMillis(profile.failover() * FAILOVERS_IN_A_REPLAY * settings.replays());
        boolean shrinks = time.compareTo(LEAST_SHRINKING) >= 0 && time.compareTo(replaying) >= 0;
        return new ReplayTime(shrinks ? time : Collections.max(List.of(CONFIRMATION, replaying)), shrinks);
    }
}
