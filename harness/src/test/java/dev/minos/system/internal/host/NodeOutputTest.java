package dev.minos.system.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeOutputTest {
    @TempDir
    private Path host = Path.of("");

    @TempDir
    private Path run = Path.of("");

    @Test
    void aCopyIsSentOnlyWhatItLacks() throws IOException {
        assertEquals("one\ntw", copyOf("one\ntw"));
        assertEquals("one\ntwo\n", copyOf("ONE\nTWo\n"));
    }

    @Test
    void aLogThatWasBegunAnewReplacesItsCopy() throws IOException {
        assertEquals("one\ntwo\n", copyOf("one\ntwo\n"));
        assertEquals("new\n", copyOf("new\n"));
    }

    @Test
    void aCopyOutlivesItsLog() throws IOException {
        assertEquals("one\n", copyOf("one\n"));
        Files.delete(host.resolve("node.log"));
        assertEquals("one\n", copy());
    }

    private String copyOf(String log) throws IOException {
        Files.writeString(host.resolve("node.log"), log);
        return copy();
    }

    private String copy() throws IOException {
        LogCopy.update(new NodeOutput(host), new NodeOutput(run.resolve("n1")));
        return Files.readString(run.resolve("n1/node.log"));
    }
}
