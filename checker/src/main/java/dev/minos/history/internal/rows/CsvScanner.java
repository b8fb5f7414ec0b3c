package dev.minos.history.internal.rows;

import dev.minos.history.internal.block.ByteSearch;
import dev.minos.history.internal.block.ScannedInput;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.Limits;
import dev.minos.history.internal.text.StrictReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Splits CSV into records and cells, which stay slices of a buffer. It reads what FastCSV reads, as {@code CsvScannerProperties}
 * shows, but makes no characters or strings. One thread, one file.
 */
final class CsvScanner {
    private final ScannedInput input;
    private final byte separator;

    /** The cells of the latest record are {@code bytes()[starts[i], ends[i])}, without their quotes. */
    int[] starts = new int[16];

    int[] ends = new int[starts.length];
    /** For each cell, the number if {@link Long#toString(long)} spells it so without a sign, and otherwise negative. */
    long[] wholes = new long[starts.length];

    int width;
    /** The line on which the latest record starts. */
    long line;

    boolean isTerminated;

    private long nextLine = 1;
    private int lineEnds;
    private final BitSet escaped = new BitSet();
    /** All bytes of the record in one, which is negative unless they are ASCII. */
    private int allBits;

    CsvScanner(ScannedInput input, char separator) {
        this.input = input;
        this.separator = (byte) separator;
    }

    byte[] bytes() {
        return input.bytes;
    }

    String text(int cell) {
        return new String(input.bytes, starts[cell], ends[cell] - starts[cell], StandardCharsets.UTF_8);
    }

    /** Skips a line, whatever quotes it has. */
    void skipLine() throws IOException {
        int length = 0;
        for (int next = input.read(); next >= 0 && next != '\n'; next = input.read()) {
            if (++length > Limits.RECORD_LENGTH) {
                throw new BadInput(nextLine, Limits.TOO_LONG);
            }
        }
        nextLine++;
    }

    /** Moves to the next record; false at the end. */
    boolean next() throws IOException {
        line = nextLine;
        int end = split(input.bytes, input.at, input.end);
        // A record that reaches the end of the buffer may go on in the next block.
        for (boolean hasMore = true; hasMore && end >= input.end; end = split(input.bytes, input.at, input.end)) {
            if (input.end - input.at > Limits.RECORD_LENGTH + 2) {
                throw new BadInput(line, Limits.TOO_LONG);
            }
            hasMore = input.fill();
        }
        if (input.at == input.end) {
            return false;
        } else if (end > input.end) {
            throw new BadInput(line, "a quote is opened and never closed");
        } else if (allBits < 0) {
            requireUtf8(input.bytes, input.at, end);
        }
        isTerminated = input.bytes[end - 1] == '\n';
        input.at = end;
        nextLine += 1 + lineEnds;
        for (int cell = escaped.nextSetBit(0); cell >= 0; cell = escaped.nextSetBit(cell + 1)) {
            unescape(input.bytes, cell);
        }
        return true;
    }

    /** Finds the cells, and returns the position after the line end. It is {@code to + 1} if a quote is still open. */
    private int split(byte[] bytes, int from, int to) {
        width = 0;
        lineEnds = 0;
        allBits = 0;
        if (!escaped.isEmpty()) {
            escaped.clear();
        }
        byte between = separator;
        for (int at = from; ; at++) {
            if (width == starts.length) {
                widen();
            }
            // Most cells are plain, and this loop is all that they cost.
            int start = at;
            long whole = 0;
            int digits = 0;
            byte next = 0;
            for (; at < to && (next = bytes[at]) > '"' && next != between; at++) {
                whole = 10 * whole + (next - '0');
                digits |= (next - '0') | ('9' - next);
            }
            starts[width] = start;
            ends[width] = at;
            if (at < to && next != between && next != '\n' && next != '\r') {
                at = endOfOther(bytes, at, to);
                next = at < to ? bytes[at] : 0;
                wholes[width] = whole(bytes, starts[width], ends[width]);
            } else {
                wholes[width] = digits < 0 || !isCanonical(bytes, start, at) ? -1 : whole;
            }
            width++;
            if (at >= to) {
                return at;
            } else if (next != between) {
                return next == '\r' && at + 1 < to && bytes[at + 1] == '\n' ? at + 2 : at + 1;
            }
        }
    }

