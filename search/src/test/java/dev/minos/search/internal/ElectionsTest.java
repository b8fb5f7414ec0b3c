package dev.minos.search.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.scenario.Recovery;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ElectionsTest {
    private static final Duration QUICK_START = Duration.ofSeconds(1);

    private static Window fault(long from, long writes) {
        return new Window(
                1,
                "isolate n1",
                from,
                from + 10,
                Map.of(Workload.WRITE, new Window.Counts(5, writes, 5 - writes, 0)),
                Window.Left.A_MAJORITY,
                new Recovery(0, Map.of()),
                Set.of());
    }

    @Test
    void aDenseEpisodeMustChangeTheLeaderAndServeDuringALaterFault() {
        List<Window> serving = List.of(fault(0, 5), fault(20, 5));
        assertNull(Elections.gap(serving, List.of(15L), true));
        assertNull(Elections.gap(serving, List.of(), false));

        assertEquals("The leader never changed.", Elections.gap(serving, List.of(), true));
        assertNotNull(Elections.gap(serving, List.of(25L), true));
        assertNotNull(Elections.gap(List.of(fault(0, 5), fault(20, 0)), List.of(15L), true));
    }

    @Test
    void anElectionThatEndsJustAfterALaterFaultIsNotTakenToBeQuickerThanTheTimeout() {
        Elections elections = new Elections(Duration.ofSeconds(1), Duration.ZERO);
        assertEquals(300, elections.timeout(Duration.ofSeconds(5)));
        elections.prove();

        for (int episode = 0; episode < 5; episode++) {
            elections.learn(List.of(fault(0, 5), fault(400_000_000, 5)), List.of(450_000_000L));
        }

        assertEquals(Duration.ofMillis(300), elections.time(Duration.ofSeconds(1)));
    }

    @Test
    void aStoreThatCountsInTicksGetsWholeTicksAndAnotherOneForItsElection() {
        Elections elections = new Elections(Duration.ofMillis(1500), Duration.ofMillis(250));
        assertEquals(500, elections.timeout(Duration.ofSeconds(5)));
        assertEquals(250, elections.timeout(QUICK_START));
        elections.prove();

        assertEquals(250, elections.timeout(QUICK_START));
        assertEquals(Duration.ofMillis(625), elections.time(Duration.ofSeconds(1)));
    }

    @Test
    void denseEpisodesThatWereTooFastSlowTheNextOnesDownForAWhile() {
        Elections elections = new Elections(Duration.ofSeconds(1), Duration.ZERO);
        Duration failover = Duration.ofSeconds(2);
        elections.timeout(Duration.ofSeconds(5));
        elections.prove();

        for (long expected : new long[] {900, 1800, 2450, 2450}) {
            elections.adapt(true);
            assertEquals(Duration.ofMillis(expected), elections.timeInChains(failover));
            assertEquals(Duration.ofMillis(450), elections.time(failover));
        }
        for (int episode = 0; episode < 30; episode++) {
            elections.adapt(false);
        }

        assertEquals(Duration.ofMillis(450), elections.timeInChains(failover));
    }

    @Test
    void aSlowFirstStartDoesNotDecideTheTimeoutForGood() {
        Elections elections = new Elections(Duration.ofSeconds(1), Duration.ZERO);
        assertEquals(300, elections.timeout(Duration.ofSeconds(5)));
        assertEquals(75, elections.timeout(QUICK_START));
        assertEquals(75, elections.timeout(Duration.ofSeconds(5)));
    }

    @Test
    void aStoreIsHurriedOnlyWhileThatIsClearlyFasterThanItsOwnTimeout() {
        assertEquals(0, new Elections(Duration.ofMillis(100), Duration.ZERO).timeout(QUICK_START));

        Elections elections = new Elections(Duration.ofSeconds(1), Duration.ZERO);
        for (long expected : new long[] {75, 150, 300, 600, 0}) {
            assertEquals(expected, elections.timeout(QUICK_START));
            elections.slowDown();
        }
    }
}
