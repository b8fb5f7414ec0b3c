package dev.minos.checker.internal.model;

import java.lang.ref.SoftReference;

/**
 * Tells a search that the heap is full before an allocation fails. The size of a custom model's state can only be
 * guessed, but the JVM clears every soft reference before it throws {@link OutOfMemoryError}: the block that is freed
 * then is both the signal and the room in which the search stops. Any thread.
 */
public final class HeapReserve {
    private static final long MOST_BYTES = 16L << 20;

    /** One block for the JVM, because there is one heap. */
    private static HeapReserve current = new HeapReserve(0);

    private final SoftReference<byte[]> block;

    private HeapReserve(int bytes) {
        block = new SoftReference<>(bytes == 0 ? null : new byte[bytes]);
    }

    /** A reserve that is not used up yet. */
    public static synchronized HeapReserve take() {
        if (current.isUsedUp()) {
            current = new HeapReserve(
                    (int) Math.min(MOST_BYTES, Runtime.getRuntime().maxMemory() / 16));
        }
        return current;
    }

    /** Ask often: the JVM also clears a soft reference that has not been used for a long time. */
    public boolean isUsedUp() {
        return block.get() == null;
    }
}
