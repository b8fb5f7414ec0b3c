package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Disk;
import dev.minos.fault.Effect;
import dev.minos.fault.Evidence;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.life.ProcessLog;
import dev.minos.fault.internal.life.RecoveryDeadline;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.FileStep;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An effect on some nodes of a cluster. */
abstract class NodeEffect implements Effect, RecoveryDeadline.Shared {
    final Cluster cluster;
    final List<String> aimedAt;
    RecoveryDeadline deadline = new RecoveryDeadline();
    private @Nullable FileStep struck;

    NodeEffect(Cluster cluster, List<String> nodes) {
        this.cluster = cluster;
        this.aimedAt = List.copyOf(nodes);
    }

    @Override
    public List<String> nodes() {
        return aimedAt;
    }

    @Override
    public final void share(RecoveryDeadline shared) {
        deadline = shared;
    }

    /** Waits for nodes within the time that the cluster has to recover. */
    final boolean await(BooleanSupplier condition) {
        return deadline.await(this, condition);
    }

    /** @param notes by node, why it was left alone */
    static CannotInjectException noneHit(Map<String, String> notes) {
        return new CannotInjectException(notes.entrySet().stream()
                .map(note -> note.getKey() + ": " + note.getValue())
                .collect(Collectors.joining("; ")));
    }

    /** Whether a trigger holds a step of the node, which then has this fate.  */
    final boolean strikeStep(String node, DiskSteps.Fate fate) {
        DiskSteps steps = Supervisor.stepsOf(cluster, node);
        NodeProcess process = cluster.process(node);
        // The process's lock always comes before the disk's.
        synchronized (process) {
            AtomicLong errors = new AtomicLong();
            try (ProcessLog.Exposure exposure =
                    fate == DiskSteps.Fate.ERROR ? process.lives().expose("disk-error once", errors::get) : null) {
                FileStep step = steps == null ? null : steps.strike(fate, errors::incrementAndGet);
                struck = step == null ? struck : step;
                return step != null;
            }
        }
    }

    final Evidence withStep(Evidence evidence) {
        SortedMap<String, String> facts = new TreeMap<>(evidence.facts());
        if (struck != null) {
            facts.put(FileStep.EVIDENCE, struck.text());
        }
        return new Evidence(evidence.proven(), facts);
    }

    final Disk diskOf(String node) throws CannotInjectException {
        Disk disk = cluster.disk(node);
        if (disk == null) {
            throw new CannotInjectException(cluster.diskObstacle(node));
        }
        return disk;
    }
}
