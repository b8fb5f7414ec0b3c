package dev.minos.system.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeOutputTest {
    private Secrets secrets = Secrets.NONE;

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

    @Test
    void aCopyNeverHasASecretEvenIfItsLineArrivesInParts() throws IOException {
        secrets = new Secrets(Stream.of("password-4711"));

        assertEquals("one\nuses pass", copyOf("one\nuses pass"));
        assertEquals("one\nuses *************\ntwo", copyOf("one\nuses password-4711\ntwo"));
    }

    private String copyOf(String log) throws IOException {
        Files.writeString(host.resolve("node.log"), log);
        return copy();
    }

    private String copy() throws IOException {
        LogCopy.update(new NodeOutput(host), new NodeOutput(run.resolve("n1")), secrets);
        return Files.readString(run.resolve("n1/node.log"));
    }
}
