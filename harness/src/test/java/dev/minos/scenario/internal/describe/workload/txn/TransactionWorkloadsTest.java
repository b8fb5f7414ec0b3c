package dev.minos.scenario.internal.describe.workload.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.Validity;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.Cause;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Guarantee;
import dev.minos.yaml.FileMistakeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transaction workloads from scenario file to verdict, against a {@link ModelStore}. */
final class TransactionWorkloadsTest {
    @TempDir
    private Path directory = Path.of("");

    private Duration longestLag = Duration.ofSeconds(30);

    private static String scenario(String workload, String mix, String expect, String within) {
        return """
                name: model
                description: A test.
                nodes: 1
                workload: {%s, clients: [{count: 3, rate: 1000, mix: {%s}}]}
                warm-up: 0s
                time: 10ms
                schedule: [{wait: 10ms, until: {writes: 400, within: %s}}]
                quiet: 0s
                expect: {%s}
                """.formatted(workload, mix, within, expect);
    }

    private RunResult run(String scenario) throws Exception {
        Console display = Console.silent();
        ScenarioRun.Setup setup =
                new ScenarioRun.Setup(1, null, "test", (any, run) -> new ModelStore(longestLag), display);
        RunDirectory run = new RunDirectory(Files.createDirectories(directory.resolve("run")));
        return new ScenarioRun(ScenarioFile.parse("f.yaml", scenario), setup, run).run();
    }

    private static History history(RunResult result) throws Exception {
        return Histories.read(result.directory().resolve("history.jsonl"));
    }

