package dev.minos.kv.raft.group;

import dev.minos.kv.raft.ConsistentReads;
import dev.minos.kv.raft.NotLeadingException;
import dev.minos.kv.raft.SharedRounds;
import dev.minos.kv.raft.read.ReadIndex;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;

/** Confirms the reads of one group at its leader, by the method that {@code --consistent-reads} names. Any thread. */
public final class Confirmations {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    /** A round that has taken this long asks the remaining followers, too. */
    private static final Duration SLOW_ROUND = Duration.ofMillis(20);

    private final RaftServer.Division division;
    private final ReadIndex index;
    private final Debounce slowRound;
    private final SharedRounds rounds;

    /**
     * @param barrier logs an empty entry, and returns its index
     * @param read builds the request for a read of Ratis' own
     * @param executor continues reads that have been confirmed
     */
    public Confirmations(
            ConsistentReads method,
            RaftServer.Division division,
            ReadIndex index,
            Supplier<CompletableFuture<Long>> barrier,
            Supplier<RaftClientRequest> read,
            Executor executor) {
        this.division = division;
        this.index = index;
        this.slowRound = new Debounce(SLOW_ROUND, index::askAll);
        this.rounds = new SharedRounds(
                switch (method) {
                    case READ_INDEX -> this::byHeartbeats;
                    case LOG -> barrier;
                    case RATIS -> () -> byRatis(read.get());
                },
                TIMEOUT,
                executor);
    }

    /** The index that a read which has arrived before this call must see applied. */
    public CompletableFuture<Long> confirm() {
        return rounds.join();
    }

    /** Returns the read index for a read on a follower, and notifies that follower that the index is committed. */
    public CompletableFuture<Long> confirmFor(String follower) {
        return confirm().thenApply(confirmed -> {
            index.announceCommit(follower, confirmed);
            return confirmed;
        });
    }

    private CompletableFuture<Long> byHeartbeats() {
        slowRound.signal();
        return index.start(division);
    }

    private CompletableFuture<Long> byRatis(RaftClientRequest read) {
        try {
            return division.getRaftServer().submitClientRequestAsync(read).thenApply(reply -> {
                if (!reply.isSuccess()) {
                    throw new NotLeadingException("Ratis refused the read: " + reply.getException());
                }
                return ((KvStateMachine) division.getStateMachine()).appliedIndex();
            });
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
