package dev.minos.search.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.fault.FaultLog;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.testing.harness.FaultSpans;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Timelines in which n1 leads at first. Their times are arbitrary numbers. */
final class SituationTest {
    private List<String> nodes = List.of("n1", "n2", "n3");
    private final List<FaultSpan> faults = new ArrayList<>();
    private final Set<Integer> served = new HashSet<>();
    private final List<RunEvents.Event> events = new ArrayList<>();

    private void fault(String line, long from, long to, List<String> links, String... stopped) {
        served.add(faults.size());
        faults.add(FaultSpans.active(faults.size(), line, from, to, links, List.of(stopped)));
    }

    private void cutOff(long from, long to, String... minority) {
        List<String> inside = List.of(minority);
        List<String> links = inside.stream()
                .flatMap(one -> nodes.stream()
                        .filter(other -> !inside.contains(other))
                        .flatMap(other -> Stream.of(one + ">" + other, other + ">" + one)))
                .toList();
        fault("partition " + String.join(",", minority), from, to, links);
    }

    private void elect(String node, long nanos) {
        events.add(new RunEvents.Event("new-leader", node, "", nanos, nanos));
    }

    private void assertReached(String... situations) {
        assertEquals(
                List.of(situations),
                Disruptions.of(nodes, "n1", faults, served, events).reached());
    }

    @Test
    void aFailoverNeedsAnotherLeaderAndAnAcknowledgedWrite() {
        cutOff(10, 20, "n1");
        assertReached();
        elect("n1", 12);
        assertReached();
        elect("n2", 15);
        served.clear();
        assertReached();
    }

    @ParameterizedTest
    @CsvSource({"pause n1, leader-paused", "kill n1, leader-crashed"})
    void aStoppedLeaderIsReplaced(String fault, String situation) {
        fault(fault, 10, 20, List.of(), "n1");
        elect("n2", 15);
        assertReached(situation);
    }

    @Test
    void aFaultThatWasSkippedOrOnlyDegradesReachesNothing() {
        List<String> links = List.of("n2>n1", "n3>n1");
        faults.add(FaultSpans.logged(
                FaultSpans.active(7, "cut all>n1", 10, 20, links, List.of()),
                FaultLog.Phase.SKIPPED,
                Map.of(),
                null,
                null));
        fault("slow all>n1 20ms", 10, 20, links);
        assertReached();
    }

    @Test
    void aSuccessorIsLostOnlyWhileItsPredecessorIsAway() {
        cutOff(10, 20, "n1");
        elect("n2", 15);
        cutOff(21, 30, "n2");
        assertReached("leader-cut-off");
        faults.remove(1);
        cutOff(19, 30, "n2");
        assertReached("leader-cut-off", "successor-lost");
    }

    @Test
    void onlyFiveNodesLeaveALeaderAFollowerInItsMinority() {
        nodes = List.of("n1", "n2", "n3", "n4", "n5");
        cutOff(10, 20, "n1", "n2");
        elect("n3", 15);
        assertReached("leader-cut-off", "leader-in-minority");
    }

    @ParameterizedTest
    @CsvSource({
        "n2>n1 n3>n1, leader-deaf",
        "n1>n2 n1>n3, leader-mute",
        "n1>n2 n2>n1, partial-partition",
        "n1>n2 n2>n3 n3>n1, no-majority"
    })
    void theCutLinksSayWhoCanHearWhom(String links, String situation) {
        fault("cut all>all", 10, 20, List.of(links.split(" ")));
        assertReached(situation);
    }

    @Test
    void aCrashOfAllNodesLeavesNoNodeToLackAMajority() {
        fault("kill all", 10, 20, List.of(), "n1", "n2", "n3");
        assertReached();
    }

    @Test
    void followersFallBehindInTurnAndTheFirstTakesOver() {
        cutOff(10, 20, "n2");
        cutOff(19, 30, "n3");
        assertReached("returned-node-needed");
        cutOff(29, 40, "n1");
        elect("n2", 35);
        assertReached("leader-cut-off", "stale-voter", "returned-node-needed", "caught-up-node-leads");
    }

    @Test
    void aDeposedLeaderIsRepairedAndLeadsAgain() {
        cutOff(10, 20, "n1");
        elect("n2", 15);
        cutOff(21, 30, "n2");
        elect("n3", 25);
        assertReached("leader-cut-off");
        elect("n1", 35);
        assertReached("leader-cut-off", "caught-up-node-leads", "deposed-leader-leads");
    }

    @Test
    void aDeposedLeaderRestartsBeforeItsLogIsRepaired() {
        cutOff(10, 20, "n1");
        elect("n2", 15);
        fault("kill n1", 19, 30, List.of(), "n1");
        assertReached("leader-cut-off", "deposed-leader-restarted", "follower-restarted");
    }

    @Test
    void aNodeRestartsAfterItHasCaughtUp() {
        cutOff(10, 20, "n2");
        fault("kill n3", 25, 30, List.of(), "n3");
        assertReached("follower-restarted");
        fault("kill n2", 35, 40, List.of(), "n2");
        assertReached("caught-up-node-restarted", "follower-restarted");
    }

    @Test
    void fourOfFiveNodesDoNotNeedTheOneThatHasReturned() {
        nodes = List.of("n1", "n2", "n3", "n4", "n5");
        cutOff(10, 20, "n2");
        cutOff(19, 30, "n3");
        assertReached();
    }

    @Test
    void anAbsenceContinuesThroughFaultsThatTakeOverFromEachOther() {
        nodes = List.of("n1", "n2", "n3", "n4", "n5");
        cutOff(10, 20, "n5");
        elect("n2", 15);
        cutOff(21, 30, "n5");
        elect("n3", 25);
        assertReached();
        cutOff(19, 22, "n5");
        assertReached("missed-terms");
    }

    @Test
    void aCatchUpIsInterruptedAtItsNodeOrItsLeader() {
        events.add(new RunEvents.Event("catch-up", "n2", "", 10, 20));
        cutOff(11, 12, "n3");
        cutOff(25, 26, "n2");
        assertReached();
        cutOff(15, 16, "n2");
        assertReached("catch-up-interrupted");
    }

    @Test
    void aFollowerRestartsAndReceivesASnapshot() {
        fault("kill n2", 10, 20, List.of(), "n2");
        events.add(new RunEvents.Event("snapshot", "n1", "taking a snapshot", 15, 16));
        assertReached("follower-restarted");
        events.add(new RunEvents.Event("snapshot", "n2", "received: a snapshot", 21, 22));
        assertReached("follower-restarted", "snapshot-received");
    }
}
