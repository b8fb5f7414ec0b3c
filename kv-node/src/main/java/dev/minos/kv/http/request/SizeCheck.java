package dev.minos.kv.http.request;

import dev.minos.kv.http.Limits;

/** Rejects keys and values outside the node's {@link Limits} with a {@link BadRequestException}. */
public final class SizeCheck {
    private SizeCheck() {}

    public static void key(byte[] key, Limits limits) {
        if (key.length == 0) {
            throw new BadRequestException("the key is empty");
        }
        if (key.length > limits.keyBytes()) {
            throw new BadRequestException("the key has " + key.length + " bytes; the limit is " + limits.keyBytes());
        }
    }

    public static void value(byte[] value, Limits limits) {
        if (value.length > limits.valueBytes()) {
            throw BadRequestException.tooLarge(
                    "the value has " + value.length + " bytes; the limit is " + limits.valueBytes());
        }
    }
}
