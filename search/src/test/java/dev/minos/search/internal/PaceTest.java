package dev.minos.search.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.Clause;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PaceTest {
    @Test
    void oneLongStallDoesNotLengthenTheEpisodesButTwoDo() {
        Pace pace = new Pace(3_000);
        pace.add(16_000);
        assertEquals(Duration.ofSeconds(3), pace.failover());
        pace.add(9_000);
        assertEquals(Duration.ofSeconds(9), pace.failover());
    }

    @Test
    void timeoutsGrowWhileNoWriteSucceedsAndShrinkAfterwards() {
        Pace pace = new Pace(0);
        Set<Clause.Kind> starved = Set.of(Clause.Kind.TOO_FEW_READS, Clause.Kind.TOO_FEW_WRITES);
        pace.adaptTimeout(Set.of(Clause.Kind.TOO_FEW_READS));
        assertEquals(Duration.ZERO, pace.leastTimeout());
        for (int seconds : new int[] {1, 2, 4, 4}) {
            pace.adaptTimeout(starved);
            assertEquals(Duration.ofSeconds(seconds), pace.leastTimeout());
        }
        assertEquals(Duration.ofSeconds(4), pace.failover());
        for (int i = 0; i < 100; i++) {
            pace.adaptTimeout(Set.of());
        }
        assertEquals(Duration.ZERO, pace.leastTimeout());
    }
}
