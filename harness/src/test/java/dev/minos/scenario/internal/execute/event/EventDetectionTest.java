package dev.minos.scenario.internal.execute.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Evidence;
import dev.minos.fault.FaultLog;
import dev.minos.fault.internal.language.SnapshotReceipts;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.plan.Events;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.record.log.LogTemplates;
import dev.minos.system.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EventDetectionTest {
    private final List<String> events = new ArrayList<>();
    private final EventLog log = new EventLog(
            line -> {
                if (!line.path("phase").asText().equals("ended")) {
                    events.add(line.path("event").asText() + " "
                            + line.path("node").asText());
                }
            },
            () -> 0);

    private static NodeStatus status(String node, String role, long term) {
        return new NodeStatus(node, role, null, term, 0, 0, true);
    }

    @Test
    void theStepsOfAFirstStartLeaveRoomForThoseOfTheRun() {
        StepCounts counts = new StepCounts();
        for (int file = 0; file <= DiskSteps.MOST_STEPS; file++) {
            counts.addEarlier(new FileStep("write", "table" + file, FileStep.START));
        }
        for (String file : List.of("log", "table0")) {
            FileStep step = new FileStep("write", file, FileStep.START);
            counts.add(step, 5);
            counts.add(step, 9);
            counts.add(step, 200_000_000);
            assertEquals(
                    "{\"count\":3,\"first\":5,\"times\":[5,200000000]}",
                    counts.json().path(step.text()).toString());
        }
        assertEquals(DiskSteps.MOST_STEPS + 1, counts.json().size());
    }

    @Test
    void aLostLeaderStartsAnElectionAtALiveNode() {
        Elections elections = new Elections(log);
        elections.answered(status("n1", "leader", 1));
        elections.answered(status("n2", "follower", 1));
        elections.failed("n1");
        assertEquals(List.of(), events);
        elections.failed("n1");
        assertEquals(List.of("election n2"), events);
        assertEquals("n1", elections.previousLeader());
    }

    @Test
    void aDeposedLeaderThatKeepsItsClaimIsNoNewLeader() {
        Elections elections = new Elections(log);
        elections.answered(status("n1", "leader", 0));
        elections.answered(status("n2", "follower", 0));
        elections.answered(status("n2", "leader", 0));
        elections.answered(status("n1", "leader", 0));
        assertEquals(List.of("new-leader n2"), events);
        assertEquals("n2", elections.leader());
    }

    @Test
    void aLeaderLeadsAgainOnceARivalsBriefClaimHasEnded() {
        Elections elections = new Elections(log);
        elections.answered(status("n1", "leader", 0));
        elections.answered(status("n2", "leader", 0));
        elections.answered(status("n2", "follower", 0));
        elections.answered(status("n1", "leader", 0));
        assertEquals("n1", elections.leader());
    }

    @Test
    void onlyAWriteAfterItsTriggerWasArmedNamesTheLeader() {
        Elections elections = new Elections(log);
        elections.answered(status("n2", "leader", 1));
        long[] writes = {7};
        try (Events.Watch watch = elections.watchRise(Trigger.parse("write"), () -> writes[0])) {
            assertNull(watch.await(Duration.ZERO));
            writes[0]++;
            assertEquals("n2", watch.await(Duration.ZERO));
        }
    }

    @Test
    void aCommitCountsOnlyWithinOneLeadership() {
        Elections elections = new Elections(log);
        elections.answered(new NodeStatus("n1", "follower", null, 1, 3, 3, true));
        elections.answered(new NodeStatus("n1", "follower", null, 1, 4, 4, true));
        elections.answered(new NodeStatus("n1", "leader", "n1", 2, 5, 5, true));
        assertEquals(0, elections.commits());
        elections.answered(new NodeStatus("n1", "leader", "n1", 2, 6, 5, true));
        assertEquals(1, elections.commits());
    }

    @Test
    void aHealedNodeCatchesUpOnlyIfItMissedWrites() {
        for (long writes : List.of(0L, 5L)) {
            isolateAndHeal(new Recoveries(log, () -> () -> writes, node -> true));
            assertEquals(writes == 0 ? List.of() : List.of("catch-up n3"), events);
        }
    }

    @Test
    void aProcessThatIsSlowToAnswerHoldsUpNoStatus() {
        List<Recoveries> own = new ArrayList<>();
        List<Boolean> locked = new ArrayList<>();
        own.add(new Recoveries(log, () -> () -> 5, node -> locked.add(Thread.holdsLock(own.get(0)))));
        isolateAndHeal(own.get(0));
        assertEquals(List.of(false), locked);
    }

    @Test
    void aNodeThatWasRemovedWhileItWasCutOffCatchesUpOnlyOnceItRunsAgain() {
        Recoveries recoveries = new Recoveries(log, () -> () -> 5, node -> false);
        isolateAndHeal(recoveries);
        assertEquals(List.of(), events);
        recoveries.restarted("n3");
        recoveries.answered(status("n3", "follower", 1));
        assertEquals(List.of("restart n3", "catch-up n3"), events);
    }

    private static void isolateAndHeal(Recoveries recoveries) {
        for (FaultLog.Phase phase : List.of(FaultLog.Phase.INSTALLED, FaultLog.Phase.HEALED)) {
            recoveries.fault(
                    new FaultLog.Entry(
                            0,
                            0,
                            1,
                            phase,
                            "isolate n3",
                            "",
                            List.of("n1>n3", "n2>n3", "n3>n1", "n3>n2"),
                            List.of(),
                            new Evidence(true, new TreeMap<>()),
                            null,
                            null),
                    null);
        }
    }

    @Test
    void aTriggerFiresOnceAndHoldsTheOperationUntilItIsClosed() {
        BooleanSupplier isHeld;
        try (Events.Watch watch = log.watch(Trigger.parse("file fsync wal/*"))) {
            assertFalse(log.happened(Trigger.Event.FILE, "n1", "fsync db").getAsBoolean());
            assertNull(watch.await(Duration.ZERO));
            isHeld = log.happened(Trigger.Event.FILE, "n2", "fsync wal/0");
            assertFalse(log.happened(Trigger.Event.FILE, "n3", "fsync wal/0").getAsBoolean());
            assertEquals("n2", watch.await(Duration.ZERO));
            assertTrue(isHeld.getAsBoolean());
        }
        assertFalse(isHeld.getAsBoolean());
    }

    @Test
    void aReceivedSnapshotIsRecordedAmidOthers() {
        long[] nanos = {0};
        List<String> details = new ArrayList<>();
        EventLog sampled = new EventLog(line -> details.add(line.path("detail").asText()), () -> ++nanos[0]);
        try (Events.Watch watch = sampled.watch(Trigger.parse("snapshot received"))) {
            sampled.happened(Trigger.Event.SNAPSHOT, "n1", "taken");
            assertNull(watch.await(Duration.ZERO));
            sampled.happened(Trigger.Event.SNAPSHOT, "n2", "received: first");
            assertEquals("n2", watch.await(Duration.ZERO));
        }
        sampled.happened(Trigger.Event.SNAPSHOT, "n1", "taken again");
        sampled.happened(Trigger.Event.SNAPSHOT, "n1", "received: second");

        assertEquals(List.of("taken", "received: first", "received: second"), details);
    }

    @Test
    void onlyTheGroupMakesALineAReceipt() {
        List<Pattern> patterns = List.of(Pattern.compile("request"), Pattern.compile("taken|(?<received>installed)"));
        assertEquals("received: installed", SnapshotReceipts.detail(patterns, "installed"));
        assertEquals("taken", SnapshotReceipts.detail(patterns, "taken"));
        assertFalse(SnapshotReceipts.isReceipt(SnapshotReceipts.detail(patterns, "received: request")));
    }

    @Test
    void theTailReadsOnlyNewAndCompleteLines(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("node.log"), "old\n");
        LogTail tail = new LogTail(file);
        List<String> lines = new ArrayList<>();
        for (String part : List.of("one\ntw", "o\nthree")) {
            Files.writeString(file, part, StandardOpenOption.APPEND);
            tail.read(lines::add);
        }
        assertEquals(List.of("one", "two"), lines);
    }

    @Test
    void templatesMaskNumbersAndAddresses() {
        assertEquals("# lost # at term=#", LogTemplates.of("2026-01-02 10:11:12.5 lost 10.0.0.1:2380 at term=7"));
    }
}
