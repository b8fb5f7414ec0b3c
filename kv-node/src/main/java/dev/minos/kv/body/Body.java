package dev.minos.kv.body;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A response body that refers to stored values and encodes them only while it is sent. JSON needs six bytes for a control
 * character; a body holds each value once, at its stored size. Immutable as long as callers leave the arrays unchanged.
 */
public final class Body {
    /** The objects around an array. */
    private static final int PART_OVERHEAD = 64;
    /** Bodies up to this length are sent in one piece, and need no buffer for the unsent rest of a slice. */
    static final int ONE_PIECE = 4 << 10;

    static final int SLICE = 32 << 10;

    private final List<Part> parts;

    @SuppressWarnings("ArrayRecordComponent") // parts are never compared
    record Part(byte[] bytes, Encoding encoding) {}

    Body(List<Part> parts) {
        this.parts = parts;
    }

    public static Body of(byte[] bytes) {
        return new Body(List.of(new Part(bytes, Encoding.RAW)));
    }

    public static Body concat(List<Body> bodies) {
        List<Part> parts = new ArrayList<>();
        bodies.forEach(body -> parts.addAll(body.parts));
        return new Body(parts);
    }

    /** The number of bytes on the wire. Reads every value that needs escaping. */
    public long length() {
        long length = 0;
        for (Part part : parts) {
            length += part.encoding().length(part.bytes());
        }
        return length;
    }

    /** The most heap that this body occupies while it is sent, including the unsent rest of a slice. */
    public long heapBytes() {
        long held = 0;
        long longest = 0;
        for (Part part : parts) {
            held += part.bytes().length + PART_OVERHEAD;
            longest += (long) part.bytes().length * (part.encoding() == Encoding.RAW ? 1 : Encoding.LONGEST_ESCAPE);
        }
        return held + Math.min(longest, SLICE);
    }

    /** The whole encoded body, for bodies that are known to be small. */
    public byte[] toArray() {
        if (parts.size() == 1 && parts.get(0).encoding() == Encoding.RAW) {
            return parts.get(0).bytes();
        }
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(length() + Encoding.LEAST_ROOM));
        reader().fill(all);
        byte[] bytes = new byte[all.flip().remaining()];
        all.get(bytes);
        return bytes;
    }

    Reader reader() {
        return new Reader();
    }

    /** A position in the body. One thread. */
    final class Reader {
        private int part;
        private int offset;

        boolean isAtEnd() {
            return part == parts.size();
        }

        /** Encodes the next bytes into a buffer with at least {@link Encoding#LEAST_ROOM}. */
        void fill(ByteBuffer out) {
            while (!isAtEnd()) {
                Part current = parts.get(part);
                offset = current.encoding().encode(current.bytes(), offset, out);
                if (offset < current.bytes().length) {
                    return;
                }
                part++;
                offset = 0;
            }
        }
    }
}
