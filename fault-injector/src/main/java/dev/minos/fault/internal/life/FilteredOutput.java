package dev.minos.fault.internal.life;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.minos.fault.internal.support.Threads;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/**
 * Passes the output of one process through a filter into its log, in whole lines. The process writes to a temporary file that
 * has no name after the start, so it never waits for the testbed, and the unfiltered text ends with both. Safe for use by many
 * threads.
 */
public final class FilteredOutput implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofMillis(50);
    /** A longer line is filtered in parts. */
    private static final int MOST_BYTES = 1 << 20;

    private final Path log;
    private final UnaryOperator<String> filter;
    private final Path raw = Files.createTempFile("minos-output", null);
    private final InputStream in = new FileInputStream(raw.toFile());
    private String unfinished = "";
    private volatile boolean isClosed;

    /** @param filter gets one character for each byte */
    public FilteredOutput(Path log, UnaryOperator<String> filter) throws IOException {
        this.log = log;
        this.filter = filter;
        Files.write(log, new byte[0], CREATE, APPEND);
    }

    /** The file to which the process must write. */
    public File file() {
        return raw.toFile();
    }

    /** Begins to copy, once the process has opened its file. */
    public void follow() {
        boolean ignored = file().delete();
        Threads.start("minos-output", () -> {
            while (!isClosed) {
                LockSupport.parkNanos(PERIOD.toNanos());
                copyLines();
            }
        });
    }

    /** Brings the log up to date. */
    public synchronized void copyLines() {
        try {
            while (!isClosed && in.available() > 0) {
                String text = unfinished + new String(in.readNBytes(Math.min(in.available(), MOST_BYTES)), ISO_8859_1);
                int end = text.lastIndexOf('\n') + 1;
                end = end == 0 && text.length() >= MOST_BYTES ? text.length() : end;
                unfinished = text.substring(end);
                append(text.substring(0, end));
            }
        } catch (IOException e) {
            // The log's directory is gone or full, which would have cost the process these lines too.
        }
    }

    private void append(String text) throws IOException {
        Files.writeString(log, filter.apply(text), ISO_8859_1, APPEND);
    }

    /** Copies the rest, after the process has exited. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        copyLines();
        isClosed = true;
        try (in) {
            Files.deleteIfExists(raw);
            append(unfinished);
        } catch (IOException e) {
            // The log's directory is gone or full.
        }
    }
}
