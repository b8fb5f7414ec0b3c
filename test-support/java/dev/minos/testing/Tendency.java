package dev.minos.testing;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A claim that holds for most seeds, and is therefore asserted as a rate over fixed seeds. A change to the code under test
 * draws the sample anew: a claim that holds for 98 % of all seeds then fails about once in 1,000 changes, and one that holds
 * for 70 % passes about once in 400.
 */
public record Tendency(String name, Check check) {
    private static final int SEEDS = 40;
    private static final int MOST_MISSES = 4;

    /** A failed assertion is a miss. An exception fails the test at once. */
    public interface Check {
        void run(long seed) throws Exception;
    }

    /** Each must hold for 36 of 40 seeds. All get one seed before any gets the next, so that they can share work. */
    public static void assertForMostSeeds(Tendency... tendencies) throws Exception {
        Map<Tendency, Map<Long, AssertionError>> misses = new LinkedHashMap<>();
        for (long seed : new SplittableRandom(1).longs(SEEDS).toArray()) {
            for (Tendency tendency : tendencies) {
                try {
                    tendency.check.run(seed);
                } catch (AssertionError miss) {
                    misses.computeIfAbsent(tendency, first -> new LinkedHashMap<>())
                            .put(seed, miss);
                }
            }
        }
        assertAll(Stream.of(tendencies).map(one -> () -> one.assertRate(misses.getOrDefault(one, Map.of()))));
    }

    private void assertRate(Map<Long, AssertionError> misses) {
        String rate = name + ": " + (SEEDS - misses.size()) + " of " + SEEDS + " seeds";
        System.out.println(rate);
        assertTrue(misses.size() <= MOST_MISSES, () -> rate + "; the others: " + misses);
    }
}
