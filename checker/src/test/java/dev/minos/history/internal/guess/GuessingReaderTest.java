package dev.minos.history.internal.guess;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.History;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.format.HistoryFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuessingReaderTest {
    private static final String TABLE = "what,value,start,end\nput,a,1,2\n";

    @Test
    void anotherReadingKeepsTheGuessedRule(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("h"), TABLE);
        History history = new GuessingReader(new HistoryFile(file, ReadOptions.detect(), List.of()))
                .read(HistoryFile.Naming.STANDARD, bytes -> {});
        assertEquals(
                "write",
                Objects.requireNonNull(history.origin().file()).read(List.of()).f(0));
    }
}
