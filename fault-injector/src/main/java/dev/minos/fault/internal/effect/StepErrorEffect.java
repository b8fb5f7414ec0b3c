package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Evidence;
import dev.minos.fault.internal.life.ProcessLog;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.fault.internal.support.DiskSteps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** One EIO, for the step that a trigger holds. The node may exit because of it, and then stays down until the healing. */
public final class StepErrorEffect extends NodeEffect {
    private final SortedMap<String, String> facts = new TreeMap<>();
    private final Map<DiskSteps, ProcessLog.Exposure> exposures = new HashMap<>();

    public StepErrorEffect(Cluster cluster, List<String> nodes) {
        super(cluster, nodes);
    }

    @Override
    public void install() throws CannotInjectException {
        for (String node : aimedAt) {
            if (strikeStep(node, DiskSteps.Fate.ERROR)) {
                facts.put(node, "the operation failed with EIO");
                DiskSteps steps = Objects.requireNonNull(Supervisor.stepsOf(cluster, node));
                exposures.put(steps, cluster.process(node).lives().expose("disk-error once", steps::failedReads));
            }
        }
        if (facts.isEmpty()) {
            throw new CannotInjectException("no 'file' trigger holds an operation that has yet to take effect");
        }
    }

    @Override
    public Evidence installed() {
        return withStep(new Evidence(true, facts));
    }

    @Override
    public void undo() {
        exposures.keySet().forEach(DiskSteps::healReads);
        exposures.values().forEach(ProcessLog.Exposure::close);
    }

    @Override
    public Evidence undone() {
        return new Evidence(true, new TreeMap<>());
    }
}
