package dev.minos.scenario.internal.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Evidence;
import dev.minos.fault.FaultLog;
import dev.minos.fault.internal.process.GracefulStop;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class FaultTimelineTest {
    private FaultTimeline timeline = new FaultTimeline(false);

    @Test
    void whatWasHealedAndMetNothingDidNotApply() {
        add(1, FaultLog.Phase.INSTALLED, true, null);
        add(1, FaultLog.Phase.FAILED, true, "nothing met it");
        assertEquals(List.of("'block appends n3' failed: nothing met it"), timeline.skipped());
        assertEquals(List.of(), timeline.unhealed());
        assertTrue(timeline.metNothing());
        add(2, FaultLog.Phase.INSTALLED, true, null);
        assertFalse(timeline.metNothing());
    }

    @Test
    void whatIsForgottenCountsStill() {
        timeline = new FaultTimeline(true);
        assertFalse(timeline.metNothing());
        add(1, FaultLog.Phase.INSTALLED, true, null);
        add(1, FaultLog.Phase.FAILED, true, "nothing met it");
        assertEquals(List.of(), timeline.spans());
        assertTrue(timeline.metNothing());
        add(2, FaultLog.Phase.INSTALLED, true, null);
        add(2, FaultLog.Phase.HEALED, true, null);
        assertFalse(timeline.metNothing());
    }

    @Test
    void whatMayBeInForceStillIsTroubleAndWhatNeverWasShowsNothing() {
        add(1, FaultLog.Phase.INSTALLED, true, null);
        add(1, FaultLog.Phase.FAILED, false, "healing does not show");
        add(2, FaultLog.Phase.FAILED, false, "the effect does not show");
        assertEquals(List.of("'block appends n3' failed: healing does not show"), timeline.unhealed());
        assertEquals(List.of("'block appends n3' failed: the effect does not show"), timeline.unshown());
        add(1, FaultLog.Phase.HEALED, true, null);
        assertEquals(List.of(), timeline.unhealed());
    }

    @Test
    void aCrashedNodeExplainsOnlyWhyItWasNotStartedAgain() {
        add(1, "kill n3", FaultLog.Phase.INSTALLED, true, null);
        add(1, "kill n3", FaultLog.Phase.FAILED, false, "n3 ended");
        add(2, FaultLog.Phase.INSTALLED, true, null);
        add(2, FaultLog.Phase.FAILED, false, "no response");
        assertEquals(List.of("'block appends n3' failed: no response"), timeline.unhealedApartFrom(List.of("n3")));
        assertEquals(2, timeline.unhealedApartFrom(List.of("n1")).size());
    }

    /** A fault that waited for 20 s until it was given up may have held up everybody. */
    @Test
    void whatWasGivenUpHalfWayIsRemembered() {
        add(1, FaultLog.Phase.SKIPPED, true, "there was nobody to hit");
        assertEquals(List.of(), timeline.attempts());
        giveUp();
        FaultTimeline.Span attempt = timeline.attempts().get(0);
        assertEquals(List.of(10L, 30L), List.of(attempt.fromNanos(), attempt.toNanos()));
        List<String> nodes = List.of("n1", "n2", "n3");
        assertEquals(MajorityHealth.Health.HAMPERED, MajorityHealth.during(nodes, timeline.attempts()));

        timeline.loses("n3");
        assertTrue(MajorityHealth.stretches(nodes, timeline.attempts(), 0, 1_000_000_000_000L)
                .isEmpty());
    }

    @Test
    void aStopThatNeededSigkillIsNamedAndUntestedButItsNodeWasDown() {
        Evidence forced = new Evidence(true, new TreeMap<>(Map.of(GracefulStop.FORCED, "killed")));
        int id = 0;
        for (String fault : List.of("stop n3", "upgrade n3")) {
            timeline.add(new FaultLog.Entry(
                    2, 1, ++id, FaultLog.Phase.INSTALLED, fault, fault, List.of(), List.of("n3"), forced, null, null));
        }
        assertEquals(List.of("'stop n3' was not graceful: killed"), timeline.skipped());
        assertEquals("'upgrade n3' was not graceful: killed.", timeline.forcedStopsApartFrom(timeline.skipped()));
        assertEquals(2, timeline.spans().size());
    }

    private void giveUp() {
        timeline.add(new FaultLog.Entry(
                30,
                10,
                2,
                FaultLog.Phase.SKIPPED,
                "torn-write n1,n2",
                "torn-write minority",
                List.of(),
                List.of("n1", "n2"),
                new Evidence(false, new TreeMap<>()),
                "nothing was written",
                null));
    }

    private void add(int id, FaultLog.Phase phase, boolean proven, @Nullable String reason) {
        add(id, "block appends n3", phase, proven, reason);
    }

    private void add(int id, String fault, FaultLog.Phase phase, boolean proven, @Nullable String reason) {
        timeline.add(new FaultLog.Entry(
                10L * id,
                10L * id,
                id,
                phase,
                fault,
                fault.replace("n3", "follower"),
                List.of(),
                List.of("n3"),
                new Evidence(proven, new TreeMap<>()),
                reason,
                null));
    }
}
