package dev.minos.kv.body;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.nio.ByteBuffer;
import java.util.Base64;

/** How stored bytes appear in a body. Each encoding works on slices, so no encoded copy of a whole value exists. */
public enum Encoding {
    RAW {
        @Override
        public long length(byte[] bytes) {
            return bytes.length;
        }

        @Override
        int encode(byte[] bytes, int from, ByteBuffer out) {
            int count = Math.min(bytes.length - from, out.remaining());
            out.put(bytes, from, count);
            return from + count;
        }
    },

    /** Valid UTF-8 as the content of a JSON string. Only ASCII is escaped, so a slice may end inside a character. */
    JSON_STRING {
        @Override
        public long length(byte[] bytes) {
            long length = 0;
            for (byte b : bytes) {
                length += (byte) ESCAPES[b & 0xff];
            }
            return length;
        }

        @Override
        int encode(byte[] bytes, int from, ByteBuffer out) {
            int written = out.position();
            int last = out.limit() - LEAST_ROOM;
            int next = from;
            while (next < bytes.length && written <= last) {
                long escape = ESCAPES[bytes[next++] & 0xff];
                out.putLong(written, escape);
                written += (byte) escape;
            }
            out.position(written);
            return next;
        }
    },

    BASE64 {
        @Override
        public long length(byte[] bytes) {
            return (bytes.length + 2L) / 3 * 4;
        }

        @Override
        int encode(byte[] bytes, int from, ByteBuffer out) {
            // Whole groups of three bytes: only the last slice is padded.
            int count = Math.min(bytes.length - from, out.remaining() / 4 * 3);
            out.put(Base64.getEncoder().encode(ByteBuffer.wrap(bytes, from, count)));
            return from + count;
        }
    };

    static final int LONGEST_ESCAPE = 6;

    /** With this much room, every encoding makes progress. */
    static final int LEAST_ROOM = Long.BYTES;

    /** For each byte: its encoding in the high bytes, so that one write copies it, and the length in the lowest. */
    private static final long[] ESCAPES = escapes();

    /** The length of the encoded form. */
    public abstract long length(byte[] bytes);

    /**
     * Encodes as much as fits.
     *
     * @param out a big-endian buffer
     * @return the index of the first byte that was not encoded
     */
    abstract int encode(byte[] bytes, int from, ByteBuffer out);

    private static long[] escapes() {
        long[] escapes = new long[256];
        for (int b = 0; b < escapes.length; b++) {
            byte[] escape = b < 0x80
                    ? JsonStringEncoder.getInstance().quoteAsUTF8(String.valueOf((char) b))
                    : new byte[] {(byte) b};
            escapes[b] = ByteBuffer.allocate(Long.BYTES).put(escape).getLong(0) | escape.length;
        }
        return escapes;
    }
}
