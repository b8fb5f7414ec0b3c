package dev.minos.scenario.internal.execute.finals;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Recorder;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.scenario.internal.describe.state.RegisterState;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.execute.client.ClientLog;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.finals.ReadBack.Scope;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.testing.harness.FakeSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes' responses are scripted: n1 and n2 respond alike. */
final class ReadBackTest {
    private static final Reply TIMEOUT = Reply.fail("timeout", null);

    private final AtomicLong clock = new AtomicLong();
    private final Map<Request, Reply> writes = new LinkedHashMap<>();
    private List<String> modes = List.of("stale");
    private Scope scope = Scope.EVERY_NODE;
    private Duration settleWithin = Duration.ZERO;
    private Duration reading = ReadBack.READING;
    private int clients = 1;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void aWriteThatNoNodeHasIsLost() throws Exception {
        LostWrites lost = whenTheThirdNodeSays(ok("old")).lost();
        assertEquals(1, lost.count());
        assertEquals(
                List.of("k0"), lost.keys().stream().map(LostWrites.Key::key).toList());
        for (String fact : List.of("\"new\"", "by n1", "every node", "\"old\"")) {
            assertTrue(lost.sentence().contains(fact), lost.sentence());
        }
    }

    @Test
    void aWriteThatOneNodeHasIsNotLostButMustReachTheOthers() throws Exception {
        ReadBack.Result read = whenTheThirdNodeSays(ok("new"));
        assertEquals(LostWrites.NONE, read.lost());
        assertEquals("k0 is \"old\" on n1 and \"new\" on n3", read.divergence());
    }

    @Test
    void aNodeThatDoesNotRespondMayHaveTheWrite() throws Exception {
        for (Scope each : List.of(Scope.EVERY_NODE, Scope.ANY_NODE)) {
            scope = each;
            ReadBack.Result read = whenTheThirdNodeSays(TIMEOUT);
            assertEquals(LostWrites.NONE, read.lost());
            assertEquals(List.of("k0"), read.undecided());
            assertTrue(read.isWithheld());
        }
    }

    @Test
    void aLossShowsInWriteOnceKeysAlthoughTheWorkloadsKeyWasWrittenAgain() throws Exception {
        Map<String, String> store = new HashMap<>();
        WriteOnceKeys writeOnce = new WriteOnceKeys(2, 0, 3);
        for (int i = 1; i <= 9; i++) {
            Request write = writeOnce.divert(new Request.Write("k0", "0-" + i));
            writes.put(write, ok(null));
            if (i < 3 || i > 6) {
                store.put(write.key(), "0-" + i);
            }
        }
        assertEquals(List.of("once-0-4", "once-0-6"), lostKeys(read(request -> ok(store.get(request.key())))));
    }

    @Test
    void theNodesShareTheKeysFirst() throws Exception {
        writeKeys(20);
        Phaser together = new Phaser(3);
        Set<String> first = ConcurrentHashMap.newKeySet();
        ReadBack.Result read = read(request -> {
            if (together.getPhase() == 0) {
                first.add(request.key());
                int arrived = together.arrive();
                assertDoesNotThrow(() -> together.awaitAdvanceInterruptibly(arrived, 20, TimeUnit.SECONDS));
            }
            return ok(request.key().equals("once-7") ? null : "1");
        });
        assertEquals(3, first.size());
        assertEquals(List.of("once-7"), lostKeys(read));
    }

    @Test
    void asManyReadersAsClientsAskEveryNodeForEveryKeyOnce() throws Exception {
        writeKeys(100);
        clients = 6;
        Phaser together = new Phaser(clients);
        AtomicLong reads = new AtomicLong();
        assertPassed(read(request -> {
            if (reads.incrementAndGet() <= clients) {
                int arrived = together.arrive();
                assertDoesNotThrow(() -> together.awaitAdvanceInterruptibly(arrived, 10, TimeUnit.SECONDS));
            }
            return ok("1");
        }));
        assertEquals(300, reads.get());

        Function<Request, Reply> lacking = request -> ok(request.key().equals("once-7") ? null : "1");
        assertEquals(List.of("once-7"), lostKeys(read(lacking)));
        assertEquals(
                "once-7 is \"1\" on n1 and absent on n3",
                read(request -> ok("1"), lacking).divergence());
    }

    @Test
    void singleFailedReadsDoNotEndARound() throws Exception {
        writeKeys(20);
        AtomicLong reads = new AtomicLong();
        assertPassed(read(request -> ok("1"), request -> reads.incrementAndGet() % 2 == 1 ? TIMEOUT : ok("1")));
    }

    @Test
    void anElectionDuringTheReadsLeavesNoDoubt() throws Exception {
        writeKeys(3);
        settleWithin = Duration.ofMinutes(1);
        AtomicLong reads = new AtomicLong();
        assertPassed(read(request -> reads.incrementAndGet() > 25 ? ok("1") : Reply.fail("no leader", null)));
    }

