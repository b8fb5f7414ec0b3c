package dev.minos.fault.internal.effect;

import dev.minos.fault.Cluster;
import dev.minos.fault.Effect;
import dev.minos.fault.Evidence;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.life.RecoveryDeadline;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.fault.internal.support.InParallel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Nodes that were killed for what is done to their disks, and are started again afterwards. */
public final class KilledNodes {
    private final Cluster cluster;
    private final List<String> killed = new ArrayList<>();
    private final Set<String> served = new HashSet<>();

    KilledNodes(Cluster cluster) {
        this(cluster, List.of());
    }

    public KilledNodes(Cluster cluster, List<String> restarted) {
        this.cluster = cluster;
        killed.addAll(restarted);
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

    List<String> nodes() {
        return List.copyOf(killed);
    }

    /** Whether it has come up again, as far as {@link #told} has seen. */
    boolean hasServed(String node) {
        return served.contains(node);
    }

    void startAgain() throws IOException {
        ForEach.forEach(killed, node -> Supervisor.startUnlessAlive(cluster, node));
    }

    /** Whether a node accepts the disk that it finds or refuses to run is told, not judged. */
    public Evidence told(Effect healing, RecoveryDeadline deadline) {
        SortedMap<String, String> facts = new TreeMap<>();

        for (String node : killed) {
            NodeProcess process = cluster.process(node);
            boolean settled = deadline.await(healing, () -> {
                if (cluster.isUp(node)) {
                    served.add(node);
                }
                return served.contains(node)
                        || Supervisor.staysDown(cluster, node)
                        || (!process.isDamaged() && ProcessEffect.isHindered(cluster, node));
            });
            facts.put(node, process.describe() + (settled ? "" : ", not up"));
        }
        return new Evidence(true, facts);
    }
}
