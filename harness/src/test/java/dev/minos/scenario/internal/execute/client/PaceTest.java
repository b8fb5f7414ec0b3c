package dev.minos.scenario.internal.execute.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Load;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PaceTest {
    private final Pace pace = new Pace(new Load(10, 100));

    private double rate(int stated) {
        SplittableRandom random = new SplittableRandom(1);
        return 1e9
                / LongStream.generate(() -> pace.intervalNanos(stated, random))
                        .limit(100_000)
                        .average()
                        .orElseThrow();
    }

    /** A machine that other work keeps this busy, and on which the full load would take this share. */
    private void runOn(double otherWork, double fullLoad) {
        for (int i = 0; i < 15; i++) {
            pace.adjust(Math.min(1, otherWork + fullLoad * rate(100) / 100), 1);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 0.2, 100", "0, 1, 60", "0.2, 2, 20", "0, 50, 10", "1, 0.2, 10", "NaN, 1, 100"})
    void settlesAtWhatTheMachineSustainsWithinItsBounds(double otherWork, double fullLoad, double expected) {
        runOn(otherWork, fullLoad);
        assertEquals(expected, rate(100), 1);
    }

    @Test
    void easesOffForARestartAndComesBack() {
        runOn(0, 1);
        runOn(0.9, 1);
        assertEquals(10, rate(100), 1);
        runOn(0, 1);
        assertEquals(60, rate(100), 1);
        assertTrue(pace.meanPercent() > 30 && pace.meanPercent() < 50, pace.meanPercent() + "%");
    }

    @Test
    void anOutageIsNoReasonToSpeedUp() {
        runOn(0, 2);
        pace.adjust(0.05, 0);
        assertEquals(30, rate(100), 1);
    }

    @Test
    void slowClientsAndClosedLoopsKeepTesting() {
        runOn(1, 1);
        assertEquals(5, rate(20), 0.1);
        assertEquals(2, rate(2), 0.1);
        assertEquals(0, pace.intervalNanos(0, new SplittableRandom(1)));
    }

    @Test
    void withoutALoadTheStatedRateIsKeptExactly() {
        Pace stated = new Pace(null);
        stated.adjust(1, 1);
        assertEquals(20_000_000, stated.intervalNanos(50, new SplittableRandom(1)));
        assertEquals(100, stated.meanPercent());
    }
}
