package dev.minos.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.testbed.builtin.Catalogue;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BuiltInConditionsTest {
    @Test
    void everyScenarioStatesWhatItMustReach() {
        List<String> without = Catalogue.scenarios().stream()
                .filter(scenario -> Stream.of(Condition.Kind.values()).noneMatch(scenario::asksFor))
                .map(Scenario::name)
                .toList();

        assertEquals(List.of(), without);
    }
}
