package dev.minos.kv.raft;

import dev.minos.kv.cluster.ClusterCheck;
import dev.minos.kv.cluster.ClusterRecord;
import dev.minos.kv.store.Event;
import dev.minos.kv.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Stops a node that has founded a cluster by mistake. Thread-safe.
 *
 * <p>A node without {@code --peers} or {@code --join} cannot tell a lost disk from a first start, so it founds a
 * cluster. It stops if another cluster then calls it as a member, unless it has other members or comes from a backup. A
 * call that names its former disk proves the loss. Any other call may be a stray one, which does not stop a node that
 * has taken writes and is not new.
 */
final class NewFounder implements Consumer<ClusterCheck.ForeignCall> {
    /**
     * How long a node counts as new. A running cluster calls a missing member within seconds, but clients may have
     * written to that node by then.
     */
    private static final Duration NEW = Duration.ofMinutes(1);

    private final List<KvGroup> groups;
    private final ClusterRecord record;
    private final Ending ending;
    private final long newUntilNanos;

    /** @param isFirstStart whether this process has created the groups */
    NewFounder(List<KvGroup> groups, ClusterRecord record, boolean isFirstStart, Ending ending) {
        this.record = record;
        this.groups = groups;
        this.ending = ending;
        this.newUntilNanos = System.nanoTime() + (isFirstStart ? NEW.toNanos() : 0);
    }

    @Override
    public void accept(ClusterCheck.ForeignCall call) {
        String id = groups.get(0).division().getId().toString();
        boolean isAlone = groups.stream()
                .allMatch(group -> group.members().size() == 1
                        && group.members().get(0).id().equals(id));
        if (!isAlone || !call.recipient().equals(id)) {
            return;
        }
        // A caller that names no disk may never have had a member here.
        String disk = call.disk();
        boolean isMeant = disk != null && (record.isFormerDisk(disk) || System.nanoTime() - newUntilNanos < 0);
        if (isMeant || groups.stream().allMatch(group -> Boolean.TRUE.equals(group.read(NewFounder::isUnused)))) {
            ending.wrong(id + " has founded a cluster on an empty disk, but " + call.sender() + " of the cluster "
                    + call.cluster() + " calls it as a member: is the volume mounted? If the disk is lost, remove " + id
                    + " from that cluster, and let it --join with an empty directory");
        }
    }

    private static boolean isUnused(Store store) {
        List<Event> changes = store.eventsAfter(Event.Cursor.endOf(0), 1);
        return changes != null && changes.isEmpty();
    }
}
