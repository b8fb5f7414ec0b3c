package dev.minos.bugs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.support.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs Minos on the Raft store with a planted bug, and keeps the runs in a directory. */
final class RaftStore {
    static final Path HOME = Path.of("raft").toAbsolutePath();

    private final Path directory;
    private String output = "";

    RaftStore(Path directory) {
        this.directory = directory;
    }

    /** Returns what the last command printed. */
    String output() {
        return output;
    }

    Path systemFile(String mistake) throws IOException {
        return Files.writeString(
                directory.resolve("system.yaml"),
                Files.readString(HOME.resolve("system.yaml"))
                        .replace("--mistake=none", "--mistake=" + mistake)
                        .replace("{here}/planted-bugs/raft", HOME.toString()));
    }

    int minos(String... words) throws IOException, InterruptedException {
        Path log = directory.resolve("output.txt");
        List<String> command = new ArrayList<>(Bugs.minosCommand());
        command.addAll(List.of(words));
        command.addAll(List.of("--out", directory.resolve("runs").toString()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        boolean hasEnded = Commands.awaitOrStop(process, Duration.ofMinutes(10), Commands.PATIENCE);
        output = Files.readString(log);
        assertTrue(hasEnded, output);
        return process.exitValue();
    }
}
