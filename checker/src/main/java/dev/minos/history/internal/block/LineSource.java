package dev.minos.history.internal.block;

import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.Limits;
import dev.minos.history.internal.text.StrictReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The lines of a stream, as slices of a buffer, each with what a fast scanner made of it. One thread. */
public final class LineSource<T> {
    /** With room for the line end. */
    private static final int LONGEST_LINE = Limits.RECORD_LENGTH + 2;

    /** Takes apart lines of the usual shape, on any one thread at a time. */
    public interface LineScanner<T> {
        /** Null leaves the line to the general parser. */
        @Nullable
        T scan(byte[] bytes, int from, int to);
    }

    private final Blocks<T> blocks;
    private Block<T> block = new Block<>((bytes, length, found) -> {});
    private int index;
    private long line;

    public LineSource(InputStream in, BlockOptions options, Supplier<LineScanner<T>> scanners) {
        blocks = new Blocks<>(in, (byte) '\n', LONGEST_LINE, options.blockBytes(), () -> {
            LineScanner<T> scanner = options.scans() ? scanners.get() : (bytes, from, to) -> null;
            return (bytes, length, found) -> split(bytes, length, scanner, found);
        });
    }

    private static <T> void split(byte[] bytes, int length, LineScanner<T> scanner, Block<T> found) {
        for (int start = 0; start < length; ) {
            int end = ByteSearch.indexOf(bytes, start, length, '\n');
            // Files that were concatenated have a byte order mark at the start of each.
            boolean marked = end - start >= 3
                    && bytes[start] == (byte) 0xef
                    && bytes[start + 1] == (byte) 0xbb
                    && bytes[start + 2] == (byte) 0xbf;
            int from = marked ? start + 3 : start;
            int to = end > from && bytes[end - 1] == '\r' ? end - 1 : end;
            found.add(from, to, scanner.scan(bytes, from, to));
            start = end + 1;
        }
    }

    /** Moves to the next line; false at the end. */
    public boolean next() throws IOException {
        index++;
        while (index >= block.count()) {
            Block<T> next = blocks.next();
            if (next == null) {
                return false;
            }
            if (next.overflows) {
                throw new BadInput(line + 1, Limits.TOO_LONG);
            }
            block = next;
            index = 0;
        }
        line++;
        return true;
    }

    /** The scanner's result for this line; null if it has none. */
    public @Nullable T scanned() {
        return block.record(index);
    }

    /** What the slices of this line refer to. */
    public byte[] buffer() {
        return block.bytes;
    }

    public int from() {
        return block.from(index);
    }

    public int to() {
        return block.to(index);
    }

    /** The line as text; refuses it with a {@link BadInput} if it is not UTF-8. */
    public String text() {
        return StrictReader.decode(block.bytes, from(), to(), line);
    }

    /** Number of the line, from 1. */
    public long line() {
        return line;
    }

    /** Whether the line has only spaces and tabs. */
    public boolean blank() {
        int at = from();
        while (at < to() && (block.bytes[at] == ' ' || block.bytes[at] == '\t')) {
            at++;
        }
        return at == to();
    }

    /** Whether the line ended with a newline, as every line but a torn last one does. */
    public boolean terminated() {
        return index + 1 < block.count() || block.bytes[block.length - 1] == '\n';
    }
}
