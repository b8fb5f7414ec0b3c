package dev.minos.kv.raft.storage;

import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.leader.FollowerInfo;

/**
 * The snapshots of one group that are on their way to followers. A follower that gets one needs the log from there on;
 * were newer snapshots taken meanwhile, that log would be dropped and the files being sent be deleted, and under load a
 * large snapshot would never arrive. So none is taken until the follower is near the end of the log, or has given up. A
 * follower that is down is sent one again and again, too: whoever has not answered since is not waited for, or the log
 * would grow as long as he is away. Senders' threads note chunks, the thread that applies asks.
 */
public final class Transfers {
    /** A follower that took no chunk for so long is not being sent any. */
    private static final long SENDING_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** So long after its last chunk a follower may take to come near. */
    private static final long CATCHING_UP_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Map<FollowerInfo, Sending> last = new ConcurrentHashMap<>();

    /** A snapshot of which chunks have been taken to be sent. */
    private record Sending(long begunNanos, long chunkNanos) {}

    /** The chunks of a snapshot, noted as they are taken to be sent. */
    public Iterable<InstallSnapshotRequestProto> noting(FollowerInfo to, Iterable<InstallSnapshotRequestProto> chunks) {
        return () -> {
            Iterator<InstallSnapshotRequestProto> all = chunks.iterator();
            long begun = System.nanoTime();
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return all.hasNext();
                }

                @Override
                public InstallSnapshotRequestProto next() {
                    last.put(to, new Sending(begun, System.nanoTime()));
                    return all.next();
                }
            };
        };
    }

    /**
     * Whether the snapshots and the log must be left as they are.
     *
     * @param near a follower that lacks no entry before this one is near enough
     */
    boolean areUnderWay(long near) {
        if (last.isEmpty()) {
            return false;
        }
        long now = System.nanoTime();
        last.entrySet()
                .removeIf(entry -> isOver(entry.getKey(), now - entry.getValue().chunkNanos(), near));
        return last.entrySet().stream()
                .anyMatch(entry ->
                        hasAnsweredSince(entry.getKey(), entry.getValue().begunNanos()));
    }

    private static boolean hasAnsweredSince(FollowerInfo follower, long nanos) {
        long silent = silentNanos(follower);
        return silent < System.nanoTime() - nanos;
    }

    private static boolean isOver(FollowerInfo follower, long sinceNanos, long near) {
        if (sinceNanos < SENDING_NANOS) {
            return false;
        }
        boolean silent = silentNanos(follower) > SENDING_NANOS;
        return silent || sinceNanos > CATCHING_UP_NANOS || follower.getMatchIndex() >= near;
    }

    private static long silentNanos(FollowerInfo follower) {
        return follower.getLastRpcResponseTime().elapsedTime().toLong(TimeUnit.NANOSECONDS);
    }
}
