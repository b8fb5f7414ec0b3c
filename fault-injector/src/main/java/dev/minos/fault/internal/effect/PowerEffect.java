package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Disk;
import dev.minos.fault.Evidence;
import dev.minos.fault.PowerFault;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.fault.internal.support.InParallel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a power failure, and verifies it by reading the files again through the kernel: only durable data may be
 * visible.
 *
 * <p>The targeted nodes fail at once. First every fsync is blocked on all their disks, then the nodes are killed, and
 * then the disks drop their unsynced data. A write that a node acknowledged in that time without waiting for its fsync
 * is certainly lost. At a crash point only that node is blocked, and the others fail wherever they are.
 */
public final class PowerEffect extends NodeEffect {
    private static final Duration FSYNC_PATIENCE = Duration.ofSeconds(15);
    /** The longest wait for an fsync to block before the power fails. */
    private static final Duration STANDSTILL = Duration.ofSeconds(1);

    /**
     * How long the nodes keep running after the first blocked fsync. Nothing that a store acknowledges meanwhile is
     * durable.
     */
    private static final Duration WITHOUT_FSYNCS = Duration.ofMillis(150);

    private static final int MOST_PATHS = 4;

    private final PowerFault fault;
    private final KilledNodes killed;
    private final SortedMap<String, Disk.Loss> losses = new TreeMap<>();
    private final Set<String> verified = new TreeSet<>();
    private final SortedMap<String, Set<String>> unsynced = new TreeMap<>();

    /** The paths whose changes only a strict disk loses. */
    private final Set<String> forgotten = new TreeSet<>();

    private boolean isAtStep;

    /** Why the nodes' calls of sync(2) could not have saved the data that was dropped; null if they could. */
    private @Nullable String missedSync;

    public PowerEffect(Cluster cluster, PowerFault fault, List<String> nodes) {
        super(cluster, nodes);
        this.fault = fault;
        this.killed = new KilledNodes(cluster);
    }

    @Override
    public void install() throws IOException, CannotInjectException {
        List<String> claimed = new ArrayList<>();
        try {
            for (String node : aimedAt) {
                Overlaps.beginPowerFailure(cluster.process(node));
                claimed.add(node);
            }
            requireDisksInUse();
            try {
                failPower();
            } finally {
                // Release the fsyncs now: at healing, the held ones may belong to the next power failure.
                ForEach.forEach(aimedAt, this::releaseFsync);
            }
        } finally {
            claimed.forEach(node -> Overlaps.endPowerFailure(cluster.process(node)));
        }
    }

    private void failPower() throws IOException, CannotInjectException {
        boolean tears = fault.verb() == PowerFault.Verb.TORN_WRITE;
        // A glob asks for the fsync of a particular file.
        for (String node : fault.glob().equals("**") ? aimedAt : List.<String>of()) {
            isAtStep |= strikeStep(node, tears ? DiskSteps.Fate.TEAR : DiskSteps.Fate.CRASH);
        }
        if (isAtStep) {
            LockSupport.parkNanos(WITHOUT_FSYNCS.toNanos() / 3);
        } else {
            holdFsyncs(tears);
        }
        killed.killAtOnce(aimedAt);
        for (String node : aimedAt) {
            Disk disk = diskOf(node);
            long seed = Damage.seedAt(node, fault.seed());
            // Healing another fault may start the node at any time, and no process may see its disk go back.
            synchronized (cluster.process(node)) {
                killed.kill(node);

                DiskSteps steps = disk.steps();
                if (steps != null) {
                    forgotten.addAll(isStrictWithNames() ? steps.forgetUnsyncedNames() : Set.of());
                    unsynced.put(node, steps.unsynced());
                }
                Disk.Loss loss = tears ? disk.tornPowerFailure(seed) : disk.powerFailure();
                losses.put(node, loss);
                if (loss.files() + loss.directories() > 0) {
                    missedSync = disk.syncObstacle();
                }
                if (fault.glob().equals("**") && loss.isTornInsideSector()) {
                    // A store may rely on atomic sectors and refuse such a file, unless the scenario names it.
                    cluster.process(node).damaged(true);
                }
                if (disk.showsOnlyWhatIsDurable()) {
                    verified.add(node);
                }
            }
        }
    }

