package dev.minos.scenario.internal.describe.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.fault.internal.life.UsableTime;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.ReadOptions;
import dev.minos.history.Recorder;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Operations;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.promise.WatchPromise;
import dev.minos.scenario.internal.describe.workload.UnreliableStore.Bug;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.execute.client.Clients;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.finals.ReadBack;
import dev.minos.scenario.internal.execute.finals.RunContext;
import dev.minos.scenario.internal.judge.mode.WorkloadCheck;
import dev.minos.system.Guarantee;
import dev.minos.testing.TakesLong;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The clients of each workload and its judge, against a store that loses answers, and against wrong ones. */
final class WorkloadKindsTest {
    /** What a right store must stand. */
    private static final int OPERATIONS = 700;
    /** A wrong one has so many runs to show it, each of so many operations; most need one or two. */
    private static final int RUNS = 20;

    private static final int OPERATIONS_OF_A_RUN = 250;

    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"registers", "counter", "set", "lock", "watch", "pages"})
    void aStoreThatOnlyLosesAnswersBreaksNoPromise(String word) throws Exception {
        Workload workload = workload(word);
        Ran ran = run(workload, Bug.NONE, 1, OPERATIONS);
        assertEquals(List.of(), ran.wrong());
        for (String mode : workload.modes()) {
            Verdict verdict = judge(workload, ran.history(), mode);
            assertInstanceOf(Verdict.Linearizable.class, verdict, () -> mode + ": " + sentence(verdict));
            assertNull(workload.kind().vacuity(ran.history(), mode), mode);
            History onlyReads = ran.history().select(i -> ran.history().mode(i) != null);
            assertEquals("no write was acknowledged", workload.kind().vacuity(onlyReads, mode));
            assertEquals(
                    verdict.word(),
                    judge(workload, Histories.read(ran.file(), ReadOptions.detect()), mode)
                            .word(),
                    "the file says the same");
        }
    }

    /** What is read at the end would lack the elements behind the first page, as if they had been lost. */
    @Test
    @TakesLong
    void aSetNeverOutgrowsItsPage() throws Exception {
        List<ClientGroup> groups = List.of(group(3, 0, "add"), group(1, 0, "consistent-read"));
        Workload workload = new Workload(WorkloadKind.of(new SetWorkload()), 1, Duration.ofSeconds(1), groups);
        History history = run(workload, Bug.NONE, 1, 3 * SetWorkload.LARGEST).history();
        Verdict verdict = judge(workload, history, "consistent");
        assertInstanceOf(Verdict.Linearizable.class, verdict, () -> sentence(verdict));
    }

    @Test
    void theFinalReadOfASetHasEveryPage() throws Exception {
        List<ClientGroup> groups = List.of(group(3, 0, "add", "consistent-read"));
        Workload workload = new Workload(WorkloadKind.of(new SetWorkload()), 1, Duration.ofSeconds(1), groups);
        Verdict verdict =
                judge(workload, run(workload, Bug.CUTS_PAGES_SHORT, 1, 100).history(), "consistent");
        assertInstanceOf(Verdict.Linearizable.class, verdict, () -> sentence(verdict));
    }

    /** A watcher that is told so lists the keys and goes on from there, as another one. */
    @Test
    void aWatchMayEndBecauseTheStoreRemembersLittle() throws Exception {
        Workload workload = workload("watch");
        History history = run(workload, Bug.REMEMBERS_LITTLE, 1, OPERATIONS).history();
        boolean forgotten = IntStream.range(0, history.size())
                .anyMatch(
                        i -> WatchPromise.FORGOTTEN.equals(history.operation(i).error()));
        assertTrue(forgotten, "no watch was too far behind");
        Verdict verdict = judge(workload, history, WatchPromise.WATCH);
        assertInstanceOf(Verdict.Linearizable.class, verdict, () -> sentence(verdict));
    }

    @ParameterizedTest
    @CsvSource({
        "counter, FORGETS_WHAT_IT_DID, consistent, wrong-count",
        "counter, SWAPS_WITHOUT_COMPARING, consistent, wrong-count",
        "set, FORGETS_WHAT_IT_DID, consistent, [a-z-]+",
        "set, LOSES_WRITES, consistent, [a-z-]+",
        "set, LOSES_DELETES, consistent, [a-z-]+",
        "set, SKIPS_A_KEY, consistent, [a-z-]+",
        "lock, SWAPS_WITHOUT_COMPARING, consistent, [a-z-]+",
        "lock, EXPIRES_EARLY, fencing, overlapping-leases",
        "lock, FORGETS_TOKENS, fencing, token-regression",
        "watch, FORGETS_WHAT_IT_DID, watch, [a-z-]+-events?",
        "watch, LOSES_WRITES, watch, [a-z-]+-events?",
        "watch, TELLS_TWICE, watch, duplicate-event",
        "watch, SKIPS_A_CHANGE, watch, lost-event",
        "pages, LOSES_WRITES, consistent, [a-z-]+",
        "pages, LOSES_DELETES, consistent, [a-z-]+",
        "pages, SKIPS_A_KEY, consistent, [a-z-]+",
        "pages, TEARS_PAGES, page, torn-page",
        "pages, REPEATS_A_KEY, page, malformed-page",
    })
    void aStoreThatIsWrongIsConvicted(String word, Bug bug, String mode, String names) throws Exception {
        Workload workload = workload(word);
        CheckContext context = WorkloadCheck.context(workload, mode, CheckOptions.defaults());
        CheckResult result = CheckResult.unknown("not run");
        for (int seed = 0; seed < RUNS && result.validity() != Validity.INVALID; seed++) {
            result = workload.kind()
                    .check(run(workload, bug, seed, OPERATIONS_OF_A_RUN).history(), context);
        }
        Verdict.Violated violated = assertInstanceOf(Verdict.Violated.class, result.verdict());
        assertEquals(violated.counterexamples().size(), result.anomalies().size());
        for (Anomaly anomaly : result.anomalies()) {
            assertTrue(anomaly.name().matches(names), anomaly::toString);
            assertFalse(anomaly.operations().isEmpty(), anomaly::toString);
        }
        for (Counterexample example : violated.counterexamples()) {
            assertFalse(example.operations().isEmpty(), example.sentence());
            assertTrue(example.operations().contains(example.culprit()), example.sentence());
            Set<Integer> named = Set.copyOf(example.indexes());
            assertTrue(named.containsAll(example.roles().keySet()), example.sentence());
        }
    }

    @ParameterizedTest
    @CsvSource({"sticky: 0, false, false", "sticky: 100, true, false", "max-silence: 9s, true, true"})
    void aWatcherCanStayAtItsNodeWithoutDemandingMore(String setting, boolean stays, boolean isTimed) throws Exception {
        WorkloadKind kind = workload("watch").kind().with(YamlMap.parse("watch", setting));
        Workload workload =
                new Workload(kind, 3, Duration.ofSeconds(1), List.of(group(1, 1, "write"), group(1, 0, "watch")));
        UnreliableStore system = new UnreliableStore(Bug.NONE, 1);
        system.repeatsOneEvent = true;
        History history = run(workload, system, 1, 100, false).history();
        History watches = history.select(i -> WatchPromise.WATCH.equals(history.mode(i)));
        long nodes = IntStream.range(0, watches.size())
                .mapToObj(i -> watches.operation(i).node())
                .distinct()
                .count();
        assertEquals(stays, nodes == 1);
        assertEquals(isTimed, workload.modes().contains("timeliness"));
    }

    @Test
    void aWatcherIsGivenTheTimeThatTheMachineHasLost() throws Exception {
        UnreliableStore system = new UnreliableStore(Bug.NONE, 1);
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), System::nanoTime)) {
            ClientContext context =
                    new RunContext(workload("watch"), system, recorder, new RunState(), Set.of(), Duration.ZERO);
            context.allowFor(new UsableTime() {
                @Override
                public Duration ofLast(Duration time) {
                    return Duration.ZERO;
                }

                @Override
                public Duration left(Duration waited, Duration patience) {
                    return DEADLINE.minus(waited);
                }
            });
            try (Clients clients = Clients.start(context, new SplittableRandom(1))) {
                assertTrue(clients.stop(DEADLINE), "clients stop");
                assertEquals(List.of(), clients.finish());
            }
        }
    }

    private record Ran(History history, Path file, List<String> wrong) {}

    private Ran run(Workload workload, Bug bug, long seed, int operations) throws IOException, InterruptedException {
        // A wrong store may never come to an end that all agree on.
        boolean finishes = bug == Bug.NONE || bug == Bug.CUTS_PAGES_SHORT;
        return run(workload, new UnreliableStore(bug, seed), seed, operations, finishes);
    }

    private Ran run(Workload workload, UnreliableStore system, long seed, int operations, boolean finishes)
            throws IOException, InterruptedException {
        Path file = directory.resolve("history.jsonl");
        long origin = System.nanoTime();
        RunState state = new RunState();
        try (Recorder recorder = Recorder.create(file, () -> System.nanoTime() - origin)) {
            ClientContext shift = new RunContext(workload, system, recorder, state, Set.of(), Timing.SETTLE_WITHIN);
            List<String> wrong;
            try (Clients clients = Clients.start(shift, new SplittableRandom(seed))) {
                long deadline = System.nanoTime() + DEADLINE.toNanos();
                while (recorder.events() < 2 * operations && System.nanoTime() < deadline) {
                    LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
                }
                assertTrue(clients.stop(DEADLINE), "clients stop");
                assertEquals(List.of(), clients.failures());
                wrong = finishes ? finish(clients, shift) : List.of();
                assertEquals(List.of(), clients.failures());
            }
            return new Ran(recorder.snapshot(), file, wrong);
        }
    }

    private static List<String> finish(Clients clients, ClientContext context) throws InterruptedException {
        List<String> wrong = new ArrayList<>(clients.finish());
        WorkloadState state = Objects.requireNonNull(
                context.workload().kind().state(context.recorder().snapshot(), context.workload()));
        ReadBack.Result read =
                new ReadBack(context, state, ReadBack.Scope.EVERY_NODE, context.closingLog()).run(ReadBack.READING);
        assertEquals(LostWrites.NONE, read.lost());
        read.late(context.settleWithin()).forEach(late -> wrong.add(late.sentence()));
        return wrong;
    }

    private static Verdict judge(Workload workload, History history, String mode) {
        CheckContext context = new CheckContext(mode, null, Guarantee.NONE, 0, CheckOptions.defaults());
        return Objects.requireNonNull(workload.kind().check(history, context).verdict());
    }

    private static String sentence(Verdict verdict) {
        return verdict instanceof Verdict.Violated violated
                ? violated.counterexample().sentence()
                : verdict instanceof Verdict.Unknown unknown ? unknown.reason() : verdict.word();
    }

    private static Workload workload(String word) {
        List<ClientGroup> groups = switch (word) {
            case "counter" -> List.of(group(4, 0, "add", "consistent-read"));
            case "set" -> List.of(group(4, 0, "add", "remove", "consistent-read"));
            case "lock" -> List.of(group(4, 100, "hold", "overstay"), group(2, 100, "consistent-read"));
            case "watch" -> List.of(group(4, 0, "write", "delete"), group(2, 0, "watch"));
            case "pages" -> List.of(group(3, 0, "write", "delete"), group(3, 0, "consistent-read"));
            default -> List.of(group(4, 0, "write", "cas", "delete", "consistent-read"));
        };
        WorkloadKind kind = word.equals("lock")
                ? WorkloadKind.of(new LockWorkload()).with(YamlMap.parse("lock", "ttl: 60ms"))
                : WorkloadKinds.load().require(word);
        int keys = word.equals("pages") ? 25 : word.equals("lock") ? 1 : 3;
        return new Workload(kind, keys, Duration.ofSeconds(1), groups);
    }

    private static ClientGroup group(int clients, int rate, String... words) {
        Map<OperationKind, Integer> mix = Stream.of(words).collect(Collectors.toMap(Operations::kind, word -> 1));
        return new ClientGroup(clients, rate, mix);
    }
}
