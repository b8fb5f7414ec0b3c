package dev.minos.drivers.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ActivityTest {
    private final Activity activity = new Activity(List.of("n0", "n1", "n2"), 0);

    private void deliver(String from, String to, long millis) {
        activity.delivered(from, to, millis * 1_000_000);
    }

    @Test
    void aLeaderIsAheadOfAFollowerThatSendsMore() {
        deliver("n2", "n0", 0);
        deliver("n2", "n1", 0);
        for (int millis = 1; millis < 100; millis++) {
            deliver("n1", "n2", millis);
        }

        assertEquals("n2", activity.busiest());
    }

    @Test
    void aFewHeartbeatsOutweighTheHeavyTrafficOfAnEarlierLeader() {
        for (int millis = 0; millis < 5_000; millis++) {
            deliver("n0", "n1", millis);
            deliver("n0", "n2", millis);
        }
        assertEquals("n0", activity.busiest());

        for (int millis = 6_000; millis <= 6_300; millis += 100) {
            deliver("n2", "n0", millis);
            deliver("n2", "n1", millis);
        }
        assertEquals("n2", activity.busiest());
    }
}
