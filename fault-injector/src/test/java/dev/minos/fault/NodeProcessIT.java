package dev.minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.support.Proc;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that writes a number to a file over and over shows from outside whether it runs. */
@Timeout(60)
class NodeProcessIT {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final String COUNTING =
            "trap 'echo bye; exit 3' TERM; echo hello; i=0; while :; do i=$((i+1)); echo $i > count; sleep 0.01; done";

    @TempDir
    Path directory;

    private final List<NodeProcess.Exit> exits = new CopyOnWriteArrayList<>();
    private ProcessGuard guard;
    private NodeProcess node;

    @BeforeEach
    void start() throws IOException {
        guard = ProcessGuard.start();
        node = node(COUNTING);
        node.start();
        awaitCounting();
    }

    @AfterEach
    void end() throws IOException {
        node.close();
        guard.close();
        assertEquals(List.of(), Survivors.of(guard));
    }

    @Test
    void aKilledNodeIsGoneAtOnceAndMayBeStartedAgain() throws IOException {
        long first = node.pid();
        node.kill();
        assertEquals('-', Proc.state(first));
        Await.until("the exit", PATIENCE, () -> exits.size() == 1);
        assertEquals(new NodeProcess.Exit("n1", first, 137, true), exits.get(0));
        node.start();
        assertNotEquals(first, node.pid());
        awaitCounting();
        assertThrows(IllegalStateException.class, node::start);
    }

    @Test
    void aPausedNodeStandsStillAndGoesOnWhenResumed() throws IOException {
        node.pause();
        assertTrue(node.isPaused());
        String count = count();
        assertFalse(Waiting.until(() -> !count().equals(count), Duration.ofMillis(200)));
        assertTrue(node.describe().endsWith("is stopped"), node.describe());
        node.resume();
        awaitCounting();
        assertTrue(node.describe().endsWith("runs"), node.describe());
    }

    @Test
    void aPausedNodeCanBeKilledAndStopped() throws IOException {
        node.pause();
        node.kill();
        assertFalse(node.isAlive());
        node.start();
        awaitCounting();
        node.pause();
        assertEquals(3, node.stop(PATIENCE));
    }

    @Test
    void aStoppedNodeEndsItself() throws IOException {
        assertEquals(3, node.stop(PATIENCE));
        assertEquals(List.of("hello", "bye"), Files.readAllLines(node.log()));
    }

    @Test
    void whatAScriptHasStartedEndsWithIt() throws IOException {
        node.close();
        node = node("trap 'exit 0' TERM; (trap '' TERM; while :; do sleep 0.01; done) & echo ready > count; wait");
        node.start();
        Await.until("the script to be ready", PATIENCE, () -> count().equals("ready"));
        List<Long> family = node.family();
        assertTrue(family.size() > 1, family.toString());
        assertEquals(0, node.stop(Duration.ofSeconds(3)));
        Await.until(
                "the children to end",
                PATIENCE,
                () -> family.stream()
                        .flatMap(pid -> ProcessHandle.of(pid).stream())
                        .noneMatch(Proc::isRunning));
    }

    @Test
    void aNodeThatWillNotStopIsKilled() throws IOException {
        node.close();
        node = node("trap '' TERM; echo ready > count; while :; do sleep 0.01; done");
        node.start();
        Await.until("the script to be ready", PATIENCE, () -> Proc.state(node.pid()) != '-' && count().equals("ready"));
        assertEquals(137, node.stop(Duration.ofMillis(300)));
    }

    @Test
    void restartsAppendToTheLog() throws IOException {
        node.restart();
        awaitCounting();
        assertEquals(List.of("hello", "hello"), Files.readAllLines(node.log()));
    }

    @Test
    void anExitByItselfIsToldAsNotAskedFor() throws IOException {
        node.close();
        Await.until("the first exit", PATIENCE, () -> exits.size() == 1);
        node = node("exit 7");
        node.start();
        Await.until("the second exit", PATIENCE, () -> exits.size() == 2);
        assertEquals(7, exits.get(1).code());
        assertFalse(exits.get(1).asked());
    }

    @Test
    void aCommandThatDoesNotExistIsOneClearSentence() throws IOException {
        NodeProcess.Spec spec = new NodeProcess.Spec(
                "n2", List.of("/no/such/program"), Map.of(), directory, directory.resolve("n2.log"));
        IOException e = assertThrows(IOException.class, () -> new LocalProcess(spec, guard).start());
        assertTrue(e.toString().contains("node n2 cannot be started:"), e.toString());
    }

    private NodeProcess node(String script) {
        Path log = directory.resolve("logs/n1.log");
        return new LocalProcess(
                new NodeProcess.Spec("n1", List.of("/bin/sh", "-c", script), Map.of(), directory, log),
                guard,
                exits::add);
    }

    private void awaitCounting() {
        String before = count();
        Await.until("the node to count", PATIENCE, () -> {
            String now = count();
            return !now.isEmpty() && !now.equals(before);
        });
    }

    private String count() {
        try {
            Path file = directory.resolve("count");
            return Files.exists(file) ? Files.readString(file).strip() : "";
        } catch (IOException e) {
            return "";
        }
    }
}
