package dev.minos.kv.body;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/** Strict validation of text (RFC 3629: no overlong forms, no surrogates) without a decoded copy. */
public final class Utf8 {
    private static final int SCRATCH_CHARS = 2048;

    private Utf8() {}

    public static boolean isValid(byte[] bytes) {
        return firstMalformed(bytes) < 0;
    }

    /** The offset of the first byte that is not part of a character, or -1. */
    public static int firstMalformed(byte[] bytes) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer scratch = CharBuffer.allocate(Math.min(bytes.length + 2, SCRATCH_CHARS));
        CoderResult result;
        do {
            result = decoder.decode(in, scratch.clear(), true);
        } while (result.isOverflow());
        return result.isError() ? in.position() : -1;
    }
}
