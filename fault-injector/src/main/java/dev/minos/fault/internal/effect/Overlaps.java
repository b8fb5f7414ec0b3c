package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Disk;
import dev.minos.fault.DiskFault;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.language.DiskTrouble;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Which faults on one node stand in each other's way. A fault that could neither take effect nor be verified is skipped
 * at that node. Callers hold the lock of the node's process from the question until they have acted.
 *
 * <p>A thread that waits for an fsync cannot be stopped and its process cannot shut down. A power failure holds fsyncs
 * until it has killed the node, for which it needs the lock that a pause or a stop would hold while it waits.
 */
final class Overlaps {
    static final String LOSING_POWER = "is losing power";

    /** A pause waits for 15 s at most. */
    private static final Duration SLOWEST_FSYNC = Duration.ofSeconds(10);

    private static final Set<NodeProcess> FAILING = ConcurrentHashMap.newKeySet();

    private Overlaps() {}

    /** Waits for a fault that is striking the node. */
    static void beginPowerFailure(NodeProcess process) throws CannotInjectException {
        synchronized (process) {
            if (!FAILING.add(process)) {
                throw new CannotInjectException(process.name() + " is already losing power");
            }
        }
    }

    static void endPowerFailure(NodeProcess process) {
        FAILING.remove(process);
    }

    static boolean isLosingPower(NodeProcess process) {
        return FAILING.contains(process);
    }

    /** Why a running node cannot be paused now; null if it can. */
    static @Nullable String againstPause(Cluster cluster, String node) {
        NodeProcess process = cluster.process(node);
        if (process.isPaused() || process.isStrobed()) {
            return "already paused";
        }
        Duration delay = troubles(cluster, node).stream()
                .map(trouble -> trouble instanceof DiskTrouble.SlowFsync slow ? slow.delay() : Duration.ZERO)
                .reduce(Duration.ZERO, Duration::plus);
        if (delay.compareTo(SLOWEST_FSYNC) > 0) {
            return "its fsyncs take longer than a pause can wait";
        }
        return isLosingPower(process) ? LOSING_POWER : null;
    }

    /** Why the testbed cannot read and write the node's files now; null if it can. */
    static @Nullable String againstFiles(Cluster cluster, String node, DiskFault.Verb verb) {
        for (DiskTrouble trouble : troubles(cluster, node)) {
            boolean isInTheWay = trouble instanceof DiskTrouble.Faulty error
                    ? verb != DiskFault.Verb.SAVE || error.operations().contains(DiskTrouble.Operation.READ)
                    : trouble instanceof DiskTrouble.Full && verb == DiskFault.Verb.RESTORE;
            if (isInTheWay) {
                return "its disk is under '" + trouble.line() + "'";
            }
        }
        return isLosingPower(cluster.process(node)) ? LOSING_POWER : null;
    }

    private static Collection<DiskTrouble> troubles(Cluster cluster, String node) {
        Disk disk = cluster.disk(node);
        return disk == null ? List.of() : disk.troubles();
    }
}
