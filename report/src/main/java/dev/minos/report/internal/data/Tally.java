package dev.minos.report.internal.data;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.internal.record.timeline.Served;
import java.util.List;
import org.HdrHistogram.Histogram;

/** The counts and latencies of one kind of operation during one part of the run. It belongs to one thread. */
public final class Tally {
    private static final long HIGHEST_MICROS = 3_600_000_000L;

    private long ok;
    private long failed;
    private long unknown;
    private long lastOkNanos;
    private long longestGapNanos;
    private final Histogram micros = new Histogram(2);

    /** @param fromNanos the start of the part, from which the first gap between responses counts */
    Tally(long fromNanos) {
        lastOkNanos = fromNanos;
    }

    void add(History history, int i) {
        if (Served.is(history, i)) {
            ok++;
            long nanos = history.completedNanos(i) - history.invokedNanos(i);
            micros.recordValue(Math.min(HIGHEST_MICROS, Math.max(0, nanos / 1000)));
        } else if (history.outcome(i) == Outcome.FAIL) {
            failed++;
        } else {
            unknown++;
        }
    }

    /** Notes the time of a response, or the end of the part. The calls must be in the order of time. */
    void answered(long nanos) {
        longestGapNanos = Math.max(longestGapNanos, nanos - lastOkNanos);
        lastOkNanos = Math.max(lastOkNanos, nanos);
    }

    /** Returns the sum of the counts and latency samples of several tallies. Gaps are not carried over. */
    public static Tally merge(List<Tally> tallies) {
        Tally sum = new Tally(0);
        for (Tally tally : tallies) {
            sum.ok += tally.ok;
            sum.failed += tally.failed;
            sum.unknown += tally.unknown;
            sum.micros.add(tally.micros);
        }
        return sum;
    }

    public long invoked() {
        return ok + failed + unknown;
    }

    public long ok() {
        return ok;
    }

    public long failedOps() {
        return failed;
    }

    public long unknownOps() {
        return unknown;
    }

    /** Returns the longest time in which no operation was served. */
    public long longestGapNanos() {
        return longestGapNanos;
    }

    /** Returns a latency percentile of the served operations, as a page shows it. */
    public String latency(double percentile) {
        return ok == 0 ? "–" : Formats.duration(latencyNanos(percentile));
    }

    /** Returns a latency percentile of the served operations, or 0 if none was served. */
    public long latencyNanos(double percentile) {
        return ok == 0 ? 0 : micros.getValueAtPercentile(percentile) * 1000;
    }
}
