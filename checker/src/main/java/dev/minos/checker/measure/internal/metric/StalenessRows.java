package dev.minos.checker.measure.internal.metric;

import static dev.minos.checker.measure.ReadStaleness.NONE;

import dev.minos.checker.measure.ReadStaleness;
import dev.minos.checker.measure.ReadStaleness.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Collects the rows of a {@link ReadStaleness}. One thread. */
public final class StalenessRows {
    private static final Kind[] KINDS = Kind.values();

    private final @Nullable String mode;
    private int size;
    private int[] index = new int[16];
    private long[] invokedNanos = new long[16];
    private byte[] kind = new byte[16];
    private long[] staleNanos = new long[16];
    private int[] missed = new int[16];
    private int[] newer = new int[16];
    private int[] evidence = new int[16];

    public StalenessRows(@Nullable String mode) {
        this.mode = mode;
    }

    /** A read that is not stale, or not comparable; gives its row. */
    public int add(int readIndex, long nanos, Kind what) {
        if (size == index.length) {
            grow(2 * size);
        }
        index[size] = readIndex;
        invokedNanos[size] = nanos;
        kind[size] = (byte) what.ordinal();
        staleNanos[size] = nanos < 0 ? NONE : 0;
        newer[size] = NONE;
        evidence[size] = NONE;
        return size++;
    }

    /** What a stale read in row {@code row} missed. */
    public void stale(int row, long nanos, int newerIndex, int evidenceIndex) {
        staleNanos[row] = nanos;
        newer[row] = newerIndex;
        evidence[row] = evidenceIndex;
    }

    public void addAll(StalenessRows other) {
        for (int row = 0; row < other.size; row++) {
            int own = add(other.index[row], other.invokedNanos[row], KINDS[other.kind[row]]);
            stale(own, other.staleNanos[row], other.newer[row], other.evidence[row]);
            missed(own, other.missed[row]);
        }
    }

    public void missed(int row, int versions) {
        missed[row] = versions;
    }

    public int size() {
        return size;
    }

    /** The row that missed most versions; {@link ReadStaleness#NONE} if none missed any. */
    public int mostMissed() {
        int most = NONE;
        for (int row = 0; row < size; row++) {
            if (missed[row] > (most == NONE ? 0 : missed[most])) {
                most = row;
            }
        }
        return most;
    }

    public int missedBy(int row) {
        return missed[row];
    }

    public int indexOf(int row) {
        return index[row];
    }

    /** The read, what it should have seen and what proves it: each {@code index} once, ascending. */
    public List<Integer> operationsOf(int row) {
        return IntStream.of(index[row], newer[row], evidence[row])
                .distinct()
                .sorted()
                .boxed()
                .toList();
    }

    private void grow(int capacity) {
        index = Arrays.copyOf(index, capacity);
        invokedNanos = Arrays.copyOf(invokedNanos, capacity);
        kind = Arrays.copyOf(kind, capacity);
        staleNanos = Arrays.copyOf(staleNanos, capacity);
        missed = Arrays.copyOf(missed, capacity);
        newer = Arrays.copyOf(newer, capacity);
        evidence = Arrays.copyOf(evidence, capacity);
    }

    public @Nullable String mode() {
        return mode;
    }

    /** The rows so far, in arrays of their own. */
    public Columns columns() {
        return new Columns(
                Arrays.copyOf(index, size),
                Arrays.copyOf(invokedNanos, size),
                Arrays.copyOf(kind, size),
                Arrays.copyOf(staleNanos, size),
                Arrays.copyOf(missed, size),
                Arrays.copyOf(newer, size),
                Arrays.copyOf(evidence, size));
    }

    /** One array for each accessor of {@link ReadStaleness}. */
    public record Columns(
            int[] index,
            long[] invokedNanos,
            byte[] kind,
            long[] staleNanos,
            int[] missed,
            int[] newer,
            int[] evidence) {}
}
