package dev.minos.scenario.internal.execute.finals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.history.Recorder;
import dev.minos.scenario.Check;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.RunPolicy;
import dev.minos.scenario.internal.execute.client.Clients;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.judge.service.FinalResults;
import dev.minos.scenario.internal.judge.service.MachineLoad;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.RunOrigin;
import dev.minos.scenario.internal.record.baseline.Baseline;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Sends;
import dev.minos.testing.Await;
import dev.minos.testing.harness.FakeSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A run that has failed does not wait again, and reports only checks that had their time. */
final class FinalChecksTest {
    private static final Scenario SCENARIO = ScenarioFile.parse("s.yaml", """
            name: s
            description: No faults.
            workload:
              keys: 1
              clients:
                - {count: 1, rate: 1, mix: {write: 1, consistent-read: 1, stale-read: 1}}
            time: 1s
            expect: {consistent: linearizable, stale: any}
            """);

    @TempDir
    private Path directory = Path.of("");

    private final AtomicInteger polls = new AtomicInteger();
    private final AtomicInteger staleReads = new AtomicInteger();
    private volatile boolean hasCrashed;
    private volatile boolean takesWrites;
    private volatile boolean isEpisodeWithLoss;
    private volatile Supplier<Reply> finalWrite =
            () -> takesWrites ? Reply.ok(null, -1, null) : Reply.fail("wedged", null);
    private volatile @Nullable String whyNotReady;
    private int nodes = 1;
    private final RunState state = new RunState();
    private LostWrites lost = new LostWrites(List.of());
    private List<Check.Status> statuses = List.of();
    private List<String> untested = List.of();

    /** Serves no read. */
    private final class Store extends FakeSystem {
        Store() {
            super("wedged", nodes);
        }

        @Override
        public boolean isReady() {
            polls.incrementAndGet();
            return !hasCrashed && whyNotReady == null;
        }

        @Override
        public String states() {
            return "n1 " + whyNotReady;
        }

        @Override
        public List<NodeProcess.Exit> crashes() {
            return hasCrashed ? List.of(new NodeProcess.Exit("n1", 1, 70, false)) : List.of();
        }

        @Override
        protected Reply serve(String node, Request request) {
            staleReads.addAndGet("stale".equals(request.mode()) ? 1 : 0);
            if (request.key().startsWith("final-") && request.changes()) {
                return finalWrite.get();
            }
            if (isEpisodeWithLoss && "consistent".equals(request.mode())) {
                return Reply.ok(null, -1, null);
            }
            return takesWrites && request.changes() ? Reply.ok(null, -1, null) : Reply.fail("wedged", null);
        }
    }

    @Test
    void aCrashedNodeIsNotAwaited() throws Exception {
        hasCrashed = true;
        assertEquals(List.of(), ask());
        assertEquals(1, polls.get());
        assertEquals(Set.of(Check.Status.NOT_MADE), Set.copyOf(statuses));
    }

    @Test
    void afterRefusedWritesTheReadsAreMadeOnceAndNotReported() throws Exception {
        assertNotRecovered(ask(), "write of final-0", "wedged");
        assertEquals(2, staleReads.get(), "one round, in which a failure is tried twice");
        assertEquals(
                List.of(Check.Status.FAILED, Check.Status.NOT_MADE, Check.Status.NOT_MADE, Check.Status.NOT_MADE),
                statuses);
    }

    @Test
    void refusedReadsAreReportedOnce() throws Exception {
        takesWrites = true;
        assertNotRecovered(ask(), "consistent read of k0 at n1", "wedged");
        assertEquals(
                List.of(Check.Status.PASSED, Check.Status.FAILED, Check.Status.NOT_MADE, Check.Status.NOT_MADE),
                statuses);
    }

    @Test
    @Timeout(60)
    void aCertainLossEndsTheWaitsOfAnEpisodeWhichThenClaimsNothingElse() throws Exception {
        takesWrites = true;
        isEpisodeWithLoss = true;
        assertEquals(List.of(), ask());
        assertTrue(lost.keys().stream().anyMatch(key -> key.key().equals("k0")));
        assertEquals(
                List.of(Check.Status.PASSED, Check.Status.NOT_MADE, Check.Status.NOT_MADE, Check.Status.FAILED),
                statuses);
    }

