package dev.minos.testbed.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.Condition;
import dev.minos.scenario.Scenario;
import java.util.List;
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
}
