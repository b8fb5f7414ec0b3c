package dev.minos.scenario.internal.judge.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Evidence;
import dev.minos.fault.FaultLog;
import dev.minos.fault.internal.process.GracefulStop;
import dev.minos.scenario.internal.record.timeline.FaultOutcomes;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class FaultOutcomesTest {
    private FaultOutcomes outcomes = new FaultOutcomes(false);

    @Test
    void whatWasHealedAndMetNothingDidNotApply() {
        add(1, FaultLog.Phase.INSTALLED, true, null);
        add(1, FaultLog.Phase.FAILED, true, "nothing met it");
        assertEquals(List.of("'block appends n3' failed: nothing met it"), outcomes.skipped());
        assertEquals(List.of(), outcomes.unhealed());
        assertTrue(outcomes.metNothing());
        add(2, FaultLog.Phase.INSTALLED, true, null);
        assertFalse(outcomes.metNothing());
    }

    @Test
    void whatIsForgottenCountsStill() {
        outcomes = new FaultOutcomes(true);
        assertFalse(outcomes.metNothing());
        add(1, FaultLog.Phase.INSTALLED, true, null);
        add(1, FaultLog.Phase.FAILED, true, "nothing met it");
        assertEquals(List.of(), outcomes.spans());
        assertTrue(outcomes.metNothing());
        add(2, FaultLog.Phase.INSTALLED, true, null);
        add(2, FaultLog.Phase.HEALED, true, null);
        assertFalse(outcomes.metNothing());
    }

    @Test
    void whatMayBeInForceStillIsTroubleAndWhatNeverWasShowsNothing() {
        add(1, FaultLog.Phase.INSTALLED, true, null);
        add(1, FaultLog.Phase.FAILED, false, "healing does not show");
        add(2, FaultLog.Phase.FAILED, false, "the effect does not show");
        assertEquals(List.of("'block appends n3' failed: healing does not show"), outcomes.unhealed());
        assertEquals(List.of("'block appends n3' failed: the effect does not show"), outcomes.unshown());
        add(1, FaultLog.Phase.HEALED, true, null);
        assertEquals(List.of(), outcomes.unhealed());
    }

    @Test
    void aCrashedNodeExplainsOnlyWhyItWasNotStartedAgain() {
        add(1, "kill n3", FaultLog.Phase.INSTALLED, true, null);
        add(1, "kill n3", FaultLog.Phase.FAILED, false, "n3 ended");
        add(2, FaultLog.Phase.INSTALLED, true, null);
        add(2, FaultLog.Phase.FAILED, false, "no response");
        assertEquals(List.of("'block appends n3' failed: no response"), outcomes.unhealedApartFrom(List.of("n3")));
        assertEquals(2, outcomes.unhealedApartFrom(List.of("n1")).size());
    }

    /** A fault that waited for 20 s until it was given up may have held up everybody. */
    @Test
    void whatWasGivenUpHalfWayIsRemembered() {
        add(1, FaultLog.Phase.SKIPPED, true, "there was nobody to hit");
        assertEquals(List.of(), outcomes.attempts());
        giveUp();
        FaultSpan attempt = outcomes.attempts().get(0);
        assertEquals(List.of(10L, 30L), List.of(attempt.fromNanos(), attempt.toNanos()));
        List<String> nodes = List.of("n1", "n2", "n3");
        assertEquals(MajorityHealth.Health.HAMPERED, MajorityHealth.during(nodes, outcomes.attempts()));

        outcomes.loses("n3");
        assertTrue(MajorityHealth.stretches(nodes, outcomes.attempts(), 0, 1_000_000_000_000L)
                .isEmpty());
    }

    @Test
    void aStopThatNeededSigkillIsNamedAndUntestedButItsNodeWasDown() {
        Evidence forced = new Evidence(true, new TreeMap<>(Map.of(GracefulStop.FORCED, "killed")));
        int id = 0;
        for (String fault : List.of("stop n3", "upgrade n3")) {
            outcomes.add(new FaultLog.Entry(
                    2, 1, ++id, FaultLog.Phase.INSTALLED, fault, fault, List.of(), List.of("n3"), forced, null, null));
        }
        assertEquals(List.of("'stop n3' was not graceful: killed"), outcomes.skipped());
        assertEquals("'upgrade n3' was not graceful: killed.", outcomes.forcedStopsApartFrom(outcomes.skipped()));
        assertEquals(2, outcomes.spans().size());
    }

    private void giveUp() {
        outcomes.add(new FaultLog.Entry(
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
        outcomes.add(new FaultLog.Entry(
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