    @Test
    void aDeadlineThatTheTestbedsOwnProgramMissedIsNotTheStores() throws Exception {
        finalWrite = () -> Reply.fail(Sends.withheld(Sends.ownWait("the client program was still starting")), null);
        assertEquals(List.of(), ask());
        assertEquals(Check.Status.NOT_MADE, statuses.get(0));
        assertTrue(untested.toString().contains("still starting"), untested::toString);
    }

    @Test
    void neitherIsANodeWhoseCommandAfterTheStartFails() throws Exception {
        whyNotReady = Sends.ownWait("'after-start' exited with 4");
        assertEquals(List.of(), ask());
        assertTrue(untested.toString().contains("exited with 4"), untested::toString);
    }

    @Test
    void aStoreThatMakesItsClientWithholdWritesStillFails() throws Exception {
        finalWrite = () -> Reply.fail(Sends.withheld("the node has left the last writes unanswered"), null);
        assertEquals(1, ask().size());
    }

    @Test
    void aFailedRunAsksAllNodesForTheirWritesAtOnce() throws Exception {
        nodes = 3;
        state.fail();
        assertEquals(3, writesThatMeet(3, 0));
    }

    @Test
    void afterOneSlowRefusalTheOtherNodesAreAskedAtOnce() throws Exception {
        nodes = 3;
        assertEquals(2, writesThatMeet(2, 16));
    }

    /** Returns how many of these writes were in flight together. They follow so many refusals, of which the last is slow. */
    private int writesThatMeet(int count, int refusals) throws Exception {
        CountDownLatch arrivals = new CountDownLatch(count);
        Set<Thread> met = ConcurrentHashMap.newKeySet();
        AtomicInteger calls = new AtomicInteger();
        finalWrite = () -> {
            int call = calls.getAndIncrement() - refusals;
            if (call < 0) {
                return call == -1 ? slowRefusal() : Reply.fail("wedged", null);
            }
            arrivals.countDown();
            try {
                if (arrivals.await(20, TimeUnit.SECONDS) && call < count) {
                    met.add(Thread.currentThread());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return Reply.ok(null, -1, null);
        };
        ask();
        return met.size();
    }

    @Test
    void aWriteThatHungAcrossTheDeadlineIsTriedOnceMore() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        finalWrite = () -> calls.getAndIncrement() == 0 ? slowRefusal() : Reply.ok(null, -1, null);
        ask();
        assertEquals(Check.Status.PASSED, statuses.get(0));
    }

    private static Reply slowRefusal() {
        long end = System.nanoTime() + Duration.ofMillis(1100).toNanos();
        Await.until("the timeout of a write", () -> System.nanoTime() - end > 0);
        return Reply.fail("timeout", null);
    }

    private static void assertNotRecovered(List<Clause> failures, String request, String error) {
        assertEquals(
                List.of(Clause.Kind.NO_RECOVERY),
                failures.stream().map(Clause::kind).toList());
        String sentence = failures.get(0).sentence();
        assertTrue(sentence.contains(request) && sentence.contains(error), sentence);
    }

    private List<Clause> ask() throws Exception {
        Store store = new Store();
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), System::nanoTime)) {
            RunContext shift = new RunContext(
                    SCENARIO.workload(),
                    store,
                    recorder,
                    state,
                    Set.of(),
                    isEpisodeWithLoss ? Duration.ofHours(1) : Duration.ofMillis(300));
            if (isEpisodeWithLoss) {
                shift.follow(new RunPolicy(true, true, false, false), node -> false, Baseline.NONE);
            }
            try (Clients clients = Clients.start(shift, new SplittableRandom(1))) {
                assertTrue(clients.stop(Duration.ofSeconds(30)));
                staleReads.set(0);
                shift.closingLog().record(new Request.Write("k0", "1"), "n1", () -> Reply.ok(null, -1, "n1"));
                RunOrigin origin = new RunOrigin(1, null, "test", false);
                RunFacts run =
                        new RunFacts(SCENARIO, origin, new RunDirectory(directory), Instant.EPOCH, System::nanoTime);
                FinalResults all = new FinalChecks(
                                run,
                                shift,
                                new Supervisor(store.cluster()),
                                List.of(),
                                MachineLoad.of(store, System::nanoTime))
                        .run(clients);
                lost = all.lost();
                Notes judged = all.judged(true, new MachineLoad(System::nanoTime));
                untested = judged.sentences(Note.Effect.UNTESTED);
                statuses = judged.checks().stream().map(Check::status).toList();
                return judged.clauses(Note.Effect.STORE_FAILED);
            }
        }
    }
}
