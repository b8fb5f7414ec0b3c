package dev.minos.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.yaml.FileMistakeException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A step's {@code until} in scenario files. */
final class StepConditionTest {
    private static final String SCENARIO = """
            name: conditional
            description: Steps that last until writes were acknowledged.
            nodes: 3
            workload:
              keys: 3
              clients:
                - {count: 3, mix: {write: 1, consistent-read: 1}}
            time: 3s
            schedule:
              - {fault: kill n1, for: 1s, until: {writes: 50, within: 7s}}
              - {wait: 2s, until: {writes: 5, within: 3s}}
            expect: {consistent: linearizable}
            """;

    @Test
    void isReadAndRecorded() {
        Scenario scenario = ScenarioFile.parse("f.yaml", SCENARIO);
        assertEquals(
                new Step.Until(50, Duration.ofSeconds(7)),
                scenario.schedule().get(0).until());
        assertEquals(scenario, ScenarioFile.parse("again.yaml", ScenarioYaml.text(scenario)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            within: 7s               | within: 1s                                     | must be longer
            writes: 50               | writes: 0                                      | writes
            writes: 50               | write: 50                                      | Did you mean 'writes'
            ', within: 7s'           | ''                                             | within
            {writes: 50, within: 7s} | default                                        | until
            for: 1s                  | for: 5s, pattern: periodic, rest: 1s, hold: 1s | fixed length
            """)
    void aMistakeNamesItsLine(String from, String to, String words) {
        FileMistakeException e = assertThrows(
                FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", SCENARIO.replace(from, to)));
        String message = String.valueOf(e.getMessage());
        assertTrue(message.startsWith("f.yaml:10") && message.contains(words), message);
    }
}
