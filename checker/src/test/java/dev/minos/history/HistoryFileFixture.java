package dev.minos.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;

/** Reads text through a file whose name says nothing about its format. */
abstract class HistoryFileFixture {
    static final ReadOptions INDEPENDENT = ReadOptions.detect().independent();

    @TempDir
    Path directory;

    Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("input"), text);
    }

    History read(String text) throws IOException {
        return Histories.read(file(text));
    }

    History read(String text, ReadOptions options) throws IOException {
        return Histories.read(file(text), options);
    }

    void assertRefused(String text, int line, String cause) {
        assertRefused(text, ReadOptions.detect(), line, cause);
    }

    void assertRefused(String text, ReadOptions options, int line, String cause) {
        HistoryFormatException e = assertThrows(HistoryFormatException.class, () -> read(text, options));
        String message = String.valueOf(e.getMessage());
        assertTrue(message.contains(cause), message);
        assertEquals(line, e.line(), message);
        assertFalse(message.matches("(?s).*(Feature|Source:|Exception|StreamRead|\\(code |\n).*"), message);
    }

    static boolean isLinearizable(History history) {
        Verdict verdict = Linearizability.check(history, CheckOptions.defaults());
        assertFalse(verdict instanceof Verdict.Unknown, verdict.toString());
        return verdict instanceof Verdict.Linearizable;
    }

    /** Everything about the operations but their indexes and times. */
    static List<String> outline(History history) {
        return IntStream.range(0, history.size())
                .mapToObj(history::operation)
                .map(o -> o.process() + " " + o.f() + " " + Edn.print(o.key()) + " " + Edn.print(o.expected()) + " "
                        + Edn.print(o.argument()) + " " + Edn.print(o.result()) + " " + o.outcome() + " " + o.invoked()
                        + "-" + o.completed())
                .toList();
    }
}
