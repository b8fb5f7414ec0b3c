package dev.minos.checker.internal.dispatch;

import java.util.function.LongSupplier;

/** How long a key took, and how much of that was left when it was decided. One thread. */
final class Stopwatch {
    /**
     * Both end at the same moment. (Read one after the other, what explaining took could be more than everything: the
     * thread may have to wait between the two.)
     *
     * @param explainNanos 0 if there was nothing to explain
     */
    record Times(long nanos, long explainNanos) {}

    private final LongSupplier nanos;
    private final long start;
    private long explaining;
    private boolean decided;

    /** {@code nanos} may begin anywhere, but never goes back. */
    Stopwatch(LongSupplier nanos) {
        this.nanos = nanos;
        this.start = nanos.getAsLong();
    }

    /** What follows is explaining. */
    void decided() {
        decided = true;
        explaining = nanos.getAsLong();
    }

    Times read() {
        long now = nanos.getAsLong();
        return new Times(now - start, decided ? now - explaining : 0);
    }
}
