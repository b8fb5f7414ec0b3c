package dev.minos.checker.measure.internal.key;

import java.util.Locale;

/** Times for people. */
public final class Millis {
    private Millis() {}

    /** As milliseconds, {@code 12.3 ms}. */
    public static String text(long nanos) {
        return String.format(Locale.ROOT, nanos < 10_000_000 ? "%.3f ms" : "%.1f ms", nanos / 1e6);
    }
}
