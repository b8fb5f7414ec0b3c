package dev.minos.scenario.internal.run;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.Recorder;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.FakeSystem;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.Observations;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.ClientLog;
import dev.minos.scenario.internal.client.RunState;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** "old" and then "new" are acknowledged, and the first final read returns "old", as n1 and n2 always do. */
final class LossCheckTest {
    private static final Scenario LENIENT = ScenarioFile.parse("s.yaml", """
            name: s
            description: Expects nothing of its reads.
            workload: {keys: 1, clients: [{count: 1, mix: {write: 1, consistent-read: 1, stale-read: 1}}]}
            time: 1s
            expect: {consistent: any, stale: any}
            """);

    private final AtomicLong clock = new AtomicLong();

    @TempDir
    private Path directory = Path.of("");

    @Test
    void aWriteThatNoNodeHasIsLost() throws Exception {
        assertEquals(
                "1 acknowledged write lost on 1 key. The write of \"new\" to k0 was acknowledged by n1, but in the final"
                        + " reads every node has the older value \"old\".",
                whenTheThirdNodeSays(Reply.ok("old", -1, "n3")).sentence());
    }

    @Test
    void aWriteThatOneNodeHasIsNotLost() throws Exception {
        assertEquals(LostWrites.NONE, whenTheThirdNodeSays(Reply.ok("new", -1, "n3")));
    }

    @Test
    void aNodeThatDoesNotRespondMayHaveTheWrite() throws Exception {
        assertEquals(LostWrites.NONE, whenTheThirdNodeSays(Reply.fail("timeout", null)));
    }

