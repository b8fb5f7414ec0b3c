package dev.minos.system.internal.host;

import dev.minos.fault.internal.life.ProcessEvent;
import dev.minos.fault.internal.process.ProcessGroup;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringReader;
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
    private static final int TAIL_BYTES = 1 << 20;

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
        return lastWordsBefore(Long.MAX_VALUE);
    }

    /** The same of the process that an event has replaced. Not API. */
    public String lastWords(ProcessEvent next) {
        return lastWordsBefore(next.logBytes());
    }

    private BufferedReader tail(long endByte) throws IOException {
        long end = Math.max(0, Math.min(endByte, size()));
        try (InputStream in = bytes()) {
            in.skipNBytes(Math.max(0, end - TAIL_BYTES));
            return new BufferedReader(new StringReader(
                    new String(in.readNBytes((int) Math.min(end, TAIL_BYTES)), StandardCharsets.UTF_8)));
        }
    }

    private String lastWordsBefore(long endByte) {
        String cause = "";
        String previous = "";
        int since = 0;
        try (BufferedReader reader = tail(endByte)) {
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
            return lastLines(1, endByte);
        }
        if (cause.isEmpty() || since > LINES_AFTER_TRACE) {
            return lastLines(1, endByte);
        }
        return since == 0 ? cause : cause + " | " + lastLines(1, endByte);
    }

    /** Its last lines, joined into one. The testbed's own notes in the log do not count. */
    public String lastWords(int count) {
        return lastLines(count, Long.MAX_VALUE);
    }

    private String lastLines(int count, long endByte) {
        try (BufferedReader reader = tail(endByte)) {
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
