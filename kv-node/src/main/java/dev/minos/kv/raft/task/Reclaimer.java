package dev.minos.kv.raft.task;

import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.GroupClosedException;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.storage.Checkpoints;
import dev.minos.kv.raft.storage.SnapshotDirectory;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Store;
import dev.minos.kv.store.Usage;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the disk of a quiet group back. Deleted values stay in the tables, the two snapshots and the log until later writes
 * push them out, and a quiet group has none. So once its garbage exceeds a quarter of its state, each member compacts its
 * store, replaces both snapshots by a new one, and purges its log. The next time needs as much new garbage, which bounds
 * the work for each byte that was written or deleted.
 *
 * <p>The groups take turns, so that only one needs room for a compaction's output.
 */
public final class Reclaimer extends Chore {
    private static final Logger log = LoggerFactory.getLogger(Reclaimer.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    /** A group that changes less in one period is quiet. */
    private static final long QUIET_BYTES = 256 << 10;

    private static final long LEAST_GARBAGE_BYTES = 4 << 20;
    /** For the open log segment, and the small files. */
    private static final long SLACK_BYTES = 16 << 20;

    private final List<Replica> replicas;

    public Reclaimer(List<KvGroup> groups) {
        super("minos-reclaimer", PERIOD);
        this.replicas = groups.stream().map(Replica::new).toList();
    }

    @Override
    protected void look() {
        for (Replica replica : replicas) {
            try {
                replica.look();
            } catch (IOException | ExecutionException e) {
                replica.group.stopIfDamaged(e);
                log.atWarn().addKeyValue("reason", e.getMessage()).log("could not give disk space back");
            } catch (InterruptedException | GroupClosedException stopping) {
                return;
            }
        }
    }

    private static final class Replica {
        private final KvGroup group;
        private final SnapshotDirectory snapshots;
        private final RaftStorageDirectory home;
        /** Only compared: a store that is opened or installed counts from zero. */
        private @Nullable Store counting;

        private Usage earlier = new Usage(0, 0);
        private long earlierIndex;
        /** The part of the store's count of garbage that is gone. It is negative for garbage that the count lacks. */
        private long reclaimedBytes;

        private boolean isCompacted;

        Replica(KvGroup group) {
            this.group = group;
            this.snapshots =
                    (SnapshotDirectory) group.division().getStateMachine().getStateMachineStorage();
            this.home = group.division().getRaftStorage().getStorageDir();
        }

        void look() throws IOException, ExecutionException, InterruptedException {
            Store store = Objects.requireNonNull(group.read(live -> live));
            Usage usage = store.usage();
            if (!store.equals(counting)) {
                counting = store;
                // Only the files tell what an earlier run or a leader has left. Indexes and the log can double a state.
                long left = fileBytes(home.getRoot(), new HashSet<>()) - 2 * usage.stateBytes() - SLACK_BYTES;
                reclaimedBytes = Math.min(0, usage.garbageBytes() - left);
            }
            boolean isQuiet = usage.changedBytesSince(earlier) < QUIET_BYTES && !feedsLaggingFollower();
            earlier = usage;
            earlierIndex = group.appliedIndex();
            long worthwhile = Math.max(LEAST_GARBAGE_BYTES, usage.stateBytes() / 4);
            if (isQuiet && usage.garbageBytes() - reclaimedBytes > worthwhile) {
                compact(usage);
            }
            if (isQuiet && isCompacted) {
                dropOldCopies(usage);
            }
        }

        /** It would need a snapshot if the log were purged now. */
        private boolean feedsLaggingFollower() {
            return group.status().followers().stream()
                    .anyMatch(follower ->
                            follower.silentMillis() < 2 * PERIOD.toMillis() && follower.match() < earlierIndex);
        }

        private void compact(Usage usage) throws ExecutionException, InterruptedException {
            // Closing the store cancels the compaction, which ends this wait.
            if (!Objects.requireNonNull(group.read(Store::compact)).get()) {
                return;
            }
            reclaimedBytes = usage.garbageBytes();
            snapshots.keepOnlyTheNext();
            isCompacted = true;
            if (group.leads()) {
                // A member that has a snapshot of the last entry can take no other before the log goes on.
                group.write(new Command.Barrier()).get();
            }
        }

        private void dropOldCopies(Usage usage) throws IOException, ExecutionException, InterruptedException {
            if (snapshots.awaitsTheNext()) {
                group.snapshots().take().get();
            }
            if (!snapshots.awaitsTheNext()) {
                isCompacted = false;
                // A member that is down and lacks only this much needs no snapshot.
                long keptBytes = usage.stateBytes() / 4;
                Checkpoints.purgeAllBut(keptBytes, group.division(), snapshots.position());
            }
        }

        /** Tables with the same name are hard links to one file. */
        private static long fileBytes(File file, Set<String> counted) {
            File[] children = file.listFiles();
            if (children == null) {
                return counted.add(file.getName()) ? file.length() : 0;
            }
            return Stream.of(children)
                    .mapToLong(child -> fileBytes(child, counted))
                    .sum();
        }
    }
}
