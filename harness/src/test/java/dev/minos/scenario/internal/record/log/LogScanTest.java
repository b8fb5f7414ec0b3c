package dev.minos.scenario.internal.record.log;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogScanTest {

    @TempDir
    private Path nodes = Path.of("");

    @Test
    void anyNodeMayTellOfSomething() throws IOException {
        log("n2", "level=info msg=\"snapshot installed\" index=7");
        assertTrue(LogScan.tells(nodes, List.of("n1", "n2"), "snapshot installed"));
        assertFalse(LogScan.tells(nodes, List.of("n1", "n2"), "snapshot taken"));
    }

    private void log(String node, String... lines) throws IOException {
        Files.createDirectories(nodes.resolve(node));
        Files.write(nodes.resolve(node).resolve("node.log"), List.of(lines));
    }
}
