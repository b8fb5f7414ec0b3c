package dev.minos.testbed.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.testing.Await;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateFileTest {
    private static final long OWN = ProcessHandle.current().pid();

    @TempDir
    Path directory;

    private StateFile.State state(long pid, String started) {
        return new StateFile.State(
                pid,
                started,
                "http://127.0.0.1:1",
                "secret",
                Map.of("n1", "http://127.0.0.1:2"),
                directory,
                StateFile.Lifetime.KEPT);
    }

    @Test
    void aClusterIsFoundWhileItsProcessLives() throws IOException {
        StateFile file = new StateFile(directory);
        assertEquals(Optional.empty(), file.read());
        StateFile.State running = state(OWN, StateFile.State.startOf(OWN));
        file.write(running);
        assertEquals(Optional.of(running), file.read());
        file.delete();
        assertEquals(Optional.empty(), file.read());
    }

    @Test
    void aFileThatWasCutShortIsDamagedAndAnEmptyOneNamesNoCluster() throws IOException {
        StateFile file = new StateFile(directory);
        file.write(state(OWN, StateFile.State.startOf(OWN)));
        Path stored = directory.resolve("cluster.json");
        String whole = Files.readString(stored).strip();
        for (int length = 1; length < whole.length(); length++) {
            Files.writeString(stored, whole.substring(0, length));
            String message =
                    String.valueOf(assertThrows(IOException.class, file::read).getMessage());
            assertTrue(message.startsWith(stored + " is damaged"), message);
        }
        Files.writeString(stored, "");
        assertEquals(Optional.empty(), file.read());
    }

    @Test
    void aKilledClusterThatNobodyReapsHasEnded() throws IOException {
        Process parent = new ProcessBuilder("sh", "-c", "sleep 60 & exec cat").start();
        try {
            // The echo shows that cat, which reaps no child, has replaced the shell.
            parent.outputWriter().append("ready\n").flush();
            assertEquals("ready", parent.inputReader().readLine());
            ProcessHandle cluster = parent.children().findFirst().orElseThrow();
            StateFile file = new StateFile(directory);
            file.write(state(cluster.pid(), StateFile.State.startOf(cluster.pid())));
            assertTrue(file.read().isPresent());

            cluster.destroyForcibly();

            Await.until("the cluster to count as ended", () -> file.read().isEmpty());
            assertTrue(Files.readString(Path.of("/proc/" + cluster.pid() + "/status"))
                    .contains("State:\tZ"));
        } finally {
            parent.children().forEach(ProcessHandle::destroyForcibly);
            parent.destroyForcibly();
        }
    }

    @Test
    void aLaterProcessOfTheSameNumberIsNotTheCluster() throws IOException {
        StateFile file = new StateFile(directory);
        StateFile.State ended = state(OWN, "1");
        file.write(ended);
        assertEquals(Optional.empty(), file.read());
        assertEquals(Optional.of(ended), file.left());
    }

    @Test
    void aClusterThatIsStartingIsNoneThatRunsAndNotNothing() throws IOException {
        StateFile file = new StateFile(directory);
        assertFalse(file.isClaimed());
        try (FileChannel claim = file.claim()) {
            assertTrue(claim.isOpen());
            assertTrue(file.isClaimed());
            assertEquals(Optional.empty(), file.read());
        }
        assertFalse(file.isClaimed());
    }

    /**
     * The moment of the start as the wall clock tells it is another one after the clock was set: a cluster that runs
     * was taken for ended then.
     */
    @Test
    void aProcessIsKnownByTheKernelsCountOfTicks() throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        assertEquals(afterName[19], StateFile.State.startOf(OWN));
        assertTrue(Long.parseLong(afterName[19]) > 0);
    }
}
