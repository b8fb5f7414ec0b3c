package dev.minos.scenario.internal.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.execute.RunDisplays.ProgressSources;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.system.NodeStatus;
import dev.minos.testing.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final Scenario HEALTHY = ScenarioFile.parse("healthy.yaml", """
            name: healthy
            description: No faults.
            workload: {keys: 1, clients: [{count: 1, mix: {write: 1, consistent-read: 1}}]}
            time: 6s
            expect: {consistent: linearizable}
            """);
    private static final NodeStatus LEADER = new NodeStatus("n2", "leader", "n2", 7, 1, 1, true);

    private final StringWriter out = new StringWriter();
    private final RunState state = new RunState();
    private final AtomicReference<String> fault = new AtomicReference<>();

    private Progress start(boolean terminal) {
        return Progress.start(
                HEALTHY,
                state,
                new ProgressSources(() -> Optional.of(LEADER), fault::get, () -> null),
                new Progress.Display(new PrintWriter(out, true), terminal));
    }

    private void await(String text) {
        Await.until(
                () -> "'" + text + "' in " + out,
                Duration.ofSeconds(60),
                () -> out.toString().contains(text));
    }

    @Test
    void onATerminalOneLineIsWrittenOverAndIsGoneAtTheEnd() throws InterruptedException {
        try (Progress progress = start(true)) {
            await("leader n2 term 7  starting");
            state.enter("warm-up");
            await("warm-up");
        }
        assertFalse(out.toString().contains("\n"), out::toString);
        assertTrue(out.toString().endsWith("\r\u001b[K"), out::toString);
    }

    @Test
    void noLeaderIsReportedOnlyAfterOneWasSeen() throws InterruptedException {
        AtomicReference<Optional<NodeStatus>> leader = new AtomicReference<>(Optional.empty());
        try (Progress progress = Progress.start(
                HEALTHY,
                state,
                new ProgressSources(leader::get, () -> null, () -> null),
                new Progress.Display(new PrintWriter(out, true), true))) {
            await("op/s  starting");
            leader.set(Optional.of(LEADER));
            state.enter("warm-up");
            await("leader n2 term 7  warm-up");
            leader.set(Optional.empty());
            state.enter("running");
            await("no leader  running");
        }
    }

    @Test
    void theTimeLeftIsBlankOnceThePlannedTimeHasPassed() {
        Duration planned = Duration.ofSeconds(8);
        assertEquals(",   1 s left", Progress.timeLeft(planned, 7));
        assertEquals(" ".repeat(12), Progress.timeLeft(planned, 8));
        assertEquals(" ".repeat(12), Progress.timeLeft(planned, 20));
        assertEquals("", Progress.timeLeft(Timing.ENDLESS, 20));
    }

    @Test
    void aLogGetsOnlyTheFaults() throws InterruptedException {
        try (Progress progress = start(false)) {
            state.enter("running");
            fault.set("isolate n2");
            await("isolate n2");
            state.enter("quiet");
            fault.set("kill n1");
            await("kill n1");
        }
        assertTrue(
                out.toString().matches("healthy +fault at \\d+ s: isolate n2\nhealthy +fault at \\d+ s: kill n1\n"),
                out::toString);
        assertFalse(out.toString().contains("\u001b"), out::toString);
    }
}
