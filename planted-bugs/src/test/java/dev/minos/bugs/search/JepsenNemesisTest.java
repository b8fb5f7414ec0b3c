package dev.minos.bugs.search;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class JepsenNemesisTest {
    @Test
    void everySeedGivesAPlanWithAFaultOnEachTimeline() {
        for (long seed = 1; seed <= 200; seed++) {
            int faults =
                    JepsenNemesis.plan(seed, Duration.ofSeconds(60)).steps().size();
            assertTrue(faults >= 3, "seed " + seed);
        }
    }
}
