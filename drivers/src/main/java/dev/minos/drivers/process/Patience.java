package dev.minos.drivers.process;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * How long the clients of one program may take before they are given up. The first request of a type is slow in a JVM,
 * which loads its library then, and a replacement would be as slow. Thread-safe.
 */
final class Patience {
    /** A start costs more than a short timeout saves: clients that all start anew can keep each other from ever working. */
    static final Duration LEAST = Duration.ofSeconds(1);

    private static final int INIT_FACTOR = 6;
    private static final int FIRST_FACTOR = 4;

    private final Duration init;
    /**
     * By type: how long the fastest first request took to succeed, and until there is one, the longest futile wait. A
     * slower one may have waited for the store, and would keep every later client idle for a multiple of that outage.
     */
    private final Map<String, Duration> took = new HashMap<>();

    private final Map<String, Duration> waited = new HashMap<>();
    private boolean isAwaited;
    private boolean startsSlowly;

    Patience(Duration init) {
        this.init = init;
    }

    /** The cluster's start waits for this program, so its silence must be reported soon. That of a write mode starts later. */
    synchronized void awaited() {
        isAwaited = true;
    }

    /** Once a process has responded, a slow start is no mistake in the program. */
    synchronized Duration forInit() {
        return isAwaited && took.isEmpty() ? init : init.multipliedBy(INIT_FACTOR);
    }

    /** A start has taken this long, so far or in all. */
    synchronized void starting(Duration duration) {
        startsSlowly |= duration.compareTo(init) > 0;
    }

    /**
     * Whether some start has taken longer than the protocol allows. A shorter one excuses no store, because the clients of a
     * store that hangs are replaced all the time.
     */
    synchronized boolean startsSlowly() {
        return startsSlowly;
    }

    /** It doubles only until one has succeeded; after that, a longer wait is the store's doing. */
    synchronized Duration forFirst(String type) {
        Duration wanted = took.containsKey(type)
                ? took.get(type).multipliedBy(FIRST_FACTOR)
                : waited.getOrDefault(type, LEAST.multipliedBy(2)).multipliedBy(2);
        return Duration.ofNanos(
                Math.max(LEAST.toNanos(), Math.min(wanted.toNanos(), forInit().toNanos())));
    }

    synchronized void succeeded(String type, Duration duration) {
        took.merge(type, duration, BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    synchronized void missed(String type, Duration duration) {
        waited.put(type, duration);
    }
}
