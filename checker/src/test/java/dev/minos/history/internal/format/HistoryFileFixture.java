package dev.minos.history.internal.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Verdict;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.edn.Edn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;

/** Reads text through a file whose name says nothing about its format. */
public abstract class HistoryFileFixture {
    public static final ReadOptions INDEPENDENT = ReadOptions.detect().independent();

    @TempDir
    public Path directory;

    public Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("input"), text);
    }

    public History read(String text) throws IOException {
        return Histories.read(file(text));
    }

    public History read(String text, ReadOptions options) throws IOException {
        return Histories.read(file(text), options);
    }

    public void assertRefused(String text, int line, String cause) {
        assertRefused(text, ReadOptions.detect(), line, cause);
    }

    public void assertRefused(String text, ReadOptions options, int line, String cause) {
        HistoryFormatException e = assertThrows(HistoryFormatException.class, () -> read(text, options));
        String message = String.valueOf(e.getMessage());
        assertTrue(message.contains(cause), message);
        assertEquals(line, e.line(), message);
        assertFalse(message.matches("(?s).*(Feature|Source:|Exception|StreamRead|\\(code |\n).*"), message);
    }

    public static boolean isLinearizable(History history) {
        Verdict verdict = Linearizability.check(history, CheckOptions.defaults().ignoringDoubts());
        assertFalse(verdict instanceof Verdict.Unknown, verdict.toString());
        return verdict instanceof Verdict.Linearizable;
    }

    /** Everything about the operations but their indexes and times. */
    public static List<String> outline(History history) {
        return IntStream.range(0, history.size())
                .mapToObj(history::operation)
                .map(o -> o.process() + " " + o.f() + " " + Edn.print(o.key()) + " " + Edn.print(o.expected()) + " "
                        + Edn.print(o.argument()) + " " + Edn.print(o.result()) + " " + o.outcome() + " " + o.invoked()
                        + "-" + o.completed())
                .toList();
    }
}
