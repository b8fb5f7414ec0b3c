package dev.minos.history.internal.format;

import dev.minos.history.HistoryFormatException;
import dev.minos.history.internal.text.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** The lines of a stream, as slices of its own buffer. One thread. */
final class LineSource {
    /** With room for the line end. */
    private static final int LONGEST_LINE = Limits.RECORD_LENGTH + 2;

    private static final byte[] MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    private final InputStream in;
    private final String file;
    private byte[] buffer = new byte[1 << 20];
    private int filled;
    private int next;
    private boolean ended;

    private int from;
    private int to;
    private long line;
    private boolean terminated;

    LineSource(InputStream in, String file) {
        this.in = in;
        this.file = file;
    }

    /** Moves to the next line; false at the end. */
    boolean next() throws IOException {
        int scanned = next;
        while (true) {
            int end = indexOfNewline(scanned);
            if (end >= 0) {
                return line(end, end + 1, true);
            }
            scanned = filled;
            if (ended) {
                return next < filled && line(filled, filled, false);
            }
            int moved = next;
            fill();
            scanned -= moved - next;
        }
    }

    /** What the slices of this line refer to. */
    byte[] buffer() {
        return buffer;
    }

    int from() {
        return from;
    }

    int to() {
        return to;
    }

    /** Number of the line, from 1. */
    long line() {
        return line;
    }

    /** Whether the line has only spaces and tabs. */
    boolean blank() {
        int at = from;
        while (at < to && (buffer[at] == ' ' || buffer[at] == '\t')) {
            at++;
        }
        return at == to;
    }

    /** Whether the line ended with a newline, as every line but a torn last one does. */
    boolean terminated() {
        return terminated;
    }

    private boolean line(int end, int following, boolean complete) {
        // Files that were concatenated have a byte order mark at the start of each.
        boolean marked =
                end - next >= MARK.length && Arrays.equals(buffer, next, next + MARK.length, MARK, 0, MARK.length);
        from = marked ? next + MARK.length : next;
        to = end > from && buffer[end - 1] == '\r' ? end - 1 : end;
        next = following;
        terminated = complete;
        line++;
        return true;
    }

    private int indexOfNewline(int start) {
        byte[] b = buffer;
        for (int i = start; i < filled; i++) {
            if (b[i] == '\n') {
                return i;
            }
        }
        return -1;
    }

    private void fill() throws IOException {
        System.arraycopy(buffer, next, buffer, 0, filled - next);
        filled -= next;
        next = 0;
        if (filled == buffer.length) {
            if (filled >= LONGEST_LINE) {
                throw new HistoryFormatException(file, line + 1, Limits.TOO_LONG);
            }
            buffer = Arrays.copyOf(buffer, 2 * filled < Limits.RECORD_LENGTH ? 2 * filled : LONGEST_LINE);
        }
        int read = in.readNBytes(buffer, filled, buffer.length - filled);
        filled += read;
        ended = filled < buffer.length;
    }
}
