package dev.minos.testbed.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Condition;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.testbed.minos.MinosOptions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CatalogueTest {
    @Test
    void everyScenarioStatesWhatItMustReach() {
        List<String> without = Catalogue.scenarios().stream()
                .filter(scenario -> Stream.of(Condition.Kind.values()).noneMatch(scenario::asksFor))
                .map(Scenario::name)
                .toList();

        assertEquals(List.of(), without);
    }

    @Test
    void nodesStartWithTheOptionsOfEveryBuiltInScenario() {
        for (Scenario scenario : Catalogue.scenarios()) {
            assertNull(MinosOptions.mistake(scenario.nodeOptions(), scenario.nodes()), scenario.name());
        }
    }

    @Test
    void everyBuiltInScenarioReadsAndSaysWhatItExpects() {
        assertTrue(Catalogue.suite("quick").isPresent());
        for (Scenario scenario : Catalogue.scenarios()) {
            assertEquals(scenario.workload().modes(), scenario.expectations().keySet(), scenario.name());
            assertEquals(scenario, ScenarioFile.parse("again", Catalogue.source(scenario.name())));
        }
    }

    @Test
    void everyBuiltInScenarioIsWrittenAsAFileThatReadsTheSame() {
        for (Scenario scenario : Catalogue.scenarios()) {
            assertEquals(scenario, ScenarioFile.parse("written", ScenarioYaml.text(scenario)), scenario.name());
        }
    }

    @Test
    void consistentReadsMustBeLinearizableInTheWholeQuickSuite() {
        for (Scenario scenario : Catalogue.suite("quick").orElseThrow().scenarios()) {
            assertEquals(Expectation.LINEARIZABLE, scenario.expected("consistent"), scenario.name());
        }
    }

    @Test
    void aRunWithoutEndStopsAtWhatItForbids() {
        Scenario soak = Catalogue.scenario("soak").orElseThrow();
        assertTrue(soak.timing().endless());
        assertEquals(Set.of("consistent"), soak.stopAt());
        assertEquals(soak, ScenarioFile.parse("soak.yaml", ScenarioYaml.text(soak)));
        Scenario shorter = soak.withTime(Duration.ofMinutes(5));
        assertTrue(shorter.timing().endless());
        assertEquals(shorter, ScenarioFile.parse("soak.yaml", ScenarioYaml.text(shorter)));
        assertFalse(Catalogue.scenario("healthy").orElseThrow().timing().endless());
    }
}
