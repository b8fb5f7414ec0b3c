package dev.minos.checker.internal.knossos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Engine;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.dispatch.KeyHistories;
import dev.minos.checker.internal.normal.FailedCas;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The translation of histories for Knossos and, where it is installed, its verdicts. */
final class KnossosTest {
    private static String translated(HistoryBuilder clients, Model<?> model) throws IOException {
        History history = clients.build();
        StringBuilder edn = new StringBuilder();
        new KnossosHistory(new KeyHistories(history, history.byKey(), FailedCas.MISMATCH, model).of(0)).write(7, edn);
        return edn.toString();
    }

    @Test
    void anIndeterminateWriteStaysOpenAndKeepsItsProcess() throws IOException {
        HistoryBuilder clients = History.builder().invoke(5, "write", "x", "a").info(5);
        clients.invokeCas(6, "x", "a", "b")
                .ok(6)
                .invoke(8, "delete", "x")
                .ok(8)
                .invoke(8, "read", "x")
                .ok(8, null);
        assertEquals("""
                [7 [{:process 0 :index 0 :type :invoke :f :write :value 1}
                {:process 1 :index 1 :type :invoke :f :cas :value [1 2]}
                {:process 1 :index 2 :type :ok :f :cas :value [1 2]}
                {:process 1 :index 3 :type :invoke :f :write :value 0}
                {:process 1 :index 4 :type :ok :f :write :value 0}
                {:process 1 :index 5 :type :invoke :f :read :value nil}
                {:process 1 :index 6 :type :ok :f :read :value 0}
                ]]
                """, translated(clients, Models.KV));
    }

    @Test
    void theInitialValueBecomesZeroAndFailuresAreLeftOut() throws IOException {
        HistoryBuilder clients = History.builder().invoke(1, "read", "x").ok(1, "a");
        clients.invoke(1, "write", "x", "b").fail(1).invokeCas(1, "x", "c", "d").refuse(1);
        clients.invoke(1, "read", "x").ok(1, null);
        assertEquals("""
                [7 [{:process 0 :index 0 :type :invoke :f :read :value nil}
                {:process 0 :index 1 :type :ok :f :read :value 0}
                {:process 0 :index 2 :type :invoke :f :read :value nil}
                {:process 0 :index 3 :type :ok :f :read :value 1}
                ]]
                """, translated(clients, Models.beginningWith("a", Models.KV)));
    }

    @Test
    void knossosAcceptsAValidKeyAndRejectsAStaleRead() {
        assumeTrue(Knossos.find(1) != null, Knossos.CLASS_PATH + " is not set");
        HistoryBuilder clients =
                History.builder().invoke(0, "write", "valid", "a").info(0);
        clients.invokeCas(1, "valid", "a", "b").ok(1).invoke(1, "read", "valid").ok(1, "b");
        clients.invoke(1, "write", "stale", "a")
                .ok(1)
                .invoke(1, "read", "stale")
                .ok(1, null);
        Verdict verdict = Linearizability.check(
                clients.build(),
                CheckOptions.defaults()
                        .ignoringDoubts()
                        .withEngine(Engine.KNOSSOS)
                        .withTimeout(Duration.ofMinutes(5)));
        assertEquals(
                List.of(Decision.LINEARIZABLE, Decision.VIOLATED),
                verdict.keys().stream().map(KeyResult::decision).toList());
        assertEquals("knossos", verdict.engines());
        assertEquals(
                List.of("agreed on 2 of 2 keys", "ran out of time on 0"),
                CheckResult.of(verdict).details().get("Knossos"));
    }

    @Test
    void aWrongClassPathIsNamedWithTheMissingClass(@TempDir Path empty) {
        Knossos knossos = new Knossos(empty.toString(), 1);
        String message = String.valueOf(
                assertThrows(UncheckedIOException.class, () -> knossos.judge(List.of(), Duration.ofMinutes(1)))
                        .getMessage());
        assertTrue(message.contains("clojure.main") && message.contains(Knossos.CLASS_PATH + " is " + empty), message);
    }
}