    /** Finds the rest of a cell that has spaces, quotes or other letters than ASCII. */
    private int endOfOther(byte[] bytes, int from, int to) {
        int at = endOfText(bytes, from, to);
        while (at < to && bytes[at] == '"' && !isBlank(bytes, starts[width], at)) {
            at = endOfText(bytes, at + 1, to);
        }
        ends[width] = at;
        return at < to && bytes[at] == '"' ? endOfQuoted(bytes, at + 1, to) : at;
    }

    /** The number that the bytes spell, as for {@link #wholes}; negative if they spell none. */
    static long whole(byte[] bytes, int from, int to) {
        long whole = 0;
        int at = from;
        for (; at < to && bytes[at] >= '0' && bytes[at] <= '9'; at++) {
            whole = 10 * whole + (bytes[at] - '0');
        }
        return at == to && isCanonical(bytes, from, to) ? whole : -1;
    }

    /** Nineteen digits can overflow only into the sign. */
    private static boolean isCanonical(byte[] digits, int from, int to) {
        return to - from == 1 || (to > from && to - from <= 19 && digits[from] != '0');
    }

    private void widen() {
        if (width >= Limits.CELLS) {
            throw new BadInput(line, "a row has more cells than the limit of " + Limits.CELLS);
        }
        starts = Arrays.copyOf(starts, 2 * width);
        ends = Arrays.copyOf(ends, 2 * width);
        wholes = Arrays.copyOf(wholes, 2 * width);
    }

    /** The position of the next separator, line end or quote. */
    private int endOfText(byte[] bytes, int from, int to) {
        int at = from;
        for (byte end = separator; at < to; at++) {
            byte next = bytes[at];
            if (next == end) {
                break;
            } else if (next <= '"') {
                allBits |= next;
                if (next == '\n' || next == '\r' || next == '"') {
                    break;
                }
            }
        }
        return at;
    }

    /** Spaces may surround the quotes of a cell, unless tabs separate the cells. */
    private boolean isBlank(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            if (bytes[at] > ' ' || bytes[at] < 0 || separator == '\t') {
                return false;
            }
        }
        return true;
    }

    private int endOfQuoted(byte[] bytes, int from, int to) {
        int at = from;
        for (; at < to && (bytes[at] != '"' || (at + 1 < to && bytes[at + 1] == '"')); at++) {
            allBits |= bytes[at];
            if (bytes[at] == '"') {
                escaped.set(width);
                at++;
            } else if (bytes[at] == '\n') {
                lineEnds++;
            }
        }
        if (at == to) {
            return to + 1;
        }
        starts[width] = from;
        ends[width] = at;
        int end = endOfText(bytes, at + 1, to);
        if (!isBlank(bytes, at + 1, end) || (end < to && bytes[end] == '"')) {
            throw new BadInput(line, "text follows a closing quote; write a quote inside a quoted cell twice (\"\")");
        }
        return end;
    }

    private void unescape(byte[] bytes, int cell) {
        int to = starts[cell];
        for (int at = to; at < ends[cell]; at += bytes[to - 1] == '"' ? 2 : 1) {
            bytes[to++] = bytes[at];
        }
        ends[cell] = to;
    }

    private void requireUtf8(byte[] bytes, int from, int to) {
        long number = line;
        for (int start = from, end; start < to; start = end + 1) {
            end = ByteSearch.indexOf(bytes, start, to, '\n');
            StrictReader.decode(bytes, start, end, number++);
        }
    }
}