    @Test
    void onlyAReadThatBeginsAfterTheNodesTimeProvesALoss() throws Exception {
        writeKeys(1);
        AtomicLong reads = new AtomicLong();
        assertPassed(read(request -> ok(reads.incrementAndGet() > 4 ? "1" : null)));
    }

    @Test
    void keysThatNoNodeReturnsAreUndecided() throws Exception {
        writeKeys(20);
        ReadBack.Result read = read(request -> TIMEOUT);
        assertEquals(20, read.undecided().size());
        assertEquals(
                "the stale read of once-0 at n1 still fails: timeout",
                String.valueOf(read.refusal()).replaceFirst("\\d+ at n\\d", "0 at n1"));
    }

    @Test
    void aKeyWhoseReadsUseUpTheTimeIsWithheldAndOthersAreOnlyUnread() throws Exception {
        writeKeys(20);
        reading = Duration.ofNanos(1);
        assertNotNull(read(request -> TIMEOUT).refusal());
        ReadBack.Result slow = read(request -> ok("1"));
        assertFalse(slow.isWithheld());
        assertFalse(slow.undecided().isEmpty());
        assertEquals(List.of("stale"), slow.unread());
    }

    @Test
    void aWeakerModeThatHasTheWriteExcusesNothing() throws Exception {
        assertEquals(1, inModes(ok(null), "stale", ok("1")).lost().count());
        assertEquals(
                "the consistent read of once-0 at n1 still fails: timeout",
                inModes(TIMEOUT, "stale", ok("1")).refusal());
    }

    @Test
    void aWriteThatAnyModeNeverReturnsIsReported() throws Exception {
        for (String mode : List.of("default", "cached")) {
            assertEquals(
                    mode + " reads on n1 miss the acknowledged write of \"1\" to once-0",
                    inModes(ok("1"), mode, ok(null)).divergence());
        }
    }

    @Test
    void replicasThatAgreeOnAValueThatWasNeverWrittenAreReported() throws Exception {
        assertEquals(
                "once-0 is \"1\" in consistent reads and \"?\" in stale reads",
                inModes(ok("1"), "stale", ok("?")).divergence());
    }

    @Test
    void replicasMustAgreeOnAnIndeterminateWriteInEitherWay() throws Exception {
        writes.put(new Request.Write("k0", "1"), Reply.info("timeout", null));
        assertPassed(read(request -> ok("1")));
        assertPassed(read(request -> ok(null)));
        AtomicBoolean hasResponded = new AtomicBoolean();
        assertEquals(
                "k0 is absent on n1 and \"1\" on n3",
                read(request -> ok(null), request -> hasResponded.getAndSet(true) ? TIMEOUT : ok("1"))
                        .divergence(),
                "later silence is no excuse");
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

    private ReadBack.Result inModes(Reply consistent, String other, Reply its) throws Exception {
        writeKeys(1);
        modes = List.of("consistent", other);
        return read(request -> other.equals(request.mode()) ? its : consistent);
    }

    private ReadBack.Result whenTheThirdNodeSays(Reply third) throws Exception {
        List.of("old", "new").forEach(value -> writes.put(new Request.Write("k0", value), ok(null)));
        return read(request -> ok("old"), request -> third);
    }

    private void writeKeys(int count) {
        IntStream.range(0, count).forEach(i -> writes.put(new Request.Write("once-" + i, "1"), ok(null)));
    }

    private static void assertPassed(ReadBack.Result read) {
        assertEquals(new ReadBack.Result(LostWrites.NONE, List.of(), false, List.of(), null, null, null), read);
    }

    private static List<String> lostKeys(ReadBack.Result read) {
        return read.lost().keys().stream().map(LostWrites.Key::key).toList();
    }

    private static Reply ok(@Nullable String value) {
        return Reply.ok(value, -1, null);
    }

    private ReadBack.Result read(Function<Request, Reply> all) throws Exception {
        return read(all, all);
    }

    private ReadBack.Result read(Function<Request, Reply> firstTwo, Function<Request, Reply> third) throws Exception {
        Map<OperationKind, Integer> mix =
                modes.stream().collect(Collectors.toMap(mode -> new OperationKind("read", mode), mode -> 1));
        Workload workload = new Workload(
                RegisterWorkload.KIND, 1, Duration.ofSeconds(1), List.of(new ClientGroup(clients, 0, mix)));
        try (Recorder recorder =
                Recorder.create(directory.resolve(clock.incrementAndGet() + ".jsonl"), clock::incrementAndGet)) {
            ClientContext context = new RunContext(
                    workload,
                    FakeSystem.replying(3, (node, request) -> (node.equals("n3") ? third : firstTwo).apply(request)),
                    recorder,
                    new RunState(),
                    Set.of(),
                    settleWithin);
            ClientLog log = context.log(0);
            writes.forEach((write, reply) -> log.record(write, "n1", () -> reply));
            return new ReadBack(context, RegisterState.of(recorder.snapshot()), scope, context.closingLog())
                    .run(reading);
        }
    }
}
