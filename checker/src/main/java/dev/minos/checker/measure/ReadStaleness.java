package dev.minos.checker.measure;

import dev.minos.checker.measure.internal.metric.StalenessRows;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The successful reads of one mode, and how stale each was: columns, one row per read, ordered by key and then by
 * invocation. Immutable.
 */
public final class ReadStaleness {
    /** No operation or no time is known. */
    public static final int NONE = -1;

    /** The anomaly of a read, if any. */
    public enum Kind {
        /** Nothing proves that a newer value existed. */
        FRESH,
        /** A newer value had been acknowledged to its writer before the read began. */
        STALE,
        /** A newer value had been seen by another operation before the read began, but not yet acknowledged. */
        INVERSION,
        /** The value was returned before its write began. */
        FUTURE,
        /** The value was never written, or its write definitely failed. */
        UNKNOWN_VALUE
    }

    private static final Kind[] KINDS = Kind.values();

    private final @Nullable String mode;
    private final int size;
    private final int[] index;
    private final long[] invokedNanos;
    private final byte[] kind;
    private final long[] staleNanos;
    private final int[] missed;
    private final int[] newer;
    private final int[] evidence;
    /** The {@code staleNanos} of reads of known time, ascending. */
    private final long[] sorted;

    public ReadStaleness(StalenessRows rows) {
        mode = rows.mode();
        size = rows.size();
        StalenessRows.Columns columns = rows.columns();
        index = columns.index();
        invokedNanos = columns.invokedNanos();
        kind = columns.kind();
        staleNanos = columns.staleNanos();
        missed = columns.missed();
        newer = columns.newer();
        evidence = columns.evidence();
        sorted = sortedNanos();
    }

    private long[] sortedNanos() {
        long[] out = new long[size];
        int timed = 0;
        for (int read = 0; read < size; read++) {
            boolean comparable = kind[read] <= Kind.INVERSION.ordinal();
            if (comparable && staleNanos[read] >= 0) {
                out[timed++] = staleNanos[read];
            }
        }
        out = Arrays.copyOf(out, timed);
        Arrays.sort(out);
        return out;
    }

    /** The mode of these reads; null when the history names none. */
    public @Nullable String mode() {
        return mode;
    }

    /** How many reads there are; they are numbered from 0. */
    public int size() {
        return size;
    }

    /** The {@code index} of the read's invocation in its file. */
    public int index(int read) {
        return index[read];
    }

    /** When the read began, ns since the start of the run; -1 unknown. */
    public long invokedNanos(int read) {
        return invokedNanos[read];
    }

    /** The anomaly of the read, or {@link Kind#FRESH}. */
    public Kind kind(int read) {
        return KINDS[kind[read]];
    }

    /** How long a newer value had provably existed when the read began, in ns; -1 when times are unknown. */
    public long staleNanos(int read) {
        return staleNanos[read];
    }

    /** A lower bound on the number of newer versions that existed when the read began. */
    public int versionsMissed(int read) {
        return missed[read];
    }

    /** The {@code index} of the write, cas or delete that the read should have seen, {@link #NONE} for a fresh read. */
    public int newer(int read) {
        return newer[read];
    }

    /** The {@code index} of the operation whose completion proves it: {@link #newer} itself, or one that saw it. */
    public int evidence(int read) {
        return evidence[read];
    }

    /** How many reads are of this kind. */
    public int count(Kind wanted) {
        int count = 0;
        for (byte k : kind) {
            count += k == wanted.ordinal() ? 1 : 0;
        }
        return count;
    }

    /** How many reads missed a version: {@link Kind#STALE} and {@link Kind#INVERSION}. */
    public int stale() {
        return count(Kind.STALE) + count(Kind.INVERSION);
    }

    /**
     * The staleness, in ns, that the fraction {@code quantile} of all reads did not exceed (nearest rank; 0 to 1, where
     * 1 gives the maximum); fresh reads count as 0, reads of impossible values do not count. -1 without timed reads.
     */
    public long quantileNanos(double quantile) {
        if (!(quantile >= 0 && quantile <= 1)) {
            throw new IllegalArgumentException("a quantile is from 0 to 1, not " + quantile);
        }
        return sorted.length == 0 ? NONE : sorted[Math.max(0, (int) Math.ceil(quantile * sorted.length) - 1)];
    }

    /** The greatest staleness of a read, in ns; 0 if none was stale. */
    public long maxNanos() {
        return quantileNanos(1);
    }

    /** The most newer versions that one read missed; 0 if none did. */
    public int maxVersions() {
        return Arrays.stream(missed).max().orElse(0);
    }

    /** The stalest read, by time and else by versions; {@link #NONE} when none is stale. */
    public int worst() {
        int worst = NONE;
        for (int read = 0; read < size; read++) {
            if (missed[read] > 0 && (worst == NONE || worse(read, worst))) {
                worst = read;
            }
        }
        return worst;
    }

    private boolean worse(int read, int than) {
        return staleNanos[read] != staleNanos[than] ? staleNanos[read] > staleNanos[than] : missed[read] > missed[than];
    }
}
