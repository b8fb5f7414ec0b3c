package dev.minos.history.internal.block;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A stream whose reader may take a scanned record in place of its bytes. One thread.
 *
 * <p>A scanner does not know whether a position is inside a string or a larger form, so its records are only offers. The
 * general parser knows, and accepts one when it stands between two forms, exactly at the record's start. To let it stand
 * there, no read goes past a delimiter.
 */
public final class ScannedInput<T> extends InputStream {
    /** A longer record is left to the general parser; a shorter one cannot exceed the limits of length or values. */
    private static final int LONGEST_RECORD = 1 << 21;

    private final Blocks<T> blocks;
    private final char delimiter;
    private Block<T> block = new Block<>((bytes, length, found) -> {});
    private int at;
    private int index;
    private boolean ended;

    /** Every record ends with the delimiter, an ASCII character. */
    public ScannedInput(InputStream in, char delimiter, BlockOptions options, Supplier<Block.Scanner<T>> scanners) {
        this.delimiter = delimiter;
        blocks = new Blocks<>(
                in,
                (byte) delimiter,
                LONGEST_RECORD,
                options.blockBytes(),
                options.scans() ? scanners : () -> (bytes, length, found) -> {});
    }

    /** Consumes the record that starts at the next byte; null, consuming nothing, if none does. */
    public @Nullable T take() throws IOException {
        return take(record -> true);
    }

    /** The same, but only for a record that fits where the parser stands. */
    public @Nullable T take(Predicate<T> fits) throws IOException {
        if (!hasBytes()) {
            return null;
        }
        while (index < block.count() && block.from(index) < at) {
            index++;
        }
        T record = index == block.count() || block.from(index) != at ? null : block.record(index);
        if (record == null || !fits.test(record)) {
            return null;
        }
        at = block.to(index++);
        return record;
    }

    @Override
    public int read() throws IOException {
        return hasBytes() ? block.bytes[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        if (!hasBytes()) {
            return -1;
        }
        int most = at + Math.min(length, block.length - at);
        int count = Math.min(most, ByteSearch.indexOf(block.bytes, at, most, delimiter) + 1) - at;
        System.arraycopy(block.bytes, at, to, offset, count);
        at += count;
        return count;
    }

    private boolean hasBytes() throws IOException {
        while (!ended && at == block.length) {
            Block<T> next = blocks.next();
            ended = next == null;
            block = next == null ? block : next;
            at = 0;
            index = 0;
        }
        return !ended;
    }
}
