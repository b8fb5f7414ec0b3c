package dev.minos.kv.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;

/** The state machine of {@link PlainRatis}: it counts the writes that were applied, and answers everything with that number. */
public final class PlainCounter extends BaseStateMachine {
    private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();
    private final AtomicLong writes = new AtomicLong();
    private volatile CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);

    public void stallSyncsUntil(CompletableFuture<Void> end) {
        disk = end;
    }

    /** Ratis waits for this before it syncs the log. */
    @Override
    public DataApi data() {
        return new DataApi() {
            @Override
            public CompletableFuture<Void> flush(long index) {
                return disk;
            }
        };
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        snapshots.init(storage);
        SingleFileSnapshotInfo latest = snapshots.getLatestSnapshot();
        if (latest != null) {
            writes.set(Long.parseLong(Files.readString(latest.getFile().getPath())));
            setLastAppliedTermIndex(latest.getTermIndex());
        }
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext write) {
        writes.incrementAndGet();
        updateLastAppliedTermIndex(TermIndex.valueOf(write.getLogEntry()));
        return query(Message.EMPTY);
    }

    @Override
    public CompletableFuture<Message> query(Message read) {
        return CompletableFuture.completedFuture(Message.valueOf(writes.toString()));
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex applied = getLastAppliedTermIndex();
        Path file =
                snapshots.getSnapshotFile(applied.getTerm(), applied.getIndex()).toPath();
        Files.writeString(file, writes.toString());
        return applied.getIndex();
    }
}
