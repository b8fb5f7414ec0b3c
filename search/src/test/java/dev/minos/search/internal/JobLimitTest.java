package dev.minos.search.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Saturation;
import dev.minos.scenario.internal.generate.StoreProfile;
import dev.minos.scenario.internal.reuse.MachineUse;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JobLimitTest {
    private static final long GIB = 1L << 30;

    private JobLimit limit = new JobLimit(1, 256, true);

    /** Simulates jobs whose clusters take so long to start, and returns how many run at the end. */
    private int simulate(int cores, long gibibytes, double coresOfAJob, int startSeconds, int seconds) {
        int started = 0;
        for (int second = 0, starting = 0; second < seconds; second++) {
            int running = limit.allowed();
            starting = started < running ? starting + 1 : 0;
            started = starting == 0 || starting > startSeconds ? running : started;
            double utilization = Math.min(1, running * coresOfAJob / cores);
            limit.learn(
                    new MachineUse(cores, utilization, running * GIB, (gibibytes - running) * GIB), running, started);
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
    @CsvSource({"2, 5500, 2400, 1", "2, 5500, 30000, 4", "2, 0, 1200, 4", "32, 5500, 2400, 17"})
    void idleProcessorsAdmitOnlyAsManyJobsAsCanRestartAtOnce(int cores, long cpuMillis, long failover, int jobs) {
        limit.learnRestart(cores, profile(cpuMillis, failover), false);
        assertEquals(jobs, simulate(cores, 256, 0.4, 1, 120));
    }

    private static StoreProfile profile(long cpuMillis, long failover) {
        return StoreProfile.assumed(failover, 0, 0).after(new StoreProfile.Start(1, cpuMillis));
    }

    @Test
    void workThatKeepsTheNodesUpAdmitsAJobForEachCoreButNotItsRestarts() {
        limit.learnRestart(2, profile(5_500, 2_400), true);
        assertEquals(2, simulate(2, 256, 0.4, 1, 120));
        assertTrue(limit.mayRestart(0));
        assertFalse(limit.mayRestart(1));
    }

    @Test
    void aCostlierStartEndsTheJobsThatWereAddedButNotThoseOfTheUser() {
        limit = new JobLimit(2, 256, true);
        assertEquals(4, simulate(2, 24, 0.4, 1, 60));
        limit.learnRestart(2, profile(9_000, 1_200), false);
        assertEquals(2, limit.allowed());
    }

    @ParameterizedTest
    @CsvSource({
        "256, 6, 0.3, 20, 0, true",
        // The wait is shorter than a start.
        "256, 4, 0.3, 20, 0, false",
        // The store is still working, or the memory is short.
        "256, 6, 0.9, 20, 0, false",
        "256, 6, 0.3, 0, 0, false",
        // Each place has one waiting job at most, and --jobs is exact.
        "256, 6, 0.3, 20, 1, false",
        "1, 6, 0.3, 20, 0, false"
    })
    void aJobWhoseFinalChecksOnlyWaitIsReplaced(
            int most, int seconds, double utilization, long freeGib, int replaced, boolean expected) {
        StoreProfile profile = StoreProfile.UNKNOWN.after(new StoreProfile.Start(5_000, 5_000));
        MachineUse machine = new MachineUse(2, utilization, GIB, freeGib * GIB);
        assertEquals(
                expected,
                new JobLimit(1, most, true).mayReplace(Duration.ofSeconds(seconds), profile, machine, replaced));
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
    void aSaturatedMachineLosesOnlyTheJobsThatWereAdded() {
        assertEquals(4, simulate(2, 24, 0.4, 1, 60));
        assertEquals(1, simulate(2, 24, 3, 1, 120));
    }

    @Test
    void lateThreadsCostAJobAlthoughProcessorsAreIdle() {
        assertEquals(4, simulate(2, 24, 0.4, 1, 60));
        limit.learn(new Saturation(0.1, 12));
        limit.learn(new Saturation(0.1, 12));
        assertEquals(3, limit.allowed());
    }

    @Test
    void noJobIsAddedAgainAfterClustersHaveDisturbedEachOther() {
        assertEquals(4, simulate(2, 24, 0.4, 1, 60));
        assertTrue(limit.giveUp());
        assertEquals(1, simulate(2, 24, 0.4, 1, 60));
        assertFalse(limit.giveUp());
    }
}
