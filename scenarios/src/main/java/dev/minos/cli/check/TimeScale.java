package dev.minos.cli.check;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.dispatch.BoundedStaleness;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Whether the times of a history can support a statement about staleness. */
final class TimeScale {
    private static final List<String> UNITS = List.of("ns", "us", "ms", "s");

    /** The median request to a working store takes less than this. */
    private static final double MOST_NANOS = 2e9;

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

    /**
     * Checks a pass again in each coarser unit, as long as the latencies stay plausible and the times fit into a long
     * of nanoseconds, which ends in the year 2262. Null if it passes in all.
     */
    static @Nullable Doubt doubt(History history, Duration bound, CheckOptions options) {
        long[] latencies = IntStream.range(0, history.size())
                .filter(op -> history.outcome(op) == Outcome.OK)
                .mapToLong(op -> history.completedNanos(op) - history.invokedNanos(op))
                .sorted()
                .toArray();
        long median = latencies.length == 0 ? 0 : latencies[latencies.length / 2];
        for (int unit = 1; unit < UNITS.size(); unit++) {
            double factor = Math.pow(1000, unit);
            if (median * factor > MOST_NANOS || history.invokedNanos(history.size() - 1) * factor > Long.MAX_VALUE) {
                break;
            }
            CheckResult trial =
                    BoundedStaleness.check(history, bound.dividedBy((long) factor), options.ignoringDoubts());
            if (trial.validity() != Validity.VALID) {
                String name = UNITS.get(unit);
                return new Doubt(
                        Doubt.Kind.TIME_UNIT,
                        Validity.VALID,
                        "the file states no unit, and in " + name + " the median latency is "
                                + text((long) (median * factor)),
                        "are the times in " + name + "?",
                        List.of(
                                new Doubt.Answer("--time-unit " + name, trial.validity()),
                                new Doubt.Answer("--time-unit ns", Validity.VALID)));
            }
        }
        return null;
    }

    private static String text(long nanos) {
        return nanos < 1_000_000 ? CheckText.count(nanos, "nanosecond") : Math.round(nanos / 1e6) / 1e3 + " s";
    }
}
