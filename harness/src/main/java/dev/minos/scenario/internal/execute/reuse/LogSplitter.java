package dev.minos.scenario.internal.execute.reuse;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Splits one node's log among the scenarios that share the node. The process appends to one file all the time, and each
 * scenario gets a copy of its own lines. In a suite that file is the first scenario's, and is cut back in the end. An
 * instance belongs to one thread.
 */
final class LogSplitter {
    private final Path source;
    private Path target;
    /** How many bytes of the source belong to a scenario already. */
    private long assigned;
    /** How many bytes of the source belong to the first scenario. */
    private long ofFirst;

    LogSplitter(Path source) {
        this.source = source;
        this.target = source;
    }

    /** Sends the lines after the last {@link #flush} to this file. */
    void continueIn(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, new byte[0]);
        target = file;
    }

    /** Gives the complete lines so far to the current scenario. */
    void flush() throws IOException {
        if (Files.exists(source)) {
            try (FileChannel log = FileChannel.open(source)) {
                assignUpTo(log, endOfLastLine(log));
            }
        }
    }

    /** Gives the rest to the current scenario. The node must have stopped. */
    void finish() throws IOException {
        if (target.equals(source) || !Files.exists(source)) {
            return;
        }
        try (FileChannel log = FileChannel.open(source)) {
            assignUpTo(log, log.size());
        }
    }

    /** Leaves only the first scenario's lines in the source. The node must have stopped. */
    void cutBack() throws IOException {
        if (!target.equals(source) && Files.exists(source)) {
            try (FileChannel log = FileChannel.open(source, WRITE)) {
                log.truncate(ofFirst);
            }
        }
    }

    Path source() {
        return source;
    }

    long assigned() {
        return assigned;
    }

    private long endOfLastLine(FileChannel log) throws IOException {
        ByteBuffer last = ByteBuffer.allocate(1);
        long end = log.size();
        while (end > assigned && (log.read(last.clear(), end - 1) < 1 || last.get(0) != '\n')) {
            end--;
        }
        return end;
    }

    private void assignUpTo(FileChannel log, long end) throws IOException {
        if (target.equals(source)) {
            assigned = end;
            ofFirst = end;
            return;
        }
        try (FileChannel copy = FileChannel.open(target, CREATE, WRITE, APPEND)) {
            while (assigned < Math.min(end, log.size())) {
                assigned += log.transferTo(assigned, end - assigned, copy);
            }
        }
    }
}
