package dev.minos.scenario.internal.judge.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.testing.harness.ModeResultBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModeStatusTest {
    @ParameterizedTest
    @CsvSource({
        "LINEARIZABLE, ANY, 0, linearizable",
        "KEPT, KEPT, 0, holds",
        "UNKNOWN, LINEARIZABLE, 0, unknown",
        "VIOLATED, LINEARIZABLE, 0, violated (unexpected)",
        "VIOLATED, KEPT, 0, violated (unexpected)",
        "VIOLATED, VIOLATION, 3, stale reads (expected)",
        "VIOLATED, ANY, 3, stale reads (allowed)"
    })
    void aViolationIsLabelledByItsExpectation(ModeResult.Word word, Expectation expected, long stale, String text) {
        ModeResult.StaleReads reads = new ModeResult.StaleReads(10, stale, 0, 0, 0, 0);
        ModeResult mode = new ModeResultBuilder("default", word, expected)
                .staleness(reads)
                .build();
        assertEquals(text, ModeStatus.of(mode, false, Conclusion.EXPECTED).text());
    }

    @Test
    void lostWritesAreNeverCalledAllowed() {
        ModeResult mode = new ModeResultBuilder("stale", ModeResult.Word.VIOLATED, Expectation.ANY).build();
        assertEquals(
                "lost writes (unexpected)",
                ModeStatus.of(mode, true, Conclusion.VIOLATED).text());
        assertEquals(
                "lost writes (expected)",
                ModeStatus.of(mode, true, Conclusion.EXPECTED).text());
    }
}
