package dev.minos.fault.internal.effect;

import dev.minos.fault.Cluster;
import dev.minos.fault.Evidence;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.Waiting;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.fault.internal.support.InParallel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Nodes that were killed for what is done to their disks, or by it, and are started again afterwards. */
public final class KilledNodes {
    private static final Duration SETTLED = Duration.ofSeconds(30);

    private final Cluster cluster;
    private final List<String> killed = new ArrayList<>();
    private final Set<String> served = new HashSet<>();

    KilledNodes(Cluster cluster) {
        this.cluster = cluster;
    }

    /** One that is down already is left as it is, then, too. */
    void kill(String node) throws IOException {
        if (cluster.process(node).isAlive()) {
            if (!killed.contains(node)) {
                killed.add(node);
            }
            cluster.process(node).kill();
        }
    }

    /** All of them within a few milliseconds: one that lives on until the others are gone finishes its fsyncs. */
    void killAtOnce(Collection<String> nodes) throws IOException {
        List<String> alive =
                nodes.stream().filter(node -> cluster.process(node).isAlive()).toList();
        killed.addAll(alive);
        InParallel.forEach(alive, node -> cluster.process(node).kill());
    }

    /** Counts it among them if it has ended by itself. */
    void adoptIfEnded(String node) {
        if (cluster.process(node).endedByItself() && !killed.contains(node)) {
            killed.add(node);
        }
    }

    List<String> nodes() {
        return List.copyOf(killed);
    }

    /** Whether it has come up again, as far as {@link #told} has seen. */
    boolean hasServed(String node) {
        return served.contains(node);
    }

    void startAgain() throws IOException {
        ForEach.forEach(killed, node -> startUnlessAlive(cluster, node));
    }

    /** Under the process's lock, since the healing of another fault may start it too. */
    public static void startUnlessAlive(Cluster cluster, String node) throws IOException {
        NodeProcess process = cluster.process(node);
        synchronized (process) {
            if (!process.isAlive()) {
                Optional.ofNullable(NodeEffect.stepsOf(cluster, node)).ifPresent(DiskSteps::restarted);
                process.start();
                Overlaps.started(cluster, node);
            }
        }
    }

    /** Whether a node accepts the disk that it finds or refuses to run is told, not judged. */
    Evidence told() {
        SortedMap<String, String> facts = new TreeMap<>();
        long deadline = System.nanoTime() + SETTLED.toNanos();
        for (String node : killed) {
            NodeProcess process = cluster.process(node);
            boolean settled = Waiting.until(
                    () -> {
                        if (cluster.isUp(node)) {
                            served.add(node);
                        }
                        return served.contains(node) || !process.isAlive();
                    },
                    Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
            facts.put(node, process.describe() + (settled ? "" : ", not up"));
        }
        return new Evidence(true, facts);
    }
}
