package dev.minos.scenario.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class WriteGapsTest {
    private final AtomicLong nanos = new AtomicLong();
    private final WriteGaps gaps = new WriteGaps(nanos::get);

    @Test
    void theStartOfAClusterIsNoGap() {
        nanos.set(100);
        assertEquals(0, gaps.current().toNanos());
        gaps.acknowledged();
        assertEquals(0, gaps.longest().toNanos());
    }

    @Test
    void aGapBeginsAtTheLatestFaultOrWriteAndCountsOnceAWriteHasEndedIt() {
        gaps.faultStruck();
        nanos.set(50);
        gaps.faultStruck();
        nanos.set(80);
        assertEquals(30, gaps.current().toNanos());
        assertEquals(0, gaps.longest().toNanos());

        gaps.acknowledged();
        nanos.set(90);
        gaps.acknowledged();

        assertEquals(0, gaps.current().toNanos());
        assertEquals(30, gaps.longest().toNanos());
    }
}
