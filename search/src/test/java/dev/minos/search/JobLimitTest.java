package dev.minos.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.internal.execute.reuse.MachineUse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JobLimitTest {
    private static final long GIB = 1L << 30;

    private JobLimit limit = new JobLimit(1, 256, true);
    private boolean isHeavy;

    /** Simulates jobs whose clusters take so long to start, and returns how many run at the end. */
    private int simulate(int cores, long gibibytes, double coresOfAJob, int startSeconds, int seconds) {
        int started = 0;
        for (int second = 0, starting = 0; second < seconds; second++) {
            int running = limit.allowed();
            starting = started < running ? starting + 1 : 0;
            started = starting == 0 || starting > startSeconds ? running : started;
            double utilization = Math.min(1, running * coresOfAJob / cores);
            limit.learn(
                    new MachineUse(cores, utilization, running * GIB, (gibibytes - running) * GIB),
                    running,
                    started,
                    isHeavy);
        }
        return limit.allowed();
    }

    @ParameterizedTest
    @CsvSource({"0.3, 2", "0.7, 10", "1.5, 1", "4, 20"})
    void aMachineOf32CoresIsFilledWithinTwoMinutes(double coresOfAJob, int startSeconds) {
        double used = simulate(32, 256, coresOfAJob, startSeconds, 120) * coresOfAJob;
        assertTrue(used >= 24 && used < 30, used + " cores");
    }

    @Test
    void aStoreThatStartsSlowlyButMostlyWaitsGetsMoreJobs() {
        assertEquals(1, simulate(2, 24, 0.4, 20, 20));
        assertEquals(4, simulate(2, 24, 0.4, 20, 90));
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "2, 1, 1", "2, 3, 3", "32, 1, 16"})
    void aHeavyStoreGetsOneJobForTwoCoresUnlessTheUserAsksForMore(int cores, int asked, int jobs) {
        limit = new JobLimit(asked, 256, true);
        isHeavy = true;
        assertEquals(jobs, simulate(cores, 256, 0.1, 1, 120));
    }

    @ParameterizedTest
    @CsvSource({
        "256, 0.3, 20, true",
        // The store is still working, or the memory is short.
        "256, 0.9, 20, false",
        "256, 0.3, 0, false",
        // --jobs is exact.
        "1, 0.3, 20, false"
    })
    void aJobThatOnlyWaitsIsReplaced(int most, double utilization, long freeGib, boolean expected) {
        MachineUse machine = new MachineUse(2, utilization, GIB, freeGib * GIB);
        assertEquals(expected, new JobLimit(1, most, true).mayReplace(machine, 1));
    }

    @Test
    void aLightOpeningAdmitsNoMoreJobsThanCores() {
        assertEquals(2, simulate(2, 24, 0.3, 1, 25));
    }

    @Test
    void anEvenLoadFillsTheMachineAtOnce() {
        limit = new JobLimit(1, 256, false);
        assertEquals(4, simulate(2, 24, 0.4, 1, 15));
    }

    @Test
    void aBusyStoreGetsNoSecondJob() {
        assertEquals(1, simulate(2, 24, 1.6, 1, 120));
    }

    @Test
    void memoryBoundsTheJobs() {
        assertEquals(6, simulate(32, 8, 0.3, 1, 120));
    }

    @Test
    void aSaturatedMachineEndsNoJob() {
        assertEquals(4, simulate(2, 24, 0.4, 1, 60));
        assertEquals(4, simulate(2, 24, 3, 1, 120));
    }

    @Test
    void noJobIsAddedAgainAfterClustersHaveDisturbedEachOther() {
        assertEquals(4, simulate(2, 24, 0.4, 1, 60));
        assertTrue(limit.giveUp());
        assertEquals(1, simulate(2, 24, 0.4, 1, 60));
        assertFalse(limit.giveUp());
    }
}
