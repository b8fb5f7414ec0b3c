package dev.minos.kv.raft;

import dev.minos.kv.raft.group.KvStateMachine;
import dev.minos.kv.raft.storage.Checkpoints;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;

/** Manual snapshots of one group on this node. Any thread that may block. */
public final class Snapshots {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClientId client = ClientId.randomId();
    private final KvStateMachine machine;
    private final long mostEntries;
    private final LongSupplier callIds;

    /** @param mostEntries the number of entries between two automatic snapshots */
    Snapshots(
            RaftServer server,
            RaftServer.Division division,
            KvStateMachine machine,
            long mostEntries,
            LongSupplier callIds) {
        this.machine = machine;
        this.server = server;
        this.division = division;
        this.mostEntries = mostEntries;
        this.callIds = callIds;
    }

    /** Takes a snapshot now, unless nothing has changed since the last one, and returns its last log index. */
    public CompletableFuture<Long> take() {
        CompletableFuture<RaftClientReply> reply;
        try {
            reply = server.snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                    client,
                    division.getId(),
                    division.getMemberId().getGroupId(),
                    callIds.getAsLong(),
                    TIMEOUT.toMillis(),
                    1));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
        return reply.copy().orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).thenCompose(answer -> {
            Exception failure =
                    answer.isSuccess() && answer.getLogIndex() < 0 ? machine.snapshotFailure() : answer.getException();
            return failure == null
                    ? CompletableFuture.completedFuture(answer.getLogIndex())
                    : CompletableFuture.failedFuture(failure);
        });
    }

    /**
     * Purges whole log segments up to an index, as far as the node's settings allow, and returns the first index kept.
     */
    public CompletableFuture<Long> purge(long index) {
        return Checkpoints.purge(division.getRaftLog(), index, mostEntries)
                .thenApply(ignored -> division.getRaftLog().getStartIndex());
    }
}
