package dev.minos.fault.internal.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class CommandsTest {
    private static final List<String> HANGING = List.of("sleep", "600");
    private static final Duration BRIEF = Duration.ofMillis(10);

    @Test
    void theResultHasTheExitCodeAndBothOutputs() throws IOException {
        assertEquals(new Commands.Result(3, "out", "err"), Commands.run(shell("cat; echo out; echo err >&2; exit 3")));
    }

    @Test
    void aCommandThatKeepsItsOutputOpenTimesOut() {
        IOException e = assertThrows(IOException.class, () -> Commands.run(HANGING, BRIEF, Commands.NEVER));
        assertEquals("'sleep 600' timed out.", e.getMessage());
    }

    @Test
    void aPipedCommandMayPrintMoreThanThePipeHoldsAndTimesOut() throws IOException {
        Commands.Result result = Commands.runPiped(shell("seq 100000; echo err >&2; exit 3"), Commands.PATIENCE);
        assertEquals(3, result.code());
        assertEquals(100_001, result.out().lines().count());
        IOException e = assertThrows(IOException.class, () -> Commands.runPiped(HANGING, BRIEF));
        assertEquals("'sleep 600' timed out", e.getMessage());
    }

    @Test
    void aServerThatTheCommandStartsIsNeitherAwaitedNorKilled() throws IOException {
        long pid = Long.parseLong(Commands.run(shell("sleep 600 & echo $!")).out());
        assertTrue(ProcessHandle.of(pid).orElseThrow().destroyForcibly());
    }

    @Test
    void theTimeLimitKillsDescendants() throws IOException, InterruptedException {
        // The output of the pipeline ends only when the descendant has gone.
        List<Process> pipeline = ProcessBuilder.startPipeline(
                List.of(new ProcessBuilder(shell("sleep 600 & echo started; wait")), new ProcessBuilder("cat")));
        assertEquals('s', pipeline.get(1).getInputStream().read());
        assertFalse(Commands.awaitOrKill(pipeline.get(0), BRIEF, Commands.NEVER));
        assertTrue(pipeline.get(1).waitFor(1, TimeUnit.MINUTES));
    }

    @Test
    void anInterruptEndsOnlyTheWaitsThatAskForIt() throws IOException {
        Thread.currentThread().interrupt();
        try {
            assertEquals("done", Commands.run(shell("sleep 0.05; echo done")).out());
            IOException e = assertThrows(
                    IOException.class, () -> Commands.run(HANGING, Commands.PATIENCE, Commands.ON_INTERRUPT));
            assertEquals("'sleep 600' was cancelled.", e.getMessage());
        } finally {
            assertTrue(Thread.interrupted());
        }
    }

    @Test
    void aStoppedProcessGetsTimeToCleanUp() throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(shell("trap 'exit 7' TERM; echo ready; while :; do sleep 0.02; done")).start();
        assertEquals('r', process.getInputStream().read());
        assertFalse(Commands.awaitOrStop(process, BRIEF, Commands.PATIENCE));
        assertEquals(7, process.exitValue());
    }

    private static List<String> shell(String script) {
        return List.of("/bin/sh", "-c", script);
    }
}
