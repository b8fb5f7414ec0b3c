package dev.minos.scenario.internal.status;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.Renewal;
import dev.minos.fault.Waiting;
import dev.minos.fault.internal.effect.KilledNodes;
import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Starts nodes again that have ended of a fault, which may be long after it was healed, as whoever runs the store would do.
 * A node that ended for no such reason has crashed, and stays as it is. Safe for use by many threads.
 *
 * @param hasProcesses whether the nodes are the testbed's to start
 */
public record Supervisor(SystemUnderTest system, boolean hasProcesses) {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    /** A member that joins anew is sent everything first. */
    private static final Duration JOINED = Duration.ofSeconds(60);

    /**
     * Whether any had to be started.
     *
     * @param isHit whether a fault is aimed at a node now, to which it is left
     */
    public synchronized boolean startAgain(Predicate<String> isHit) throws IOException {
        Cluster cluster = system.cluster();
        List<String> ended = ended().stream().filter(node -> !isHit.test(node)).toList();
        List<String> started = new ArrayList<>();
        for (String node : ended) {
            NodeProcess process = cluster.process(node);
            synchronized (process) {
                if (!process.isDamaged() && !isHit.test(node)) {
                    KilledNodes.startUnlessAlive(cluster, node);
                    started.add(node);
                }
            }
        }
        // Until it serves it is not up, whatever the next fault takes for granted.
        await(started, cluster::isUp, PATIENCE);
        for (String node : ended) {
            // Another start would meet the same damage again.
            if (cluster.process(node).isDamaged() && renew(node)) {
                started.add(node);
                await(List.of(node), anew -> Renewal.isDone(cluster, anew), JOINED);
            }
        }
        return !started.isEmpty();
    }

    private boolean renew(String node) {
        if (!Renewal.isPossible(system.cluster())) {
            return false;
        }
        try {
            Renewal.of(system.cluster(), node);
            return true;
        } catch (IOException nobodyLeads) {
            // There may be a leader the next time.
            return false;
        }
    }

    private void await(List<String> nodes, Predicate<String> isThere, Duration patience) {
        boolean ignored = Waiting.until(
                () -> nodes.stream()
                        .allMatch(node -> isThere.test(node)
                                || !system.cluster().process(node).isAlive()),
                patience);
    }

    /** Whether a node is lost for good. */
    public boolean hasLost() {
        return !Renewal.isPossible(system.cluster()) && !lost().isEmpty();
    }

    /** Nodes that do not run with the files that a fault has damaged, and that nobody has brought back. */
    public synchronized List<String> lost() {
        return ended().stream()
                .filter(node -> system.cluster().process(node).isDamaged())
                .toList();
    }

    private List<String> ended() {
        return !hasProcesses
                ? List.of()
                : system.members().stream()
                        .filter(node -> {
                            NodeProcess process = system.cluster().process(node);
                            return process.wasEnded() && process.endedByItself();
                        })
                        .toList();
    }
}
