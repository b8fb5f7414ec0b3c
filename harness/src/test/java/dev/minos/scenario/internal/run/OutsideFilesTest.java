package dev.minos.scenario.internal.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.internal.verdict.ClusterFacts.OutsideFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "it reads /proc")
final class OutsideFilesTest {
    private static final String KEYS = "s2-once-4-1=x final-0 final-15";

    @TempDir
    Path directory;

    @Test
    void aFileInTheWorkingDirectoryBehindALinkOrOpenElsewhereIsFound() throws IOException {
        Path home = directory.toRealPath().resolve("n1");
        Path data = Files.createDirectories(home.resolve("data"));
        Files.writeString(data.resolve("checkpoint"), KEYS);
        Files.writeString(home.resolve("node.log"), KEYS);
        Files.writeString(home.resolve("clock"), "+0");
        Files.writeString(home.resolve("pid"), "nonce-4711 1.0-final-2");
        Files.setLastModifiedTime(Files.writeString(home.resolve("config"), "old"), FileTime.fromMillis(0));
        Files.writeString(Files.createDirectory(home.resolve("wal")).resolve("1"), KEYS);
        Path linked = Files.writeString(
                Files.createDirectory(home.resolveSibling("ssd")).resolve("log"), KEYS);
        Files.createSymbolicLink(data.resolve("journal"), linked.getParent());
        Path open = home.resolveSibling("open");
        Path read = Files.writeString(home.resolveSibling("read"), KEYS);
        Process node = new ProcessBuilder("cat").redirectError(open.toFile()).start();
        try (InputStream notWritten = Files.newInputStream(read)) {
            Files.writeString(open, KEYS);
            List<OutsideFile> found = new OutsideFiles(
                            "n1", data, home.resolve("node.log"), Instant.now().minusSeconds(3600))
                    .find(List.of(node.pid(), ProcessHandle.current().pid()));
            assertEquals(
                    List.of(
                            new OutsideFile("n1", "pid", false), new OutsideFile("n1", "wal/1", true),
                            new OutsideFile("n1", open.toString(), true),
                                    new OutsideFile("n1", linked.toString(), true)),
                    found.stream()
                            .filter(file -> !file.name().startsWith("/")
                                    || file.name()
                                            .startsWith(home.resolveSibling("").toString()))
                            .toList());
        } finally {
            node.destroyForcibly();
        }
    }
}
