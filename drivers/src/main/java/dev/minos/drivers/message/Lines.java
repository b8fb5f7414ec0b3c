package dev.minos.drivers.message;

import dev.minos.drivers.preflight.Excerpt;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The output of a program, line by line. */
public final class Lines {
    /** How many of its last lines on stderr are shown when a program misbehaves. */
    public static final int SHOWN = 12;

    /** A longer line is passed on in pieces, none of which is a message. */
    private static final int MAX_LINE_BYTES = 16 << 20;

    private Lines() {}

    /** Passes on every line that is not blank until the stream ends or breaks, and closes it. */
    public static void read(InputStream stream, Consumer<String> lines) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] buffer = new byte[16 << 10];
        try (stream) {
            for (int length = stream.read(buffer); length >= 0; length = stream.read(buffer)) {
                int from = 0;
                for (int i = 0; i < length; i++) {
                    if (buffer[i] == '\n') {
                        line.write(buffer, from, i - from);
                        pass(line, lines);
                        from = i + 1;
                    }
                }
                line.write(buffer, from, length - from);
                if (line.size() > MAX_LINE_BYTES) {
                    pass(line, lines);
                }
            }
            pass(line, lines);
        } catch (IOException killed) {
            // The JDK closes the pipes of a process that is destroyed. Its owner learns of the exit.
        }
    }

    private static void pass(ByteArrayOutputStream line, Consumer<String> lines) {
        String text = line.toString(StandardCharsets.UTF_8).stripTrailing();
        line.reset();
        if (!text.isEmpty()) {
            lines.accept(text);
        }
    }

    /** A sentence or an indented block for the end of a message. */
    public static String ofStderr(Collection<String> last) {
        return last.isEmpty() ? " It wrote nothing to stderr." : indented(" Its stderr ends with:", last);
    }

    public static String indented(String heading, Collection<String> lines) {
        return lines.stream()
                .map(line -> "\n  " + Excerpt.of(line.replace('\t', ' ')))
                .collect(Collectors.joining("", heading, ""));
    }
}
