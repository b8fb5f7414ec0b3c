package manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Doubt;
import dev.minos.checker.Engine;
import dev.minos.checker.Invariants;
import dev.minos.checker.KeyResult;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.NilRead;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.checker.measure.Consistency;
import dev.minos.checker.measure.ModeConsistency;
import dev.minos.checker.online.OnlineChecker;
import dev.minos.checker.online.OnlineVerdict;
import dev.minos.checker.txn.Bank;
import dev.minos.checker.txn.Isolation;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.Format;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.ReadOptions;
import dev.minos.history.Recorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checker's README, and the pages on histories, invariants and transactions. */
class CheckerTest {
    @TempDir
    Path directory;

    private static History writeOfAThenReadOf(String value) {
        return History.builder()
                .at(0)
                .invoke(1, "write", "x", "a")
                .at(5)
                .invoke(2, "read", "x")
                .at(10)
                .ok(1)
                .at(12)
                .ok(2, value)
                .build();
    }

    private static boolean holds(History history, Model<?> model) {
        return Linearizability.check(history, CheckOptions.defaults().withModel(model)) instanceof Verdict.Linearizable;
    }

    private History edn(String... events) throws IOException {
        return Histories.read(Files.write(directory.resolve("history.edn"), List.of(events)));
    }

    @Test
    void aRecordedFileIsChecked() throws IOException {
        Path file = directory.resolve("history.jsonl");
        try (Recorder recorder = Recorder.create(file, System::nanoTime)) {
            recorder.ok(recorder.invoke(1, "write", "k7", "v42", null, "n2"), null, -1, null);
            recorder.fail(recorder.invoke(1, "write", "k7", "v43", null, "n2"), "refused", null);
            recorder.info(recorder.invoke(2, "write", "k7", "v44", null, "n2"), "timeout", null);
            recorder.ok(recorder.invoke(1, "read", "k7", null, null, "n2"), "v43", -1, null);
        }

        Verdict verdict = Linearizability.check(Histories.read(file), CheckOptions.defaults());

        Counterexample found = assertInstanceOf(Verdict.Violated.class, verdict).counterexample();
        assertTrue(found.sentence().contains("v43"), found.sentence());
        assertNotNull(found.kind());
        assertNotNull(found.roleOf(found.operations().get(0).index()));
    }

    @Test
    void anEngineGivesAWitness() {
        History history = writeOfAThenReadOf("a");
        CheckOptions options = CheckOptions.defaults()
                .withModel(Models.named("cas-register"))
                .withEngine(Engine.SEARCH)
                .withGracePeriod(Duration.ofSeconds(1))
                .withTimeout(Duration.ofSeconds(10));

        Verdict verdict = Linearizability.check(history, options);

        assertEquals("", verdict instanceof Verdict.Unknown unknown ? unknown.reason() : "");
        KeyResult key = verdict.keys().get(0);
        List<Integer> order = key.witness().operations();
        assertEquals("x by search: [0, 1]", key.key() + " by " + key.engine() + ": " + order);
        assertNull(key.limit());
        assertFalse(Linearizability.isVacuous(history, options));
    }

    @Test
    void builtInModelsAreConfigured() {
        History history = writeOfAThenReadOf("b");
        Model<?> kv = Models.named("kv");

        assertFalse(holds(history, kv));
        assertTrue(holds(history, Models.beginningWith("b", kv)));
        assertTrue(holds(history, Models.beginningByKey(Map.of("x", "b"), kv)));
        assertFalse(holds(history, Models.withNilRead(NilRead.ABSENT, kv)));
        assertNotNull(Models.independent(Models.named("multi-register")));
    }

    @Test
    void aDoubtIsNamedAndDismissed() {
        History withoutReads =
                History.builder().invoke(1, "write", "x", "a").ok(1).build();

        CheckResult result = Linearizability.result(withoutReads, CheckOptions.defaults(), keys -> {});

        assertEquals(Validity.UNKNOWN, result.validity());
        Doubt.Kind kind = result.doubt().kind();
        assertEquals(Doubt.Kind.NOTHING_OBSERVED, kind);
        assertInstanceOf(
                Verdict.Linearizable.class,
                Linearizability.check(withoutReads, CheckOptions.defaults().ignoring(kind)));
    }

    @Test
    void aViolationIsFoundOnline() {
        OnlineChecker checker = new OnlineChecker();
        checker.invoke(1, "write", "x", "a");
        checker.ok(1, null);
        checker.invoke(2, "read", "x", null);
        checker.ok(2, null);

        OnlineVerdict.Violation violation = checker.violation();

        assertEquals("x", violation.key());
    }

    @Test
    void consistencyIsMeasured() {
        Consistency consistency = Consistency.measure(writeOfAThenReadOf("a"), CheckOptions.defaults());

        ModeConsistency mode = consistency.modes().get(0);
        long late = mode.staleness().quantileNanos(0.99);
        int versions = mode.versions().atLeast();
        assertEquals(0, late);
        assertTrue(versions <= 1, mode.mode() + ": " + versions + " versions, Δ " + mode.delta());
    }

    @Test
    void aFileIsConverted() throws IOException {
        Path edn = Files.writeString(directory.resolve("independent.edn"), """
                {:process 0 :type :invoke :f :write :value [7 1]}
                {:process 0 :type :ok :f :write :value [7 1]}
                """);
        Path jsonl = directory.resolve("converted.jsonl");

        Histories.writeJsonl(
                Histories.read(edn, ReadOptions.detect().as(Format.JEPSEN_EDN).independent()), jsonl);

        assertEquals(
                7L,
                Histories.readStandardized(jsonl, ReadOptions.detect(), bytes -> {})
                        .operation(0)
                        .key());
    }

    @Test
    void anInvariantHasFigures() {
        History history = History.builder()
                .invoke(1, "add", null, 1L)
                .ok(1)
                .invoke(1, "add", null, 2L)
                .ok(1)
                .invokeFinalRead(1, null)
                .ok(1, List.of(1L))
                .build();

        CheckResult result = Invariants.check(history, Models.named("set-full"));

        assertEquals(Validity.INVALID, result.validity());
        assertFalse(result.figures().isEmpty());
    }

    @Test
    void transactionsAreChecked() throws IOException {
        History appends = edn(
                "{:process 0 :type :invoke :f :txn :value [[:append 1 1]]}",
                "{:process 0 :type :ok :f :txn :value [[:append 1 1]]}",
                "{:process 1 :type :invoke :f :txn :value [[:r 1 nil]]}",
                "{:process 1 :type :ok :f :txn :value [[:r 1 [1]]]}");
        History transfers = edn(
                "{:process 0 :type :invoke :f :read :value nil}",
                "{:process 0 :type :ok :f :read :value {0 50, 1 50}}",
                "{:process 0 :type :invoke :f :transfer :value {:from 0 :to 1 :amount 5}}",
                "{:process 0 :type :ok :f :transfer :value {:from 0 :to 1 :amount 5}}",
                "{:process 0 :type :invoke :f :read :value nil}",
                "{:process 0 :type :ok :f :read :value {0 45, 1 50}}");
        List<IsolationLevel> levels = List.of(IsolationLevel.SERIALIZABLE);

        assertEquals(
                Validity.VALID,
                Isolation.check(appends, TransactionModel.LIST_APPEND, levels, Duration.ofSeconds(10))
                        .result()
                        .validity());
        assertEquals(Validity.INVALID, Bank.check(transfers).validity());
    }
}