    private static List<String> anomalies(RunResult result, String mode) {
        return result.modes().stream()
                .filter(one -> one.mode().equals(mode))
                .map(ModeResult::anomalies)
                .flatMap(List::stream)
                .map(Anomaly::name)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"list-append", "rw-register"})
    void aWeakModeIsRefutedAndDoesNotAffectTheStrongOneBesideIt(String kind) throws Exception {
        RunResult result = run(scenario(
                "kind: " + kind + ", keys: 3, writes-per-key: 8",
                "serial-txn: 1, snapshot-txn: 2",
                "serial: strict-serializable, snapshot: not strict-serializable",
                "60s"));

        assertEquals(Conclusion.EXPECTED, result.conclusion(), result.sentence());
        assertTrue(result.sentence().contains("serial: strict-serializable"), result.sentence());

        History history = history(result);
        WorkloadKind workload = result.scenario().workload().kind();
        CheckContext byClaim =
                new CheckContext("snapshot", null, Guarantee.SNAPSHOT_ISOLATION, 3, CheckOptions.defaults());
        assertEquals(Validity.VALID, workload.check(history, byClaim).validity());
        assertEquals(
                List.of("snapshot-isolation"),
                workload.check(history, byClaim).details().get(CheckContext.LEVEL));
        assertEveryKeyIsReadAfterItsLastWrite(history);
    }

    /** After the final reads, a mode whose last transaction failed commits once more, to show that it can. */
    private static void assertEveryKeyIsReadAfterItsLastWrite(History history) {
        Set<Object> all = new HashSet<>();
        Set<Object> unread = new HashSet<>();
        Set<Integer> later = new HashSet<>();
        for (int i = 0; i < history.size(); i++) {
            Operation operation = history.operation(i);
            if (operation.outcome() == Outcome.OK && operation.argument() instanceof List<?> steps) {
                for (Object element : steps) {
                    List<?> step = (List<?>) element;
                    all.add(step.get(1));
                    if (step.get(0).equals("r")) {
                        unread.remove(step.get(1));
                    } else {
                        unread.add(step.get(1));
                        later.add(i);
                    }
                }
                if (unread.isEmpty()) {
                    later.clear();
                }
            }
        }
        assertEquals(later.stream().map(history::mode).distinct().count(), later.size(), "unread: " + unread);
        assertTrue(all.size() > 30, "keys are retired: " + all);
    }

    @Test
    void theBankShowsLostUpdatesAndSurvivesAnIndeterminateSetUp() throws Exception {
        RunResult result = run(scenario(
                "kind: bank, keys: 4, balance: 7",
                "serial-txn: 1, snapshot-txn: 1, unchecked-txn: 1",
                "serial: kept, snapshot: kept, unchecked: violation",
                "60s"));

        assertEquals(Conclusion.EXPECTED, result.conclusion(), result.sentence());
        assertEquals(Set.of("wrong-total"), Set.copyOf(anomalies(result, "unchecked")));
        History history = history(result);
        History opened = history.select(i -> history.f(i).equals("open") && "serial".equals(history.mode(i)));
        assertEquals(List.of(Outcome.INFO, Outcome.OK), List.of(opened.outcome(0), opened.outcome(1)));
        assertTrue(opened.argument(0) != opened.argument(1), "the second attempt uses other accounts");

        WorkloadKind bank = result.scenario().workload().kind();
        assertNull(bank.vacuity(history, "serial"));
        assertEquals(
                "no serial transfer committed",
                bank.vacuity(history.select(i -> !history.f(i).equals("transfer")), "serial"));
        assertEquals(
                "no serial read saw the effect of a transfer",
                bank.vacuity(history.select(i -> !history.f(i).equals("read")), "serial"));
    }

    @ParameterizedTest
    @CsvSource({
        "SNAPSHOT_ISOLATION,  20 20 null null 20 20, VALID",
        "STRICT_SERIALIZABLE, 20 20 null null 20 20, INVALID",
        "SNAPSHOT_ISOLATION,  20 20 null 20 20 20,   INVALID",
        "SNAPSHOT_ISOLATION,  20 20 20 20 null null, INVALID",
    })
    void aSnapshotFromBeforeTheAccountsIsAllowedForAWhileUnlessTheModeIsStrict(
            Guarantee claim, String balances, Validity expected) throws Exception {
        String read = """
                {"type":"invoke","process":0,"f":"read","mode":"m"}
                {"type":"ok","process":0,"f":"read","mode":"m","value":{"a0":%s,"a1":%s}}
                """;
        String lines = read.repeat(3).formatted((Object[]) balances.split(" ", -1));
        History history = Histories.read(Files.writeString(directory.resolve("history.jsonl"), lines));

        CheckContext context = new CheckContext("m", null, claim, 2, CheckOptions.defaults());
        assertEquals(
                expected,
                WorkloadKind.of(new BankWorkload()).check(history, context).validity());
    }

    @Test
    void aReadWithoutAccountsHasSeenNoTransfer() throws Exception {
        String lines = """
                {"type":"invoke","process":0,"f":"transfer","mode":"m","value":{"from":"a0","to":"a1","amount":1}}
                {"type":"ok","process":0,"f":"transfer","mode":"m"}
                {"type":"invoke","process":0,"f":"read","mode":"m"}
                {"type":"ok","process":0,"f":"read","mode":"m","value":{"a0":null,"a1":null}}
                """;
        History history = Histories.read(Files.writeString(directory.resolve("history.jsonl"), lines));

        assertEquals(
                "no m read saw the effect of a transfer",
                WorkloadKind.of(new BankWorkload()).vacuity(history, "m"));
    }

    @Test
    void aRunWithoutACommittedWriteIsUnknown() throws Exception {
        RunResult result =
                run(scenario("kind: list-append, keys: 2", "read-only-txn: 1", "read-only: serializable", "100ms"));

        assertEquals(Conclusion.UNKNOWN, result.conclusion(), result.sentence());
        assertTrue(result.sentence().contains("no read-only transaction committed a write"), result.sentence());
    }

    @Test
    void readingBackAnOwnWriteProvesNothing() throws Exception {
        String own = """
                {"index":0,"type":"invoke","process":0,"f":"txn","mode":"m","value":[["append","k",1],["r","k",null]]}
                {"index":1,"type":"ok","process":0,"f":"txn","mode":"m","value":[["append","k",1],["r","k",[1]]]}
                """;
        String other = """
                {"index":2,"type":"invoke","process":0,"f":"txn","mode":"m","value":[["r","k",null]]}
                {"index":3,"type":"ok","process":0,"f":"txn","mode":"m","value":[["r","k",[1]]]}
                """;
        Path file = directory.resolve("history.jsonl");
        assertEquals(
                "no m transaction read the write of another",
                WorkloadKind.of(new IsolationWorkload.ListAppend())
                        .vacuity(Histories.read(Files.writeString(file, own)), "m"));
        assertNull(WorkloadKind.of(new IsolationWorkload.ListAppend())
                .vacuity(Histories.read(Files.writeString(file, own + other)), "m"));
    }

    @Test
    void aMalformedReplyFailsTheRunAndBlamesNoStore() throws Exception {
        RunResult result = run(scenario("kind: rw-register, keys: 2", "short-txn: 1", "short: serializable", "60s"));

        assertEquals(Conclusion.FAILED, result.conclusion(), result.sentence());
        assertTrue(result.sentence().contains("one entry for each of its"), result.sentence());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kind: bank, keys: 1                        | kept         | f.yaml:4:",
                "kind: bank, keys: 101                      | kept         | at most 100",
                "kind: bank, keys: 2                        | serializable | There is no expectation",
                "kind: list-append, keys: 2, max-steps: 101 | serializable | at most 100",
                "kind: list-append, keys: 2                 | serialisable | Did you mean",
            })
    void badSettingsAreRejected(String workload, String expect, String words) {
        String text = scenario(workload, "serial-txn: 1", "serial: " + expect, "1s");
        String message = Reason.of(assertThrows(FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", text)));
        assertTrue(message.contains(words), message);
    }

    @Test
    void aBankThatLostItsMoneyFailsWhateverIsExpected() throws Exception {
        longestLag = Duration.ZERO;
        RunResult result = run(scenario("kind: bank, keys: 3", "zeroing-txn: 1", "zeroing: any", "60s"));

        assertEquals(Cause.LOST_WRITES, result.cause(), result.sentence());
    }

    @ParameterizedTest
    @CsvSource({"1, 4, 1", "3, 2, 2", "8, 8, 8", "8, 40, 8"})
    void aWideReadHasDifferentKeys(int keys, int steps, int expected) {
        AtomicInteger next = new AtomicInteger();
        List<String> picked =
                new KeyPool(() -> "k" + next.getAndIncrement(), keys, 2).pickDistinct(steps, new SplittableRandom(1));

        assertEquals(expected, picked.size());
        assertEquals(expected, picked.stream().distinct().count());
    }

    @Test
    void aRetiredKeyIsDueOnceItsLastWriteHasCompleted() {
        AtomicInteger next = new AtomicInteger();
        KeyPool pool = new KeyPool(() -> "k" + next.getAndIncrement(), 1, 2);
        SplittableRandom random = new SplittableRandom(1);
        for (int value = 1; value <= 4; value++) {
            assertEquals(new KeyPool.Write("k0", value), pool.write(random));
        }
        pool.completed("k0", Outcome.FAIL);
        pool.completed("k0", Outcome.OK);
        assertEquals("k0", pool.pick(random));
        pool.completed("k0", Outcome.INFO);
        assertEquals("k1", pool.pick(random));
        assertNull(pool.takeRetired());
        pool.completed("k0", Outcome.OK);
        assertEquals("k0", pool.takeRetired());
        assertNull(pool.takeRetired());
        assertEquals("k1", pool.pick(new SplittableRandom(1)));
    }
}
