package dev.minos.scenario.internal.judge.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

/** The fault is healed at 0; a request completes every 10 ms. Times are in ms. */
final class SustainedServiceTest {
    private static final long MILLI = 1_000_000;

    private SustainedService service = new SustainedService(0, 100, 100);

    @Test
    void steadyServiceCountsFromItsFirstSuccess() {
        requests(10, 5000, at -> at >= 700);
        assertEquals(700, recovery(5000));
        assertTrue(service.isSettled());
    }

    @Test
    void aSuccessBeforeASecondElectionIsNoRecovery() {
        requests(10, 9000, at -> at < 1500 || at >= 4000);
        assertEquals(4000, recovery(9000));
    }

    @Test
    void requestsThatHangAreAnOutageEvenIfTheySucceed() {
        requests(10, 200, at -> true);
        service.completed(200 * MILLI, 2500 * MILLI, true);
        requests(2510, 7000, at -> true);
        assertEquals(2500, recovery(7000));
    }

    @Test
    void aStoreThatServesHalfOfTheRequestsHasNotRecovered() {
        requests(10, 6000, at -> at % 20 == 0);
        assertEquals(SustainedService.NOT_YET, service.recoveryNanos(6000 * MILLI));
    }

    @Test
    void unlessItNeverServedMore() {
        service = new SustainedService(0, 50, 100);
        requests(10, 6000, at -> at % 20 == 0);
        assertEquals(20, recovery(6000));
    }

    @Test
    void aStoreThatServesOnlyAtItsLeaderRecoversAlthoughItsShareVariesByChance() {
        SplittableRandom random = new SplittableRandom(1);
        for (int trial = 0; trial < 20; trial++) {
            service = new SustainedService(0, 100, 300);
            requests(10, 6000, at -> random.nextInt(3) == 0);

            assertTrue(service.isSettled() && recovery(6000) < 500, "trial " + trial);
        }
    }

    @Test
    void aSlowClientIsNoOutage() {
        for (int at = 100; at < 9000; at += 2000) {
            requests(at, at + 10, unused -> true);
        }
        assertEquals(100, recovery(9000));
    }

    @Test
    void theOutageOfTheNextFaultIsNotThisOnes() {
        requests(10, 1000, at -> at >= 300);
        service.interrupted(1000 * MILLI);
        requests(1000, 6000, at -> at >= 5000);
        assertEquals(300, recovery(6000));
    }

    private void requests(int from, int to, IntPredicate isServed) {
        for (int at = from; at < to; at += 10) {
            service.completed((at - 5) * MILLI, at * MILLI, isServed.test(at));
        }
    }

    private long recovery(int now) {
        return service.recoveryNanos(now * MILLI) / MILLI;
    }
}
