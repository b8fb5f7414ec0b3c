package dev.minos.cli.check;

import dev.minos.checker.Doubt;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Whether the times of a history can support a statement about staleness. */
final class TimeScale {
    /** A request over a network takes longer than the first, and a client gives up before the second. */
    private static final long LEAST_NANOS = 20_000;

    private static final long MOST_NANOS = 60_000_000_000L;
    private static final String ADVICE = "; if the times have another unit, state it with --time-unit";

    private TimeScale() {}

    /** Why no read of the history can exceed the bound; null if one can. */
    static @Nullable String tooShort(History history, Duration bound) {
        LongSummaryStatistics starts = IntStream.range(0, history.size())
                .mapToLong(history::invokedNanos)
                .summaryStatistics();
        long span = starts.getMax() - starts.getMin();
        return starts.getMin() < 0 || Duration.ofNanos(span).compareTo(bound) > 0
                ? null
                : "the history spans " + text(span) + ", which is no longer than the bound" + ADVICE;
    }

    /** Times in another unit than was assumed make the bound too loose or too tight. Null if the latencies are plausible. */
    static @Nullable Doubt doubt(History history) {
        long[] latencies = IntStream.range(0, history.size())
                .filter(op -> history.outcome(op) == Outcome.OK && history.invokedNanos(op) >= 0)
                .mapToLong(op -> history.completedNanos(op) - history.invokedNanos(op))
                .filter(nanos -> nanos > 0)
                .sorted()
                .toArray();
        long median = latencies.length == 0 ? LEAST_NANOS : latencies[latencies.length / 2];
        String text = "the median latency is " + text(median) + ", which is implausible" + ADVICE;
        if (median < LEAST_NANOS) {
            return Doubt.Kind.TIME_UNIT.ofPass(text);
        }
        return median > MOST_NANOS ? Doubt.Kind.TIME_UNIT.ofViolation(text) : null;
    }

    private static String text(long nanos) {
        return nanos < 1_000_000 ? CheckText.count(nanos, "nanosecond") : Math.round(nanos / 1e6) / 1e3 + " s";
    }
}
