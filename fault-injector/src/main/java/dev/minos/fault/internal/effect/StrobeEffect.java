package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Evidence;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.Strobe;
import dev.minos.fault.internal.support.ForEach;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/** Nodes that are stopped and let go in turn, proven by seeing each do both. */
public final class StrobeEffect extends NodeEffect {
    private static final long GLANCE_NANOS = 3_000_000;

    private final Strobe fault;
    private final SortedMap<String, Long> pids = new TreeMap<>();
    private final SortedMap<String, String> notes = new TreeMap<>();

    public StrobeEffect(Cluster cluster, Strobe fault, List<String> nodes) {
        super(cluster, nodes);
        this.fault = fault;
    }

    @Override
    public void install() throws IOException, CannotInjectException {
        for (String node : aimedAt) {
            NodeProcess process = cluster.process(node);
            synchronized (process) {
                String obstacle = process.isAlive() ? Overlaps.againstPause(cluster, node) : "already down";
                if (obstacle == null) {
                    pids.put(node, process.pid());
                    process.strobe(fault.run(), fault.stand());
                } else {
                    notes.put(node, "skipped, " + obstacle);
                }
            }
        }
        if (pids.isEmpty()) {
            throw noneHit(notes);
        }
    }

    @Override
    public Evidence installed() {
        SortedMap<String, String> facts = new TreeMap<>(notes);
        boolean proven = true;
        Duration patience = fault.run().plus(fault.stand()).multipliedBy(3).plusSeconds(15);
        for (Map.Entry<String, Long> node : pids.entrySet()) {
            proven &= sample(cluster.process(node.getKey()), node.getValue(), patience, facts);
        }
        return new Evidence(proven, facts);
    }

    /** Looks until the process was seen running and standing, and a whole period long at least. */
    private boolean sample(NodeProcess process, long pid, Duration patience, SortedMap<String, String> facts) {
        long begin = System.nanoTime();
        long period = fault.run().plus(fault.stand()).toNanos();
        int stood = 0;
        int ran = 0;
        long elapsed = 0;
        while (elapsed < patience.toNanos() && (elapsed < 2 * period || stood == 0 || ran == 0)) {
            if (!process.isAlive() || process.isPaused() || process.pid() != pid) {
                if (stood == 0 || ran == 0) {
                    throw new SupersededException(process.name() + " was paused or ended before the strobe showed");
                }
                break;
            }
            if (process.isStopped()) {
                stood++;
            } else {
                ran++;
            }
            LockSupport.parkNanos(GLANCE_NANOS);
            elapsed = System.nanoTime() - begin;
        }
        facts.put(process.name(), "pid " + pid + " was stopped in " + stood + " of " + (stood + ran) + " samples");
        return stood > 0 && ran > 0;
    }

    @Override
    public void undo() throws IOException {
        ForEach.forEach(pids.entrySet(), entry -> {
            NodeProcess process = cluster.process(entry.getKey());
            synchronized (process) {
                if (process.isAlive() && process.pid() == entry.getValue()) {
                    process.endStrobe();
                }
            }
        });
    }

    @Override
    public Evidence undone() {
        SortedMap<String, String> facts = new TreeMap<>();
        pids.forEach((node, pid) -> {
            NodeProcess process = cluster.process(node);
            boolean isNew = process.isAlive() && process.pid() != pid;
            facts.put(node, process.describe() + (isNew ? "; was restarted meanwhile" : ""));
        });
        boolean proven = pids.keySet().stream().map(cluster::process).noneMatch(NodeProcess::isStrobed);
        return new Evidence(proven, facts);
    }
}
