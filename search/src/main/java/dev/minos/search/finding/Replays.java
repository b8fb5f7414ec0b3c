package dev.minos.search.finding;

import dev.minos.search.generate.StoreProfile;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Replays and shrinks findings within their share of the time of a search. It is thread-safe. */
public final class Replays {
    /** Replays are made even if the time is over, but for no longer than this. */
    static final Duration CONFIRMATION = Duration.ofSeconds(90);

    /** A replay includes a start. A store with a long failover gets that time, if it is more. */
    private static final long FAILOVERS_IN_A_REPLAY = 4;

    private static final Duration SHRINKING = Duration.ofMinutes(3);
    private static final Duration LEAST_SHRINKING = Duration.ofSeconds(90);

    private final Settings settings;
    private final Findings findings;
    private final AtomicLong newNanos = new AtomicLong();
    private final AtomicLong knownNanos = new AtomicLong();

    /** How long it may take to reproduce one finding, and whether that is enough to shrink it. */
    public record Time(Duration time, boolean shrinks) {}

    /** These are the settings of the search. */
    public record Settings(Duration time, int replays, boolean stopsAtFinding) {}

    public Replays(Settings settings, Findings findings) {
        this.settings = settings;
        this.findings = findings;
    }

    /** Returns the finding after its replays. */
    public Entry.Finding run(Findings.Found found, boolean mayDelay, Time allowed)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        Entry.Finding result = findings.reproduce(found.finding(), found.kind(), mayDelay, allowed, settings.replays());
        (found.isNew() ? newNanos : knownNanos).addAndGet(System.nanoTime() - began);
        return result;
    }

    /** Returns the time for shrinking episodes that look like known findings: a tenth of a search, or zero. */
    public Time forKnown(Duration left) {
        Duration time =
                Collections.min(List.of(settings.time().dividedBy(10).minusNanos(knownNanos.get()), left, SHRINKING));
        boolean shrinks = settings.replays() > 0 && time.compareTo(LEAST_SHRINKING.dividedBy(3)) >= 0;
        return new Time(shrinks ? time : Duration.ZERO, shrinks);
    }

    /** Shrinking gets a fifth of a search, or the rest of one that ends with this finding. */
    public Time forNew(Duration left, StoreProfile profile) {
        Duration share =
                settings.stopsAtFinding() ? left : settings.time().dividedBy(5).minusNanos(newNanos.get());
        Duration time = Collections.min(List.of(share, left, SHRINKING));
        Duration replaying = Duration.ofMillis(profile.failover() * FAILOVERS_IN_A_REPLAY * settings.replays());
        boolean shrinks = time.compareTo(LEAST_SHRINKING) >= 0 && time.compareTo(replaying) >= 0;
        return new Time(shrinks ? time : Collections.max(List.of(CONFIRMATION, replaying)), shrinks);
    }
}
