package dev.minos.scenario.internal.execute.event;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Reads the lines that are appended to a file from now on. An instance belongs to one thread at a time. */
final class LogTail {
    private static final int LINE_BYTES = 4096;
    private static final int READ_BYTES = 1 << 20;

    private final Path file;
    /** The line whose end has not been written yet. */
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    private long offset;
    private long seen;

    LogTail(Path file) {
        this.file = file;
        this.offset = Math.max(0, size());
        this.seen = offset;
    }

    /** Returns the size of the file at the last look. */
    long seen() {
        return seen;
    }

    /** Passes on the new complete lines, each cut to 4 KiB. Returns whether more may be waiting. */
    boolean read(Consumer<String> lines) {
        long size = size();
        seen = size < 0 ? seen : size;
        if (size < 0 || size == offset) {
            return false;
        }
        if (size < offset) {
            offset = 0;
            line.reset();
        }
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(offset);
            bytes = in.readNBytes((int) Math.min(READ_BYTES, size - offset));
        } catch (IOException triedAgainLater) {
            return false;
        }
        offset += bytes.length;
        for (int from = 0, to = 0; to <= bytes.length; to++) {
            if (to == bytes.length || bytes[to] == '\n') {
                line.write(bytes, from, Math.min(to - from, LINE_BYTES - line.size()));
                from = to + 1;
                if (to < bytes.length) {
                    lines.accept(line.toString(StandardCharsets.UTF_8).stripTrailing());
                    line.reset();
                }
            }
        }
        return bytes.length == READ_BYTES;
    }

    /** Returns the size of the file, or -1 while the file is absent or its host does not respond. */
    private long size() {
        try {
            return Files.size(file);
        } catch (IOException e) {
            return -1;
        }
    }
}
