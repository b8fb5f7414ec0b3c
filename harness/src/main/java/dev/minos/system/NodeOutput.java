package dev.minos.system;

import dev.minos.fault.internal.process.ProcessGroup;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/**
 * What a node has printed.
 *
 * @param home the node's directory in a run, or on its host
 */
public record NodeOutput(Path home) {
    private static final Pattern FRAME =
            Pattern.compile("\\s+(at \\S+\\(.*|\\.\\.\\. \\d+ (more|common frames omitted))");
    private static final int LINES_AFTER_TRACE = 2;

    private Path file() {
        return home.resolve("node.log");
    }

    /** In bytes; a node without a log has written none. */
    public long size() throws IOException {
        return Files.isRegularFile(file()) ? Files.size(file()) : 0;
    }

    /** Buffered; what is skipped at the start is not read, here or over SFTP. */
    public InputStream bytes() throws IOException {
        return Files.isRegularFile(file())
                ? new BufferedInputStream(Files.newInputStream(file()))
                : InputStream.nullInputStream();
    }

    /** Whatever bytes it has written, they are read as text. */
    public BufferedReader reader() throws IOException {
        return new BufferedReader(new InputStreamReader(bytes(), StandardCharsets.UTF_8));
    }

    /**
     * Its last line, which usually says why it exited; otherwise why there is none. If a Java stack trace ends just before,
     * its root cause comes first: the last line is then a frame, or the same for every failure.
     */
    public String lastWords() {
        String cause = "";
        String previous = "";
        int since = 0;
        try (BufferedReader reader = reader()) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (FRAME.matcher(line).matches()) {
                    cause = since > 0 ? previous.strip().replaceFirst("^Caused by: ", "") : cause;
                    since = 0;
                } else if (!line.isBlank()) {
                    previous = line;
                    since++;
                }
            }
        } catch (IOException e) {
            return lastWords(1);
        }
        if (cause.isEmpty() || since > LINES_AFTER_TRACE) {
            return lastWords(1);
        }
        return since == 0 ? cause : cause + " | " + lastWords(1);
    }

    /** Its last lines, joined into one. The testbed's own notes in the log do not count. */
    public String lastWords(int count) {
        try (BufferedReader reader = reader()) {
            Deque<String> last = new ArrayDeque<>();
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (line.isBlank()) {
                    continue;
                }
                last.addLast(line.strip());
                while (last.size() > count + (line.startsWith(ProcessGroup.NOTE) ? 1 : 0)) {
                    last.removeFirst();
                }
            }
            return last.isEmpty() ? "it printed nothing" : String.join(" | ", last);
        } catch (IOException e) {
            return "it cannot be read: " + e.getMessage();
        }
    }
}
