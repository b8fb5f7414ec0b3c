package dev.minos.scenario.internal.record.timeline;

/** A time on a run's clock, which includes its start and excludes its end. */
public record Interval(long fromNanos, long toNanos) {
    /** The end of an interval that has not ended. */
    public static final long OPEN = Long.MAX_VALUE;

    public boolean covers(long nanos) {
        return fromNanos <= nanos && nanos < toNanos;
    }

    public long nanos() {
        return toNanos - fromNanos;
    }

    public Interval until(long nanos) {
        return new Interval(fromNanos, nanos);
    }

    /** Returns how long this interval and the time between the two moments have in common. */
    public long overlap(long from, long to) {
        return Math.max(0, Math.min(to, toNanos) - Math.max(from, fromNanos));
    }
}