    private boolean isStrictWithNames() {
        return fault.strict() && fault.verb() == PowerFault.Verb.UNSYNC_DROP;
    }

    private void requireDisksInUse() throws IOException, CannotInjectException {
        for (String node : aimedAt) {
            if (isStrictWithNames() && diskOf(node).steps() == null) {
                throw new CannotInjectException("only the FUSE disks of this machine can be strict");
            }
            if (!diskOf(node).isUsed()) {
                throw new CannotInjectException(
                        "the FUSE disk of " + node + " is empty: the node keeps its data elsewhere");
            }
            if (fault.verb() == PowerFault.Verb.TORN_WRITE
                    && !cluster.process(node).isAlive()) {
                throw new CannotInjectException(node + " is down and writes nothing");
            }
        }
    }

    /** @param wanted whether an fsync must be blocked at each node for the fault to apply */
    private void holdFsyncs(boolean wanted) throws IOException, CannotInjectException {
        List<String> alive =
                aimedAt.stream().filter(node -> cluster.process(node).isAlive()).toList();
        Set<String> idle = ConcurrentHashMap.newKeySet();
        InParallel.forEach(alive, node -> {
            Disk disk = cluster.disk(node);
            if (disk != null && !holds(disk, wanted ? FSYNC_PATIENCE : STANDSTILL)) {
                idle.add(node);
            } else if (!wanted) {
                LockSupport.parkNanos(WITHOUT_FSYNCS.toNanos());
            }
        });
        if (wanted && !idle.isEmpty()) {
            throw new CannotInjectException("no fsync of " + fault.glob() + " with pending data came from "
                    + String.join(", ", new TreeSet<>(idle)) + " within " + FSYNC_PATIENCE.toSeconds() + " s"
                    + (fault.strict() ? "" : "; a change within one sector is torn only with 'inside-sector'"));
        }
    }

    private boolean holds(Disk disk, Duration patience) throws IOException {
        return fault.verb() == PowerFault.Verb.TORN_WRITE && !fault.strict()
                ? disk.holdFsyncOfSectors(fault.glob(), patience)
                : disk.holdFsync(fault.glob(), patience);
    }

    @Override
    public Evidence installed() throws IOException {
        boolean proven = losses.size() == aimedAt.size();
        SortedMap<String, String> facts = new TreeMap<>();
        for (var entry : losses.entrySet()) {
            boolean seen = verified.contains(entry.getKey());
            boolean torn = fault.verb() != PowerFault.Verb.TORN_WRITE
                    || entry.getValue().torn() != null;
            proven &= seen && (torn || isAtStep);
            Set<String> paths = unsynced.getOrDefault(entry.getKey(), Set.of());
            if (entry.getValue().isTornInsideSector()) {
                facts.put(DiskSteps.HARSHNESS, "a disk that tears a write inside a sector");
            }
            facts.put(
                    entry.getKey(),
                    entry.getValue()
                            + (paths.isEmpty() ? "" : ", in " + some(paths))
                            + (seen ? "" : "; but files still contain unsynced data")
                            + (torn ? "" : "; but no write was torn"));
        }
        if (!forgotten.isEmpty()) {
            facts.put(
                    DiskSteps.HARSHNESS,
                    "a strict disk: ext4 would have kept the directory's change of " + some(forgotten));
        }
        if (missedSync != null) {
            facts.put(DiskSteps.MISSED_SYNC, missedSync);
        }
        return withStep(new Evidence(proven, facts));
    }

    private static String some(Set<String> paths) {
        return paths.stream().limit(MOST_PATHS).collect(Collectors.joining("', '", "'", "'"))
                + (paths.size() > MOST_PATHS ? " and others" : "");
    }

    private void releaseFsync(String node) throws IOException {
        Disk disk = cluster.disk(node);
        if (disk != null) {
            disk.releaseFsync();
        }
    }

    @Override
    public void undo() throws IOException {
        killed.startAgain();
    }

    @Override
    public Evidence undone() {
        return killed.told(this, deadline);
    }
}
