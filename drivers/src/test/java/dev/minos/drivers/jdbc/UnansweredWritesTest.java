package dev.minos.drivers.jdbc;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class UnansweredWritesTest {
    private static final long MILLI = Duration.ofMillis(1).toNanos();

    private final UnansweredWrites writes = new UnansweredWrites();

    /** Offers a write every 50 ms, of which none is answered. Returns how many were sent. */
    private int offer(long fromMillis, long toMillis) {
        int sent = 0;
        for (long millis = fromMillis; millis < toMillis; millis += 50) {
            if (writes.admit(millis * MILLI)) {
                writes.add();
                sent++;
            }
        }
        return sent;
    }

    @Test
    void twoMinutesWithoutAStandbyLeaveAThirdOfPostgresConnectionsFree() {
        int sent = offer(0, 120_000);
        assertTrue(sent > UnansweredWrites.LIMIT && sent < 67, "sent " + sent);
    }

    @Test
    void onlyTheEndOfTheLatestWriteAdmitsTheNextAtOnce() {
        offer(0, 600_000);
        assertTrue(writes.admit(605_000 * MILLI));
        assertTrue(writes.admit(610_000 * MILLI));
        writes.ended(605_000 * MILLI);
        assertFalse(writes.admit(610_001 * MILLI));
        writes.ended(610_000 * MILLI);
        assertTrue(writes.admit(610_002 * MILLI));
        assertFalse(writes.admit(610_003 * MILLI));
    }

    @Test
    void aWriteIsTriedEveryFiveSecondsAndItsSuccessEndsTheLimit() {
        offer(0, 600_000);
        assertTrue(writes.admit(605_000 * MILLI));
        assertFalse(writes.admit(605_001 * MILLI));
        writes.clear();
        assertTrue(writes.admit(605_002 * MILLI));
    }
}
