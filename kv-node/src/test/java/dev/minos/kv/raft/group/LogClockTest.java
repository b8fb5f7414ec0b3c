package dev.minos.kv.raft.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.store.state.LogTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class LogClockTest {
    private long wallMillis = 50_000;
    private long nanos;
    private boolean hasDeadlines = true;
    private final LogClock clock =
            new LogClock(() -> Instant.ofEpochMilli(wallMillis), () -> nanos, () -> hasDeadlines);

    private void pass(long millis) {
        wallMillis += millis;
        nanos += millis * 1_000_000;
    }

    @Test
    void aJumpOfTheWallClockMovesOnlyWhatClientsSee() {
        pass(10);
        wallMillis += 90_000;
        assertEquals(new LogTime(50_010, 90_000), clock.now());
        assertEquals(Instant.ofEpochMilli(150_000), clock.onWallClock(60_000));
        wallMillis -= 100_000;
        assertEquals(new LogTime(50_010, -10_000), clock.now());
        wallMillis += 900;
        assertEquals(new LogTime(50_010, -10_000), clock.now());
    }

    @Test
    void aLeaderContinuesFromTheLastEntryEvenIfItWasAhead() {
        clock.follow(new LogTime(70_000, 0));
        clock.follow(new LogTime(1_000, 7));
        pass(10);
        assertEquals(1_010, clock.millis());
        assertEquals(Instant.ofEpochMilli(2_007), clock.onWallClock(2_000));
    }

    @Test
    void theWallClockCountsOnlyIfNoDeadlineIsInheritedOrTheEntryHasNoTime() {
        clock.follow(null);
        assertEquals(50_000, clock.millis());
        clock.follow(new LogTime(1_000, 0));
        hasDeadlines = false;
        assertEquals(50_000, clock.millis());
        // A deadline from that reading may be on its way into the log.
        wallMillis += 90_000;
        assertEquals(50_000, clock.millis());
    }

    @Test
    void aReadingBeforeAnotherLeadersEntryIsOutdated() {
        long began = nanos;
        assertFalse(clock.hasFollowedSince(began));
        pass(1);
        clock.follow(new LogTime(1_000, 0));
        assertTrue(clock.hasFollowedSince(began));
        assertFalse(clock.hasFollowedSince(nanos));
    }
}
