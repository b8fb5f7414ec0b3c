package dev.minos.system;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a node has printed.
 *
 * @param home the node's directory in a run
 */
public record NodeOutput(Path home) {
    /** Whatever bytes it has written, they are read as text; a node without a log has written none. */
    public BufferedReader reader() throws IOException {
        Path file = home.resolve("node.log");
        return new BufferedReader(
                Files.isRegularFile(file)
                        ? new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8)
                        : Reader.nullReader());
    }

    /** Its last line, which usually says why it ended; else why there is none. */
    public String lastWords() {
        try (BufferedReader reader = reader()) {
            return reader.lines()
                    .filter(line -> !line.isBlank())
                    .reduce((first, second) -> second)
                    .map(String::strip)
                    .orElse("it said nothing");
        } catch (IOException | UncheckedIOException e) {
            return "it cannot be read, " + e.getMessage();
        }
    }
}
