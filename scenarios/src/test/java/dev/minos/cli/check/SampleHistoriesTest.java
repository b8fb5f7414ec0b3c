package dev.minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Histories;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class SampleHistoriesTest {
    @Test
    void theRandomHistoriesNeedSeveralKindsOfExplanation(@TempDir Path directory) throws IOException {
        StringWriter out = new StringWriter();
        CommandLine check = new CommandLine(new CheckCommand()).setOut(new PrintWriter(out));
        assertEquals(1, check.execute(SampleHistories.writeRandomTo(directory).toString()));
        for (String anomaly : List.of("stale-read", "order-conflict", "lost-update")) {
            assertTrue(out.toString().contains("anomaly: " + anomaly), anomaly);
        }
    }

    @Test
    void itsHistoriesAreReadAndSomeAreViolated(@TempDir Path directory) throws IOException {
        CommandLine check = new CommandLine(new CheckCommand()).setOut(new PrintWriter(Writer.nullWriter()));
        assertEquals(1, check.execute(SampleHistories.writeTo(directory).toString()));
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> sorted = files.sorted().toList();
            List<Integer> sizes = new ArrayList<>();
            for (Path file : sorted) {
                sizes.add(Histories.read(file).size());
            }
            assertEquals(List.of(2, 2, 7, 5, 5, 5, 2, 3, 3, 105, 105), sizes);
        }
    }
}
