package dev.minos.bugs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Plan;
import dev.minos.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class JepsenNemesisTest {
    @Test
    void eachTestFollowsFromItsSeedAndNumberAlone() {
        List<Scenario> tests = LongStream.of(1, 2, 3, Long.MAX_VALUE, 2)
                .mapToObj(number -> JepsenNemesis.test(101, number))
                .toList();
        assertEquals(tests.get(1).plan(), tests.get(4).plan());
        assertEquals(4, tests.stream().map(Scenario::plan).distinct().count());
        assertTrue(
                tests.stream().map(test -> test.workload().clients()).distinct().count() > 1);
    }

    @Test
    void everySeedGivesAPlanWithAFaultOnEachTimeline() {
        for (long seed = 1; seed <= 200; seed++) {
            int faults =
                    JepsenNemesis.plan(seed, Duration.ofSeconds(60)).steps().size();
            assertTrue(faults >= 3, "seed " + seed);
        }
    }

    /** A fault is held from the end of its injection, so one at a fixed time could meet the one before it. */
    @Test
    void aClockFaultWaitsUntilTheOneBeforeItHasEnded() {
        int later = 0;
        for (long seed = 1; seed <= 200; seed++) {
            Plan plan = JepsenNemesis.plan(seed, Duration.ofSeconds(60));
            List<Plan.Step> steps = plan.steps();
            int[] clocks = IntStream.range(0, steps.size())
                    .filter(i -> steps.get(i).fault().line().startsWith("clock "))
                    .toArray();
            for (int i = 1; i < clocks.length; i++, later++) {
                assertEquals(Plan.Start.THEN, steps.get(clocks[i]).start(), plan.lines()::toString);
                assertEquals(clocks[i - 1], clocks[i] - 1, plan.lines()::toString);
            }
            assertTrue(plan.length().compareTo(Duration.ofSeconds(60)) <= 0, plan.lines()::toString);
        }
        assertTrue(later > 200, "later clock faults: " + later);
    }
}
