package dev.minos.kv.internal.body;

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
                length += ESCAPES[b & 0xff].length;
            }
            return length;
        }

        @Override
        int encode(byte[] bytes, int from, ByteBuffer out) {
            byte[] target = out.array();
            int start = out.arrayOffset();
            int written = start + out.position();
            int last = start + out.limit() - LONGEST_ESCAPE;
            int next = from;
            while (next < bytes.length && written <= last) {
                for (byte b : ESCAPES[bytes[next++] & 0xff]) {
                    target[written++] = b;
                }
            }
            out.position(written - start);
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

    private static final byte[][] ESCAPES = escapes();

    /** The length of the encoded form. */
    public abstract long length(byte[] bytes);

    /**
     * Encodes as much as fits.
     *
     * @param out a heap buffer
     * @return the index of the first byte that was not encoded
     */
    abstract int encode(byte[] bytes, int from, ByteBuffer out);

    private static byte[][] escapes() {
        byte[][] escapes = new byte[256][];
        for (int b = 0; b < escapes.length; b++) {
            escapes[b] = b < 0x80
                    ? JsonStringEncoder.getInstance().quoteAsUTF8(String.valueOf((char) b))
                    : new byte[] {(byte) b};
        }
        return escapes;
    }
}
