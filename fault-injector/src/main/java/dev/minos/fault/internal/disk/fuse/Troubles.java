package dev.minos.fault.internal.disk.fuse;

import dev.minos.fault.internal.language.DiskTrouble;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** What is wrong with a disk, and how often the node has met it. Probes are never counted. The disk's lock guards it. */
public final class Troubles {
    private final List<DiskTrouble> inForce = new ArrayList<>();
    private final Random random;
    /** The kernel repeats a read after it evicts a page, which must not change which writes and fsyncs fail. */
    private final Random readRandom;
    /** Probes draw separately, so that they do not change which of the node's requests fail. */
    private final Random probeRandom;

    long reads;
    long writes;
    long fsyncs;
    /** How many requests of others than the testbed's own looks have met each, by its line. */
    private final Map<String, Long> met = new HashMap<>();

    private long errors;
    private long full;
    private long slowed;

    public Troubles(long seed) {
        random = new Random(seed);
        readRandom = new Random(Long.reverse(seed) + 1);
        probeRandom = new Random(~seed);
    }

    public void add(DiskTrouble trouble) {
        inForce.add(trouble);
    }

    public void remove(DiskTrouble trouble) {
        inForce.remove(trouble);
    }

    public List<DiskTrouble> inForce() {
        return List.copyOf(inForce);
    }

    boolean failsReads() {
        return inForce.stream()
                .anyMatch(one ->
                        one instanceof DiskTrouble.Faulty error && error.strikes(DiskTrouble.Operation.READ, null));
    }

    boolean any() {
        return !inForce.isEmpty();
    }

    /**
     * Whether the request is to fail with EIO; then it has met, too, what would have struck it otherwise. The path is null for
     * the file that every trouble applies to.
     */
    boolean fails(DiskTrouble.Operation operation, @Nullable String path) {
        Random ofNode = operation == DiskTrouble.Operation.READ ? readRandom : random;
        boolean fails = false;
        for (DiskTrouble trouble : inForce) {
            if (trouble instanceof DiskTrouble.Faulty error
                    && error.strikes(operation, path)
                    && (path == null ? probeRandom : ofNode).nextInt(100) < error.percent()) {
                fails = true;
                isMetBy(trouble, path == null);
            }
        }
        for (DiskTrouble trouble : fails ? inForce : List.<DiskTrouble>of()) {
            if (trouble instanceof DiskTrouble.Full && operation == DiskTrouble.Operation.WRITE
                    || trouble instanceof DiskTrouble.SlowFsync && operation == DiskTrouble.Operation.FSYNC) {
                isMetBy(trouble, path == null);
            }
        }
        errors += fails && path != null ? 1 : 0;
        return fails;
    }

    /** @param looking whether the testbed itself asks */
    void needRoom(boolean looking) throws Refusal {
        if (lacksRoom(looking)) {
            throw new Refusal(Refusal.ENOSPC);
        }
    }

    /** Whether a request that needs space gets none; counts it. */
    boolean lacksRoom(boolean looking) {
        if (isFull()) {
            full += looking ? 0 : 1;
            isMetBy(new DiskTrouble.Full(), looking);
        }
        return isFull();
    }

    /** A store that checks for room before it writes meets a full disk in statfs(2). */
    boolean reportsFull() {
        if (isFull()) {
            isMetBy(new DiskTrouble.Full(), false);
        }
        return isFull();
    }

    private boolean isFull() {
        return inForce.stream().anyMatch(DiskTrouble.Full.class::isInstance);
    }

    /**
     * How much longer an fsync is to take; counts it.
     *
     * @param looking whether the testbed itself asks
     */
    public Duration fsyncDelay(boolean looking) {
        Duration delay = Duration.ZERO;
        for (DiskTrouble trouble : inForce) {
            if (trouble instanceof DiskTrouble.SlowFsync slow) {
                delay = delay.plus(slow.delay());
                isMetBy(trouble, looking);
            }
        }
        slowed += delay.isZero() || looking ? 0 : 1;
        return delay;
    }

    private void isMetBy(DiskTrouble trouble, boolean looking) {
        if (!looking) {
            met.merge(trouble.line(), 1L, Long::sum);
        }
    }

    public long met(DiskTrouble trouble) {
        return met.getOrDefault(trouble.line(), 0L);
    }

    public String counters() {
        return reads + " reads, " + writes + " writes, " + fsyncs + " fsyncs so far; " + errors + " failed with EIO, "
                + full + " with ENOSPC, " + slowed + " fsyncs slowed";
    }
}
