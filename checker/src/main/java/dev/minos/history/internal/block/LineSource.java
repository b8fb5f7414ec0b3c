package dev.minos.history.internal.block;

import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.Limits;
import dev.minos.history.internal.text.StrictReader;
import java.io.IOException;
import java.io.InputStream;

/** The lines of a stream, as slices of a buffer. One thread. */
public final class LineSource {
    /** With room for the line end. */
    private static final int LONGEST_LINE = Limits.RECORD_LENGTH + 2;

    private final ScannedInput input;
    private long line;
    private int from;
    private int to;
    private boolean isTerminated;

    public LineSource(InputStream in, BlockOptions options) {
        input = new ScannedInput(in, options);
    }

    /** Moves to the next line; false at the end. */
    public boolean next() throws IOException {
        int length = ByteSearch.indexOf(input.bytes, input.at, input.end, '\n') - input.at;
        while (input.at + length == input.end && length < LONGEST_LINE && input.fill()) {
            length = ByteSearch.indexOf(input.bytes, length, input.end, '\n');
        }
        if (length >= LONGEST_LINE) {
            throw new BadInput(line + 1, Limits.TOO_LONG);
        } else if (input.at == input.end) {
            return false;
        }
        byte[] bytes = input.bytes;
        int start = input.at;
        int end = start + length;
        // Files that were concatenated have a byte order mark at the start of each.
        boolean isMarked = length >= 3
                && bytes[start] == (byte) 0xef
                && bytes[start + 1] == (byte) 0xbb
                && bytes[start + 2] == (byte) 0xbf;
        from = isMarked ? start + 3 : start;
        to = end > from && bytes[end - 1] == '\r' ? end - 1 : end;
        isTerminated = end < input.end;
        input.at = isTerminated ? end + 1 : end;
        line++;
        return true;
    }

    /** What the slices of this line refer to. */
    public byte[] buffer() {
        return input.bytes;
    }

    public int from() {
        return from;
    }

    public int to() {
        return to;
    }

    /** The line as text; refuses it with a {@link BadInput} if it is not UTF-8. */
    public String text() {
        return StrictReader.decode(input.bytes, from, to, line);
    }

    /** Number of the line, from 1. */
    public long line() {
        return line;
    }

    /** Whether the line has only spaces and tabs. */
    public boolean blank() {
        int at = from;
        while (at < to && (input.bytes[at] == ' ' || input.bytes[at] == '\t')) {
            at++;
        }
        return at == to;
    }

    /** Whether the line ended with a newline, as every line but a torn last one does. */
    public boolean terminated() {
        return isTerminated;
    }
}
