package dev.minos.report.internal.data;

import dev.minos.history.History;
import dev.minos.scenario.internal.record.timeline.Served;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Divides a run into equal slices of time, with the throughput and latency quantiles of each kind of operation. It also
 * samples single operations, and always includes the slowest of each slice.
 */
public final class Series {
    private static final int MOST_SLICES = 300;
    private static final int LEAST_SLICES = 60;
    /**
     * The number of operations of a kind that a slice should have. With fewer, the curves show noise rather than the
     * store.
     */
    private static final int OPERATIONS_IN_SLICE = 25;

    final long startNanos;
    public final long sliceNanos;
    public final int slices;
    /** The number of operations of all kinds that were invoked in each slice. */
    public final int[] offered;
    /** The number of served operations, by kind and by the slice of their response. */
    public final int[][] answered;
    /** The number of operations that were not served, by kind and by the slice in which they ended. */
    public final int[][] unanswered;
    /** The median latency in nanoseconds, by kind and by the slice of the invocation; 0 if no operation was served. */
    public final long[][] median;

    public final long[][] p99;
    /** The numbers of the sampled operations, ascending. */
    public final List<Integer> sample = new ArrayList<>();

    private final OperationGroups kinds;
    private final History history;

    private Series(OperationGroups kinds, long startNanos, long endNanos) {
        this.kinds = kinds;
        this.history = kinds.history();
        this.startNanos = startNanos;
        long lengthNanos = Math.max(1, endNanos - startNanos);
        long wanted = history.size() / (OPERATIONS_IN_SLICE * (long) kinds.size());
        sliceNanos = Math.max(50_000_000L, lengthNanos / Math.max(LEAST_SLICES, Math.min(MOST_SLICES, wanted)) + 1);
        slices = (int) (lengthNanos / sliceNanos) + 1;
        int n = kinds.size();
        offered = new int[slices];
        answered = new int[n][slices];
        unanswered = new int[n][slices];
        median = new long[n][slices];
        p99 = new long[n][slices];
    }

    public static Series of(OperationGroups kinds, long startNanos, long endNanos, int sampleSize) {
        Series series = new Series(kinds, startNanos, endNanos);
        series.count();
        series.summarize(sampleSize);
        return series;
    }

    private int slice(long nanos) {
        return (int) Math.max(0, Math.min(slices - 1, (nanos - startNanos) / sliceNanos));
    }

    private void count() {
        for (int i = 0; i < history.size(); i++) {
            int kind = kinds.of(i);
            offered[slice(history.invokedNanos(i))]++;
            int ended = slice(Math.max(history.invokedNanos(i), history.completedNanos(i)));
            if (Served.is(history, i)) {
                answered[kind][ended]++;
            } else {
                unanswered[kind][ended]++;
            }
        }
    }

    /**
     * Computes the latencies and the sample. Operations are ordered by invocation, so only the cells of one slice are
     * in memory at a time.
     */
    private void summarize(int sampleSize) {
        int n = history.size();
        int perCell = n <= sampleSize ? n + 1 : Math.max(2, sampleSize / (slices * kinds.size()));
        SplittableRandom random = new SplittableRandom(1);
        int i = 0;
        for (int slice = 0; slice < slices; slice++) {
            Cell[] cells = new Cell[kinds.size()];
            Arrays.setAll(cells, kind -> new Cell(new int[perCell]));
            for (; i < n && slice(history.invokedNanos(i)) <= slice; i++) {
                cells[kinds.of(i)].tally.add(history, i);
                cells[kinds.of(i)].offer(i, history.completedNanos(i) - history.invokedNanos(i), random);
            }
            for (int kind = 0; kind < cells.length; kind++) {
                median[kind][slice] = cells[kind].tally.latencyNanos(50);
                p99[kind][slice] = cells[kind].tally.latencyNanos(99);
                cells[kind].addTo(sample);
            }
        }
        sample.sort(null);
    }

    /**
     * The operations of one kind in one slice: their latencies, the slowest of them, and a uniform sample of the
     * others.
     */
    private static final class Cell {
        private final Tally tally = new Tally(0);
        private final int[] kept;
        private int seen;
        private long slowestNanos = -1;
        private int slowest = -1;

        Cell(int[] kept) {
            this.kept = kept;
        }

        void offer(int i, long nanos, SplittableRandom random) {
            if (nanos > slowestNanos) {
                slowestNanos = nanos;
                slowest = i;
            }
            int at = seen < kept.length - 1 ? seen : random.nextInt(seen + 1);
            if (at < kept.length - 1) {
                kept[at] = i;
            }
            seen++;
        }

        void addTo(List<Integer> sample) {
            for (int k = 0; k < Math.min(seen, kept.length - 1); k++) {
                if (kept[k] != slowest) {
                    sample.add(kept[k]);
                }
            }
            if (slowest >= 0) {
                sample.add(slowest);
            }
        }
    }
}
