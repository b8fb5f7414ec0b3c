package dev.minos.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Plan;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.search.BuiltIn;
import dev.minos.search.generate.Repertoire;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class NightlyTest {
    @Test
    void theSeedDecidesEverything() {
        Suite suite = Nightly.suite(Repertoire.complete(BuiltIn::scenario), 7, Duration.ofHours(3));
        assertEquals(suite, Nightly.suite(Repertoire.complete(BuiltIn::scenario), 7, Duration.ofHours(3)));
        assertNotEquals(suite, Nightly.suite(Repertoire.complete(BuiltIn::scenario), 8, Duration.ofHours(3)));
        assertTrue(suite.scenarios().size() > 100);
        assertEquals(
                1,
                Nightly.suite(Repertoire.complete(BuiltIn::scenario), 7, Duration.ofSeconds(1))
                        .scenarios()
                        .size());
    }

    @Test
    void everyScenarioBreaksSomethingAndCanBeWrittenAndReadAgain() {
        Set<String> faults = new HashSet<>();
        Set<String> work = new HashSet<>();
        for (Scenario scenario : Nightly.suite(Repertoire.complete(BuiltIn::scenario), 3, Duration.ofHours(3))
                .scenarios()) {
            assertEquals(scenario, ScenarioFile.parse("swarm.yaml", ScenarioYaml.text(scenario)));
            assertFalse(scenario.plan().steps().isEmpty(), scenario::toString);
            boolean inside = scenario.plan().lines().stream().anyMatch(line -> line.contains(" appends "));
            assertTrue(!inside || "true".equals(scenario.nodeOptions().get("failpoints")), scenario::toString);
            for (Plan.Step step : scenario.plan().steps()) {
                faults.add(step.fault().line());
                faults.add(step.fault().line().split(" ", 2)[0]);
            }
            work.add(scenario.workload().kind().word());
        }
        assertTrue(
                faults.containsAll(Set.of("kill it", "kill all", "partition ring", "lose", "delay", "remove", "clock")),
                faults::toString);
        assertTrue(work.containsAll(Set.of("registers", "counter", "set", "lock", "watch", "pages")), work::toString);
    }
}
