package dev.minos.scenario.internal.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How often the passes that confirm a fix are reached by a store that was not fixed. */
final class RateTest {
    private static final int ATTEMPTS = 20_000;

    /** With all or one of n failed, the bound is the nth root of 0.05, or one less that of 0.95. */
    @ParameterizedTest
    @CsvSource({
        "3, 3, 0.3684, 7",
        "2, 3, 0.1354, 21",
        "1, 3, 0.0170, 176",
        "1, 1, 0.05, 59",
        "9, 10, 0.6058, 4",
        "1000, 1000, 0.9970, 1"
    })
    void thePassesFollowFromTheLowerBound(int failed, int replays, double bound, int passes) {
        Rate rate = new Rate(failed, 0, replays);
        assertEquals(bound, rate.lowerBound(), 1e-4);
        assertEquals(passes, rate.passesNeeded());
    }

    /** An attempt is the replays, and then the passes if one of them has failed. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5, 10, 30})
    void aSimulatedStoreIsRarelyCalledFixedAtAnyRate(int replays) {
        SplittableRandom random = new SplittableRandom(replays);
        int[] passes = passes(replays);
        for (double chance : new double[] {0.001, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.5, 0.7, 0.9, 0.99}) {
            int confirmations = 0;
            int fixed = 0;
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                int failed = 0;
                for (int run = 0; run < replays; run++) {
                    failed += random.nextDouble() < chance ? 1 : 0;
                }
                int passed = 0;
                while (failed > 0 && passed < passes[failed] && random.nextDouble() >= chance) {
                    passed++;
                }
                confirmations += failed > 0 ? 1 : 0;
                fixed += failed > 0 && passed == passes[failed] ? 1 : 0;
            }
            String result = fixed + " of " + confirmations + " confirmations passed at " + chance;
            assertTrue(fixed < 0.05 * ATTEMPTS, result);
            // This also holds for a user who repeats the replays until one fails, unless failures are very rare.
            assertTrue(chance < 0.1 || fixed < 0.05 * confirmations, result);
        }
    }

    @Test
    void theExactProbabilityIsBelowFivePercentAtEveryRate() {
        for (int replays : IntStream.concat(IntStream.rangeClosed(1, 30), IntStream.of(100, 200))
                .toArray()) {
            int[] passes = passes(replays);
            for (double chance = 0.001; chance < 0.95; chance += 0.001) {
                double fixed = 0;
                double ofCount = Math.pow(1 - chance, replays);
                for (int failed = 1; failed <= replays; failed++) {
                    ofCount *= (replays - failed + 1.0) / failed * chance / (1 - chance);
                    fixed += ofCount * Math.pow(1 - chance, passes[failed]);
                }
                assertTrue(fixed < 0.05, fixed + " at a rate of " + chance + " with " + replays + " replays");
            }
        }
    }

    private static int[] passes(int replays) {
        return IntStream.rangeClosed(0, replays)
                .map(failed -> failed == 0 ? 0 : new Rate(failed, 0, replays).passesNeeded())
                .toArray();
    }
}
