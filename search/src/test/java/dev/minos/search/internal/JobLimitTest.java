package dev.minos.search.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Saturation;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class JobLimitTest {
    private static final Saturation IDLE = new Saturation(0.3, 0.2);
    private static final Saturation BUSY = new Saturation(0.95, 0.8);
    private static final Saturation CROWDED = new Saturation(1, 12);

    private static List<Integer> jobs(JobLimit headroom, Saturation... episodes) {
        return Stream.of(episodes)
                .map(load -> headroom.learn(load, Duration.ZERO))
                .toList();
    }

    @Test
    void jobsAreAddedWhileProcessorsAreIdleUpToTheLimit() {
        assertEquals(List.of(2, 2, 3, 3, 3, 3), jobs(new JobLimit(1, 3), IDLE, IDLE, IDLE, IDLE, IDLE, IDLE));
        assertEquals(List.of(2, 2, 2, 2), jobs(new JobLimit(1, 3), IDLE, IDLE, BUSY, IDLE));
    }

    @Test
    void aQuotaThatDelaysThreadsLeavesNoRoomAlthoughProcessorsAreIdle() {
        assertEquals(List.of(1), jobs(new JobLimit(1, 3), new Saturation(0.1, 2.5)));
    }

    @Test
    void aCrowdedMachineLosesOnlyTheJobsThatWereAdded() {
        assertEquals(List.of(2, 2, 1, 1), jobs(new JobLimit(1, 3), IDLE, CROWDED, CROWDED, CROWDED));
        assertEquals(List.of(2, 2, 2, 2), jobs(new JobLimit(2, 2), CROWDED, CROWDED, IDLE, IDLE));
    }

    @Test
    void saturatedProcessorsCostAJobAlthoughSleepingThreadsStillWakeInTime() {
        Saturation full = new Saturation(0.99, 0.5);
        assertEquals(List.of(2, 2, 2, 2, 1), jobs(new JobLimit(1, 3), IDLE, full, BUSY, full, full));
    }

    @Test
    void aSlowStartAddsNoJobButLetsOneEnd() {
        JobLimit headroom = new JobLimit(1, 3);
        Duration slow = Duration.ofSeconds(5);
        assertEquals(1, headroom.learn(IDLE, slow));
        assertEquals(2, headroom.learn(IDLE, Duration.ZERO));
        assertEquals(2, headroom.learn(CROWDED, slow));
        assertEquals(1, headroom.learn(CROWDED, slow));
    }

    @Test
    void noJobIsAddedAgainAfterClustersHaveDisturbedEachOther() {
        JobLimit headroom = new JobLimit(1, 3);
        assertEquals(2, headroom.learn(IDLE, Duration.ZERO));
        assertTrue(headroom.admits(1));

        assertTrue(headroom.giveUp());

        assertEquals(1, headroom.learn(IDLE, Duration.ZERO));
        assertFalse(headroom.admits(1));
        assertFalse(headroom.giveUp());
    }
}
