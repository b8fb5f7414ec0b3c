package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Disk;
import dev.minos.fault.Effect;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** An effect on some nodes of a cluster. */
abstract class NodeEffect implements Effect {
    final Cluster cluster;
    final List<String> aimedAt;

    NodeEffect(Cluster cluster, List<String> nodes) {
        this.cluster = cluster;
        this.aimedAt = List.copyOf(nodes);
    }

    @Override
    public List<String> nodes() {
        return aimedAt;
    }

    /** @param notes by node, why it was left alone */
    static CannotInjectException noneHit(Map<String, String> notes) {
        return new CannotInjectException(notes.entrySet().stream()
                .map(note -> note.getKey() + ": " + note.getValue())
                .collect(Collectors.joining("; ")));
    }

    final Disk diskOf(String node) throws CannotInjectException {
        Disk disk = cluster.disk(node);
        if (disk == null) {
            throw new CannotInjectException(cluster.diskObstacle(node));
        }
        return disk;
    }
}
