package dev.minos.history.internal.block;

import dev.minos.history.internal.text.Limits;
import java.io.IOException;
import java.io.InputStream;

/**
 * A stream whose next bytes a scanner may take straight from the buffer. One thread.
 *
 * <p>A general parser reads what the scanner leaves. No read goes past a closing brace, so after a record the parser holds no
 * further bytes, and the scanner can go on.
 */
public final class ScannedInput extends InputStream {
    /** A longer record is left to the general parser; a shorter one cannot exceed the limits of length or values. */
    private static final int LONGEST_SCANNED = 1 << 21;

    private static final int FIRST_BYTES = 1 << 14;

    /** Scans one record. */
    public interface Scanner {
        /** Returns the end of the record that starts at {@code from}; -1 leaves it to the general parser. */
        int scan(byte[] bytes, int from, int to);
    }

    private final InputStream in;
    private final BlockOptions options;
    private boolean hasEnded;

    /** The unread bytes are those from {@link #at} to {@link #end}. */
    public byte[] bytes = {};

    public int at;
    public int end;

    public ScannedInput(InputStream in, BlockOptions options) {
        this.in = in;
        this.options = options;
    }

    /** Reads another block, and moves the unread bytes to the start; false at the end of the stream. */
    public boolean fill() throws IOException {
        if (hasEnded) {
            return false;
        }
        int unread = end - at;
        int wanted = Math.max(Math.min(options.blockBytes(), Math.max(FIRST_BYTES, bytes.length)), unread);
        wanted = Math.min(wanted, Math.max(FIRST_BYTES, Limits.RECORD_LENGTH - unread));
        byte[] former = bytes;
        bytes = unread + wanted <= former.length ? former : new byte[unread + wanted + wanted / 8];
        System.arraycopy(former, at, bytes, 0, unread);
        int count = in.readNBytes(bytes, unread, wanted);
        hasEnded = count < wanted;
        at = 0;
        end = unread + count;
        return count > 0;
    }

    /** Consumes the next record if the scanner accepts it. */
    public boolean scan(Scanner scanner) throws IOException {
        while (options.scans()) {
            int next = scanner.scan(bytes, at, Math.min(end, at + LONGEST_SCANNED));
            if (next >= 0) {
                at = next;
                return true;
            }
            // The record may go on in the next block.
            if (end - at >= LONGEST_SCANNED || isWhole() || !fill()) {
                break;
            }
        }
        return false;
    }

    /** Whether the next record seems to end within the buffer, which is so if much follows a closing brace. */
    private boolean isWhole() {
        return end - ByteSearch.indexOf(bytes, at, end, '}') > Math.max(options.blockBytes(), end - at) / 2;
    }

    @Override
    public int read() throws IOException {
        return at < end || fill() ? bytes[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        if (at == end && !fill()) {
            return -1;
        }
        int most = at + Math.min(length, end - at);
        int count = Math.min(most, ByteSearch.indexOf(bytes, at, most, '}') + 1) - at;
        System.arraycopy(bytes, at, to, offset, count);
        at += count;
        return count;
    }
}