    @Test
    void aLossShowsInWriteOnceKeysAlthoughTheWorkloadsKeyWasWrittenAgain() throws Exception {
        Map<String, String> store = new HashMap<>();
        Function<Request, Reply> node = request -> Reply.ok(store.get(request.key()), -1, "n1");
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), clock::incrementAndGet)) {
            ClientContext shift = shift(new FakeSystem(node, node), recorder);
            WriteOnceKeys writeOnce = new WriteOnceKeys(2, 0, 3);
            for (int i = 1; i <= 9; i++) {
                String value = "0-" + i;
                Request write = writeOnce.divert(new Request.Write("k0", value));
                shift.log(0).record(write, "n1", () -> Reply.ok(null, -1, "n1"));
                if (i < 3 || i > 6) {
                    store.put(write.key(), value);
                }
            }
            LostWrites lost = new LossCheck(shift).run(clock.incrementAndGet(), Duration.ZERO);
            assertEquals(
                    List.of("once-0-4", "once-0-6"),
                    lost.keys().stream().map(LostWrites.Key::key).toList());
        }
    }

    @Test
    void severalReadersShareTheKeys() throws Exception {
        Phaser together = new Phaser(3);
        Function<Request, Reply> node = request -> {
            if (together.getPhase() == 0) {
                int arrived = together.arrive();
                assertDoesNotThrow(() -> together.awaitAdvanceInterruptibly(arrived, 20, TimeUnit.SECONDS));
            }
            return Reply.ok(request.key().equals("once-7") ? null : "found", -1, "n1");
        };
        assertEquals(new Found(List.of("once-7"), 0), readBack(node, 3));
    }

    @Test
    void singleFailedReadsDoNotEndTheSearch() throws Exception {
        AtomicLong reads = new AtomicLong();
        Function<Request, Reply> node = request ->
                reads.incrementAndGet() % 2 == 1 ? Reply.fail("connection lost", null) : Reply.ok("found", -1, "n1");
        assertEquals(new Found(List.of(), 0), readBack(node, 1));
    }

    @Test
    void keysThatNoNodeReturnsAreUndecided() throws Exception {
        assertEquals(new Found(List.of(), 20), readBack(request -> Reply.fail("timeout", null), 3));
    }

    @Test
    void aWeakerModeThatHasTheWriteDoesNotExcuseItsLoss() throws Exception {
        Function<Request, Reply> node = request -> Reply.ok("consistent".equals(request.mode()) ? null : "1", -1, "n1");
        assertEquals(1, afterOneWrite(node, (check, lost) -> lost).count());
    }

    @Test
    void aKeyThatOnlyWeakerModesReturnLeavesTheRunUnknown() throws Exception {
        Function<Request, Reply> node =
                request -> "consistent".equals(request.mode()) ? Reply.fail("corrupt", null) : Reply.ok("1", -1, "n1");
        assertEquals(
                List.of("the acknowledged writes to 1 key could not be read back"),
                afterOneWrite(node, (check, lost) -> check.doubts(LENIENT)).untested());
    }

    @Test
    void keysWhoseReadsHangUntilTheTimeIsUpLeaveTheRunUnknown() throws Exception {
        Duration searchTime = Duration.ofMillis(300);
        AtomicBoolean hasHung = new AtomicBoolean();
        Function<Request, Reply> node = request -> {
            long timeout = System.nanoTime() + (hasHung.getAndSet(true) ? 0 : searchTime.toNanos());
            while (System.nanoTime() < timeout) {
                LockSupport.parkNanos(timeout - System.nanoTime());
            }
            return Reply.fail("timeout", null);
        };
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), clock::incrementAndGet)) {
            ClientContext shift = shift(new FakeSystem(node, node), recorder);
            ClientLog log = shift.log(0);
            log.record(new Request.Write("once-1", "1"), "n1", () -> Reply.ok(null, -1, "n1"));
            LossCheck check =
                    new LossCheck(shift, recorder.snapshot(), log, searchTime.minus(LossCheck.SEARCH_PATIENCE), 1);
            check.run(Long.MAX_VALUE, Duration.ZERO);
            assertEquals(
                    List.of("the acknowledged writes to 1 key could not be read back"),
                    check.doubts(LENIENT).untested());
        }
    }

    @Test
    void aWriteThatAnyModeNeverReturnsIsReported() throws Exception {
        Scenario twoModes = ScenarioFile.parse("s.yaml", """
                name: s
                description: Reads in two modes that are not local to a node.
                workload: {keys: 1, clients: [{count: 1, mix: {write: 1, consistent-read: 1, default-read: 1}}]}
                time: 1s
                expect: {consistent: any, default: any}
                """);
        Function<Request, Reply> node = request -> Reply.ok("default".equals(request.mode()) ? null : "1", -1, "n1");
        assertEquals(
                List.of("the replicas still differ 0 s after the last write: default reads on n1 miss the acknowledged"
                        + " write to once-1"),
                lagging(twoModes, "once-1", node));
    }

    @Test
    void replicasThatAgreeOnAValueThatWasNeverWrittenAreReported() throws Exception {
        Function<Request, Reply> node = request -> Reply.ok("stale".equals(request.mode()) ? "?" : "1", -1, "n1");
        assertEquals(
                List.of("the replicas still differ 0 s after the last write: stale reads on n1 miss the acknowledged"
                        + " write to k0"),
                lagging(LENIENT, "k0", node));
    }

    /** After an acknowledged write of "1", and a final read that returns it. */
    private List<String> lagging(Scenario scenario, String key, Function<Request, Reply> node) throws Exception {
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), clock::incrementAndGet)) {
            ClientContext shift = new ClientContext(
                    scenario.workload(), new FakeSystem(node, node), recorder, new RunState(), Set.of(), Duration.ZERO);
            shift.log(0).record(new Request.Write(key, "1"), "n1", () -> Reply.ok(null, -1, "n1"));
            long finalFrom = clock.incrementAndGet();
            shift.log(0).record(new Request.Read(key, "consistent"), "n1", () -> Reply.ok("1", -1, "n1"));
            LossCheck check = new LossCheck(shift);
            assertEquals(LostWrites.NONE, check.run(finalFrom, Duration.ZERO));
            List<String> lagging = new ArrayList<>();
            check.readTheRest(lagging);
            return lagging;
        }
    }

    @Test
    void anElectionDuringTheReadsLeavesNoDoubt() throws Exception {
        AtomicLong reads = new AtomicLong();
        Function<Request, Reply> node =
                request -> reads.incrementAndGet() % 7 == 0 ? Reply.ok("1", -1, "n1") : Reply.fail("no leader", null);
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), clock::incrementAndGet)) {
            ClientContext shift = shift(new FakeSystem(node, node), recorder);
            shift.log(0).record(new Request.Write("once-1", "1"), "n1", () -> Reply.ok(null, -1, "n1"));
            LossCheck check = new LossCheck(shift);
            assertEquals(LostWrites.NONE, check.run(Long.MAX_VALUE, Duration.ofMinutes(1)));
            assertEquals(Observations.NONE, check.doubts(LENIENT).and(check.readTheRest(new ArrayList<>())));
            assertEquals(21, reads.get());
        }
    }

    @Test
    void clientsInLockstepTakeDifferentTurnsAtEveryNode() {
        for (int nodes : List.of(1, 3, 4, 5, 10)) {
            long diverted = IntStream.range(0, 5)
                    .mapToObj(i -> new WriteOnceKeys(5, i * nodes, nodes).divert(new Request.Write("k0", "v")))
                    .filter(write -> WriteOnceKeys.includes(write.key()))
                    .count();
            assertEquals(1, diverted, nodes + " nodes");
        }
    }

    private <T> T afterOneWrite(Function<Request, Reply> node, BiFunction<LossCheck, LostWrites, T> result)
            throws Exception {
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), clock::incrementAndGet)) {
            ClientContext shift = new ClientContext(
                    LENIENT.workload(), new FakeSystem(node, node), recorder, new RunState(), Set.of(), Duration.ZERO);
            shift.log(0).record(new Request.Write("once-1", "1"), "n1", () -> Reply.ok(null, -1, "n1"));
            LossCheck check = new LossCheck(shift);
            return result.apply(check, check.run(Long.MAX_VALUE, Duration.ZERO));
        }
    }

    private record Found(List<String> lost, long undecided) {}

    /** After 20 acknowledged writes of a key each. */
    private Found readBack(Function<Request, Reply> node, int readers) throws IOException, InterruptedException {
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), clock::incrementAndGet)) {
            ClientContext shift = shift(new FakeSystem(node, node), recorder);
            ClientLog log = shift.log(0);
            for (int i = 0; i < 20; i++) {
                String value = Integer.toString(i);
                log.record(new Request.Write(WriteOnceKeys.keyOf(value), value), "n1", () -> Reply.ok(null, -1, "n1"));
            }
            LossCheck check = new LossCheck(shift, recorder.snapshot(), log, Duration.ZERO, readers);
            LostWrites lost = check.run(Long.MAX_VALUE, Duration.ZERO);
            return new Found(lost.keys().stream().map(LostWrites.Key::key).toList(), check.undecided());
        }
    }

    @Test
    void replicasMustAgreeOnAnIndeterminateWriteInEitherWay() throws Exception {
        Reply present = Reply.ok("1", -1, "n1");
        Reply absent = Reply.ok(null, -1, "n1");
        assertEquals(List.of(), afterAnIndeterminateWrite(present, present));
        assertEquals(List.of(), afterAnIndeterminateWrite(absent, absent));
        assertEquals(List.of(), afterAnIndeterminateWrite(present, Reply.fail("timeout", null)));
        assertEquals(
                List.of("the replicas still differ 0 s after the last write: the indeterminate write to once-1 has"
                        + " taken effect only on n3"),
                afterAnIndeterminateWrite(absent, present));
    }

    @Test
    void aReplicaThatDiffersIsNotExcusedByItsLaterSilence() throws Exception {
        AtomicBoolean hasResponded = new AtomicBoolean();
        FakeSystem system = new FakeSystem(
                request -> Reply.ok(null, -1, "n1"),
                request -> hasResponded.getAndSet(true) ? Reply.fail("timeout", null) : Reply.ok("1", -1, "n3"));

        assertEquals(
                List.of("the replicas still differ 0 s after the last write: the indeterminate write to once-1 has"
                        + " taken effect only on n3"),
                afterAnIndeterminateWrite(system, Duration.ofMillis(200)));
    }

    private List<String> afterAnIndeterminateWrite(Reply firstTwo, Reply third) throws Exception {
        return afterAnIndeterminateWrite(new FakeSystem(request -> firstTwo, request -> third), Duration.ZERO);
    }

    private List<String> afterAnIndeterminateWrite(FakeSystem system, Duration settleWithin) throws Exception {
        Path file = directory.resolve("history-" + clock.incrementAndGet() + ".jsonl");
        try (Recorder recorder = Recorder.create(file, clock::incrementAndGet)) {
            ClientContext shift = shift(system, recorder, settleWithin);
            shift.log(0).record(new Request.Write("once-1", "1"), "n1", () -> Reply.info("timeout", null));
            return ReplicaAgreement.check(shift);
        }
    }

    private static ClientContext shift(FakeSystem system, Recorder recorder) {
        return shift(system, recorder, Duration.ZERO);
    }

    private static ClientContext shift(FakeSystem system, Recorder recorder, Duration settleWithin) {
        OperationKind read = new OperationKind(OperationKind.Verb.READ, "stale");
        Workload workload = new Workload(1, Duration.ofSeconds(1), List.of(new ClientGroup(1, 0, Map.of(read, 1))));
        return new ClientContext(workload, system, recorder, new RunState(), Set.of(), settleWithin);
    }

    private LostWrites whenTheThirdNodeSays(Reply third) throws IOException, InterruptedException {
        Reply old = Reply.ok("old", -1, "n1");
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), clock::incrementAndGet)) {
            FakeSystem system = new FakeSystem(request -> old, request -> third);
            ClientContext shift = shift(system, recorder);
            ClientLog log = shift.log(0);
            for (String value : List.of("old", "new")) {
                log.record(new Request.Write("k0", value), "n1", () -> Reply.ok(null, -1, "n1"));
            }
            long finalFrom = clock.incrementAndGet();
            log.record(new Request.Read("k0", "stale"), "n1", () -> old);
            return new LossCheck(shift).run(finalFrom, Duration.ZERO);
        }
    }
}
