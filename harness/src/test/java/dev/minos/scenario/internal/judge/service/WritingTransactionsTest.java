package dev.minos.scenario.internal.judge.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Recorder;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.testing.harness.FaultSpans;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A transaction succeeds every 10 ns, but only those until 200 ns write. A fault lasts from 50 to 100 ns. */
final class WritingTransactionsTest {
    private static final Scenario SCENARIO = ScenarioFile.parse("s.yaml", """
            name: s
            description: States the default time to recover.
            nodes: 1
            workload: {kind: list-append, keys: 1, clients: [{count: 1, mix: {consistent-txn: 1}}]}
            time: 1s
            recover-within: 15s
            expect: {consistent: serializable}
            """);

    @Test
    void readsHideNoOutageEvenIfItBeginsAfterTheHealing(@TempDir Path directory) throws Exception {
        AtomicLong now = new AtomicLong();
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), now::get)) {
            while (now.addAndGet(10) < 1000) {
                Object steps = List.of(List.of(now.get() <= 200 ? "append" : "r", "k", now.get()));
                recorder.ok(recorder.invoke(0, "txn", null, steps, "consistent", "n1"), steps, -1, "n1");
            }
            FaultSpan kill = FaultSpans.active(1, "kill n1", 50, 100, List.of(), List.of("n1"));
            Traffic traffic =
                    TrafficCount.of(recorder.snapshot(), List.of("n1"), List.of(kill), SCENARIO.workload(), 1000);
            assertEquals(800, traffic.windows().get(0).recovery().stallNanos());
        }
    }

    @Test
    void aStatedTimeToRecoverStaysStatedInAReplay() {
        String text = ScenarioYaml.text(SCENARIO);
        assertTrue(ScenarioFile.parse("s.yaml", text).timing().statesRecovery());
        assertFalse(ScenarioFile.parse("s.yaml", text.replace("recover-within: 15s", ""))
                .timing()
                .statesRecovery());
    }
}
