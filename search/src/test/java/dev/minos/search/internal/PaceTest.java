package dev.minos.search.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.minos.scenario.Clause;
import dev.minos.scenario.internal.generate.Generator;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PaceTest {
    @Test
    void oneLongStallDoesNotLengthenTheEpisodesButTwoDo() {
        Pace pace = new Pace(3_000, Generator.LONGEST_ELECTION);
        pace.add(16_000);
        assertEquals(Duration.ofSeconds(3), pace.failover());
        pace.add(9_000);
        assertEquals(Duration.ofSeconds(9), pace.failover());
    }

    @Test
    void aStallWithoutANewLeaderIsNoFailover() {
        Pace pace = new Pace(0, Generator.LONGEST_FAILOVER);
        pace.learn(464, 1_200, 0L);
        assertFalse(pace.hasMeasured());
        pace.learn(464, 1_200, 600L);
        assertEquals(Duration.ofMillis(464), pace.failover());
    }

    @Test
    void aFailoverLastsUntilTheNewLeaderIfTheOldOneWentOnServing() {
        Pace pace = new Pace(464, Generator.LONGEST_FAILOVER);
        pace.learn(12_000, 31_100, 31_000L);
        assertEquals(Duration.ofSeconds(31), pace.failover());
    }

    @Test
    void timeoutsGrowWhileNoWriteSucceedsAndShrinkAfterwards() {
        Pace pace = new Pace(0, Generator.LONGEST_ELECTION);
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
