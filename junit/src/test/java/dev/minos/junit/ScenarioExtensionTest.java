package dev.minos.junit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.testbed.Testbed;
import dev.minos.testing.harness.RunResultBuilder;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

final class ScenarioExtensionTest {
    private static RunResult ended(Conclusion conclusion, Cause cause) throws IOException {
        return new RunResultBuilder(Testbed.scenario("healthy", "minos"), Path.of("runs/here"))
                .ended(conclusion, cause, "A sentence.")
                .build();
    }

    private static String failure(RunResult result) {
        return String.valueOf(assertThrows(AssertionFailedError.class, () -> ScenarioExtension.judge(result, 7))
                .getMessage());
    }

    @Test
    void asExpectedIsGreen() throws IOException {
        ScenarioExtension.judge(ended(Conclusion.EXPECTED, Cause.NONE), 7);
    }

    @Test
    void violatedIsAFailureThatNamesTheReport() throws IOException {
        RunResult violated = ended(Conclusion.VIOLATED, Cause.ANOMALY);
        String said = failure(violated);
        assertTrue(said.startsWith("healthy is violated: A sentence."), said);
        assertTrue(said.contains("Seed 7; report: "), said);
        assertTrue(said.endsWith(Path.of("runs", "here", "report.html").toString()), said);
    }

    @Test
    void unknownIsNeverGreen() throws IOException {
        RunResult unknown = ended(Conclusion.UNKNOWN, Cause.INCONCLUSIVE);
        String said = failure(unknown);
        assertTrue(said.contains("unknown, which is not a pass"), said);
    }

    @Test
    void aTestbedThatFailedIsAnErrorAndNoFailure() throws IOException {
        RunResult failed = ended(Conclusion.FAILED, Cause.TESTBED_FAILURE);
        assertThrows(IOException.class, () -> ScenarioExtension.judge(failed, 7));
    }
}
