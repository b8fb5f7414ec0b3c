package dev.minos.kv.raft.group;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class StandstillTest {
    private final Standstill standstill = new Standstill(Duration.ofSeconds(3), Duration.ofSeconds(1));

    @Test
    void slowProgressIsNoStandstill() {
        for (int second = 4; second < 100; second++) {
            assertFalse(standstill.observe(second / 4, true));
        }
    }

    @Test
    void onlyTimeInWhichWorkWaitsCounts() {
        for (int second = 0; second < 13; second++) {
            assertFalse(standstill.observe(5, second >= 10));
        }
        assertTrue(standstill.observe(5, true));
        assertFalse(standstill.observe(6, true));
    }
}
