package dev.minos.history.internal.column;

import dev.minos.history.Values;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes {@link PackedSteps}: for each step its name, then two items. Equal steps give equal bytes. One thread. */
public final class StepPacker {
    private static final int LONGEST_VARINT = 10;

    private byte[] bytes = new byte[256];
    private int size;
    private int content;
    private long previous;

    public StepPacker() {
        reset();
    }

    /** Forgets what was written. */
    public void reset() {
        bytes[0] = PackedSteps.TAG;
        size = 1;
    }

    /** @param name as given by {@link PackedSteps#numberOf} */
    public void step(int name) {
        put((byte) name);
    }

    /** Any key or value. */
    public void item(@Nullable Object value) {
        Object canonical = value instanceof List<?> list && areLongs(list) ? value : Values.canonical(value);
        if (canonical == null) {
            nil();
        } else if (canonical instanceof Long number) {
            whole(number);
        } else if (canonical instanceof List<?> list && areLongs(list)) {
            beginWholes();
            for (Object element : list) {
                element((Long) element);
            }
            endWholes();
        } else {
            byte[] encoded = ValueCodec.encode(canonical);
            begin(PackedSteps.OTHER);
            reserve(encoded.length);
            System.arraycopy(encoded, 0, bytes, size, encoded.length);
            size += encoded.length;
            end();
        }
    }

    public void nil() {
        put(PackedSteps.NIL);
    }

    /** An item that is a whole number. */
    public void whole(long number) {
        put(PackedSteps.WHOLE);
        varint(number);
    }

    /** Starts an item that is a list of whole numbers. */
    public void beginWholes() {
        begin(PackedSteps.WHOLES);
        previous = 0;
    }

    public void element(long number) {
        varint(number - previous);
        previous = number;
    }

    public void endWholes() {
        end();
    }

    public PackedSteps finish() {
        return new PackedSteps(Arrays.copyOf(bytes, size));
    }

    private static boolean areLongs(List<?> list) {
        for (Object element : list) {
            if (!(element instanceof Long)) {
                return false;
            }
        }
        return true;
    }

    private void begin(byte kind) {
        put(kind);
        reserve(Integer.BYTES);
        size += Integer.BYTES;
        content = size;
    }

    private void end() {
        for (int i = 0; i < Integer.BYTES; i++) {
            bytes[content - Integer.BYTES + i] = (byte) ((size - content) >>> (8 * i));
        }
    }

    private void varint(long number) {
        reserve(LONGEST_VARINT);
        long rest = (number << 1) ^ (number >> 63);
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
    }

    private void put(byte one) {
        reserve(1);
        bytes[size++] = one;
    }

    private void reserve(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + more, 2 * bytes.length));
        }
    }
}
