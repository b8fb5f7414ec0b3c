package dev.minos.scenario.internal.judge.failure;

import dev.minos.scenario.internal.record.log.LogExcerpts;
import dev.minos.scenario.internal.record.log.LogTemplates;
import dev.minos.system.internal.host.NodeOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * A line of a node's log.
 *
 * @param number counted from 1
 * @param endByte the position after its newline
 * @param isResumable whether the next line begins there; false if the node may still be writing this one
 */
public record LogLine(String text, int number, long endByte, boolean isResumable) {
    /** The number of characters of a line that identify a crash. */
    static final int KEPT = 4000;

    /** Returns a line that stands for all that precedes a position. */
    static LogLine before(long position) {
        return new LogLine("", 0, position, true);
    }

    /** Reads the lines that follow this one and begin before the limit. */
    void readOn(NodeOutput log, long limitByte, Consumer<LogLine> each) throws IOException {
        try (InputStream in = log.bytes()) {
            in.skipNBytes(endByte);
            int count = number;
            long end = endByte;
            boolean isWhole = true;
            while (isWhole && end < limitByte) {
                byte[] bytes = throughNewline(in, limitByte - end);
                end += bytes.length;
                isWhole = bytes.length > 0 && bytes[bytes.length - 1] == '\n';
                var lines = new String(bytes, StandardCharsets.UTF_8).lines().iterator();
                while (lines.hasNext()) {
                    each.accept(new LogLine(lines.next(), ++count, end, isWhole && !lines.hasNext()));
                }
            }
        }
    }

    private static byte[] throughNewline(InputStream in, long most) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            bytes.write(next);
            if (next == '\n' || bytes.size() >= most) {
                break;
            }
        }
        return bytes.toByteArray();
    }

    /** Returns the start of the text, without colours. */
    String plain() {
        return LogExcerpts.withoutColours(LogTemplates.shortened(text, KEPT));
    }

    public static String cut(String line, int length) {
        String text = line.strip();
        return text.length() <= length ? text : LogTemplates.shortened(text, length) + "…";
    }
}
