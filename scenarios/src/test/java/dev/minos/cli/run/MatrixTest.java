package dev.minos.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.ScenarioFile;
import dev.minos.testing.harness.ModeResultBuilder;
import dev.minos.testing.harness.RunResultBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MatrixTest {
    private static final String SCENARIO = """
            name: some
            description: A row of the table.
            nodes: 1
            workload: {keys: 1, clients: [{count: 1, rate: 1, mix: {write: 1, consistent-read: 1}}]}
            time: 1s
            expect: {consistent: linearizable}
            """;

    @Test
    void aModeOfOneScenarioInTenHasAColumn() {
        assertEquals(
                List.of(
                        "scenario rare consistent operations outcome",
                        "some linearizable - 7 as expected",
                        "some - linearizable 7 as expected"),
                firstLines(10));
    }

    @Test
    void aRarerModeHasALineBelowItsScenario() {
        assertEquals(
                List.of("scenario consistent operations outcome", "some - 7 as expected", " rare: linearizable"),
                firstLines(11));
    }

    private static List<String> firstLines(int scenarios) {
        List<RunResult> results = new ArrayList<>(Collections.nCopies(scenarios, result("consistent")));
        results.set(0, result("rare"));
        return new Matrix(false)
                .of(results, Map.of())
                .replaceAll(" +", " ")
                .lines()
                .limit(3)
                .toList();
    }

    private static RunResult result(String name) {
        ModeResult mode = new ModeResultBuilder(name, ModeResult.Word.LINEARIZABLE, Expectation.LINEARIZABLE).build();
        return new RunResultBuilder(ScenarioFile.parse("some.yaml", SCENARIO), Path.of("some"))
                .operations(7)
                .modes(List.of(mode))
                .build();
    }
}
