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
import dev.minos.testing.TakesLong;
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

    private Console start(boolean terminal) {
        Console console =
                new Console(new PrintWriter(out, true), terminal, text -> text.replace("top secret", "***")).live();
        console.show(new Progress(HEALTHY, state, console)
                .following(new ProgressSources(() -> Optional.of(LEADER), fault::get, () -> null)));
        return console;
    }

    private void await(String text) {
        Await.until(
                () -> "'" + text + "' in " + out,
                Duration.ofSeconds(60),
                () -> out.toString().contains(text));
    }

    @Test
    void onATerminalOneLineIsWrittenOverAndIsGoneAtTheEnd() {
        try (Console console = start(true)) {
            await("starting  10 s left  n2 leads");
            state.enter("warm-up");
            await("warm-up");
        }
        assertFalse(out.toString().contains("\n"), out::toString);
        assertTrue(out.toString().endsWith("\r\u001b[K"), out::toString);
    }

    @Test
    void aViolationIsAnnouncedOnceWhileTheRunGoesOn() {
        try (Console console = start(true)) {
            state.foundViolation("consistent reads are not linearizable");
            await("not linearizable");
            fault.set("kill n1");
            await("kill n1");
        }
        assertEquals(1, out.toString().chars().filter(c -> c == '\n').count(), out::toString);
    }

    @Test
    void textIsMaskedBeforeItIsWrappedAndCannotMoveTheCursor() {
        try (Console console = start(false)) {
            console.say("label ", "x".repeat(90) + " top secret \033[2J" + " word".repeat(40));
        }
        assertTrue(out.toString().lines().allMatch(line -> line.length() <= Console.COLUMNS), out::toString);
        assertFalse(out.toString().contains("secret") || out.toString().contains("\033"), out::toString);
    }

    @Test
    void theTimeLeftIsBlankOnceThePlannedTimeHasPassed() {
        Duration planned = Duration.ofSeconds(8);
        assertEquals("1 s left", Progress.timeLeft(planned, 7));
        assertEquals("", Progress.timeLeft(planned, 8));
        assertEquals("", Progress.timeLeft(Timing.ENDLESS, 20));
    }

    @Test
    @TakesLong
    void inAPipeLongSilencesShareOneLine() {
        try (Console console = start(false)) {
            await(" ... 10 s left ... 10 s left");
            console.line("an event");
        }
        assertEquals(" ... 10 s left ... 10 s left\nan event\n", out.toString());
    }
}
