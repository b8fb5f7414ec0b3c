package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Evidence;
import dev.minos.fault.Limit;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.Scarcity;
import dev.minos.fault.internal.support.Durations;
import dev.minos.fault.internal.support.ForEach;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the CPU, priority or memory of processes, and verifies the limit with the kernel. The evidence of healing
 * reports the CPU time that they used meanwhile.
 */
public final class ScarcityEffect extends NodeEffect {
    /**
     * The processes that have a limit now, in all clusters. A second fault with the same mechanism would undo the
     * first.
     */
    private static final Set<Held> SCARCE = ConcurrentHashMap.newKeySet();

    /** A process that is limited by its niceness, or else by its control group. */
    private record Held(NodeProcess process, boolean nice) {}

    private final Set<Held> held = new HashSet<>();

    private final SortedMap<String, Limit> limits = new TreeMap<>();
    private final SortedMap<String, NodeProcess> processes = new TreeMap<>();
    private final SortedMap<String, Long> ticksBefore = new TreeMap<>();
    private final SortedMap<String, Long> pids = new TreeMap<>();
    private long begunNanos;

    public ScarcityEffect(Cluster cluster, Scarcity scarcity, List<String> nodes) throws CannotInjectException {
        super(cluster, nodes);
        for (String node : nodes) {
            NodeProcess process = cluster.process(node);
            if (!process.isAlive() || process.isPaused() || process.isStrobed()) {
                throw new CannotInjectException(node + " is not running: " + process.describe());
            }
            Held own = new Held(process, scarcity instanceof Scarcity.Nice);
            if (SCARCE.contains(own)) {
                throw new CannotInjectException(node + " already has a resource limit");
            }
            held.add(own);
            processes.put(node, process);
            pids.put(node, process.pid());
            try {
                limits.put(node, process.limit(scarcity));
            } catch (IOException e) {
                throw new CannotInjectException(node + " cannot be queried: " + e.getMessage());
            }
        }
        SCARCE.addAll(held);
    }

    @Override
    public void install() throws IOException {
        begunNanos = System.nanoTime();
        for (Map.Entry<String, Limit> entry : limits.entrySet()) {
            ticksBefore.put(entry.getKey(), ticks(entry.getKey()));
            entry.getValue().impose();
        }
    }

    @Override
    public Evidence installed() throws IOException {
        boolean proven = true;
        SortedMap<String, String> facts = new TreeMap<>();
        for (Map.Entry<String, Limit> entry : limits.entrySet()) {
            proven &= entry.getValue().isInForce();
            facts.put(entry.getKey(), entry.getValue().describe());
        }
        return new Evidence(proven, facts);
    }

    @Override
    public void undo() throws IOException {
        ForEach.forEach(limits.values(), Limit::lift);
        SCARCE.removeAll(held);
    }

    @Override
    public Evidence undone() throws IOException {
        boolean proven = true;
        SortedMap<String, String> facts = new TreeMap<>();
        double seconds = Durations.seconds(System.nanoTime() - begunNanos);
        for (Map.Entry<String, Limit> entry : limits.entrySet()) {
            boolean lifted = !entry.getValue().isInForce();
            proven &= lifted;
            long used = ticks(entry.getKey()) - ticksBefore.getOrDefault(entry.getKey(), 0L);
            facts.put(
                    entry.getKey(),
                    String.format(Locale.ROOT, "%.2f s of CPU in %.1f s", used / 100.0, seconds)
                            + (lifted ? "" : "; still active")
                            + (isNew(entry.getKey()) ? "; was restarted meanwhile, without the limit" : ""));
        }
        return new Evidence(proven, facts);
    }

    private boolean isNew(String node) {
        NodeProcess process = processes.get(node);
        return process != null && !Long.valueOf(process.pid()).equals(pids.get(node));
    }

    private long ticks(String node) {
        NodeProcess process = processes.get(node);
        return process == null ? 0 : Math.max(0, process.cpuTicks());
    }
}
