package dev.minos.history.internal.guess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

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

    @Test
    void anErrorIsNotTakenForTheEndOfTheSample(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("h"), TABLE);
        GuessingReader source = new GuessingReader(new HistoryFile(file, ReadOptions.detect(), List.of("no rule")));
        assertThrows(IllegalArgumentException.class, source::guessLayout);
    }

    @Test
    void aFullSampleEndsTheRead(@TempDir Path directory) throws IOException {
        StringBuilder rows = new StringBuilder();
        for (int row = 0; row < 6 * FieldSample.FIRST; row++) {
            rows.append("put,").append((char) (0x4E00 + row)).append(",1,2\n");
        }
        Path file = Files.writeString(directory.resolve("h"), "what,val,start,end\n" + rows + "no function,a,1,2\n");
        GuessingReader source = new GuessingReader(new HistoryFile(file, ReadOptions.detect(), List.of()));
        assertEquals(List.of("f=what"), source.guessLayout());
    }
}
