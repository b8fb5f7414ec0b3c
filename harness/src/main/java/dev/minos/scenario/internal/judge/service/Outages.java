package dev.minos.scenario.internal.judge.service;

import dev.minos.scenario.internal.record.timeline.Interval;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The times in which one node did not serve one mode. An outage begins with the last success before a failure, or when
 * a request has waited for {@link #PATIENCE_NANOS} without any success. The next success ends it. Completions must be
 * reported in their order. The class belongs to one thread.
 */
final class Outages {
    static final long PATIENCE_NANOS = Duration.ofMillis(500).toNanos();

    private final long firstNanos;
    private final List<Interval> ended = new ArrayList<>();
    private long lastSuccessNanos;
    private long sinceNanos = Interval.OPEN;

    /** @param firstNanos when the first request was sent; nothing is known of the time before */
    Outages(long firstNanos) {
        this.firstNanos = firstNanos;
        this.lastSuccessNanos = firstNanos;
    }

    void failed() {
        sinceNanos = lastSuccessNanos;
    }

    void succeeded(long invokedNanos, long completedNanos) {
        sinceNanos = Math.min(sinceNanos, Math.max(invokedNanos + PATIENCE_NANOS, lastSuccessNanos));
        if (sinceNanos < completedNanos) {
            ended.add(new Interval(sinceNanos, completedNanos));
        }
        lastSuccessNanos = completedNanos;
        sinceNanos = Interval.OPEN;
    }

    boolean anyDuring(long from, long to) {
        return servedNanos(from, to) < observedNanos(from, to);
    }

    long observedNanos(long from, long to) {
        return new Interval(firstNanos, Interval.OPEN).overlap(from, to);
    }

    long servedNanos(long from, long to) {
        long served = observedNanos(from, to) - new Interval(sinceNanos, Interval.OPEN).overlap(from, to);
        return served - ended.stream().mapToLong(span -> span.overlap(from, to)).sum();
    }
}
