package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class NodeJvmTest {
    private static final Path NO_ARCHIVE = Path.of("no-archive.jsa");

    /** Otherwise the benchmark would measure other nodes than {@code minos node} starts. */
    @Test
    void theLauncherChoosesTheSameFlags() throws IOException {
        String script = "source ../packaging/launcher.sh; nproc() { echo 1; };"
                + " home=.. java=$0/bin/java serial=(default); tune_node; echo \"${options[@]}\"";
        Process launcher = new ProcessBuilder("bash", "-c", script, System.getProperty("java.home")).start();
        try (BufferedReader output = launcher.inputReader()) {
            String flags = output.readLine();
            assertEquals(String.join(" ", NodeJvm.servingFlags(NO_ARCHIVE)), flags);
            assertFalse(flags.contains("-XX:TieredStop"), "a node keeps the optimizing compiler on one core: " + flags);
        }
    }
}
