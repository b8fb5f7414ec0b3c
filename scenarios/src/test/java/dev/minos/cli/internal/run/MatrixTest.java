package dev.minos.cli.internal.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Observations;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.RunConditions;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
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
        ModeResult mode = new ModeResult(
                name,
                ModeResult.Word.LINEARIZABLE,
                Expectation.LINEARIZABLE,
                new ModeResult.Size(7, 1, 0, 0, "zones"),
                null,
                List.of(),
                null,
                null,
                List.of(),
                Map.of(),
                new ModeResult.Subject(name + " reads", "", null, true, false));
        return new RunResult(
                ScenarioFile.parse("some.yaml", SCENARIO),
                Path.of("some"),
                Conclusion.EXPECTED,
                "",
                7,
                List.of(mode),
                List.of(),
                OnlineResult.NONE,
                Duration.ZERO,
                LostWrites.NONE,
                List.of(),
                RunConditions.NONE,
                Cause.NONE,
                Observations.NONE);
    }
}
