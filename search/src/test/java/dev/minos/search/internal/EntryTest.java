package dev.minos.search.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FindingsTest {
    @Test
    void faultsThatWereSkippedAreNamed(@TempDir Path run) throws IOException {
        Files.writeString(run.resolve("faults.jsonl"), """
                {"id":1,"phase":"installed","fault":"pause n3","intent":"pause first-leader"}
                {"id":2,"phase":"skipped","fault":"kill leader","intent":"kill leader"}
                """);
        assertEquals(List.of("  not injected in this episode: kill leader"), Findings.skipped(run));
    }
}
