package dev.minos.kv.raft.group;

import dev.minos.kv.memory.Budget;
import dev.minos.kv.memory.Share;
import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.WriteFailedException;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Result;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;

/**
 * Admits only as many log entries as the group can finish in time. The others wait for their turn, and fail definitely if it
 * does not come. The bound also keeps the log short for renewals, which take no turn. Any thread.
 */
public final class SmallWrites {
    /** In writes. A young node on two shared cores needs about half a second for them. */
    private static final int BUDGET = 1024;

    /** What an entry costs besides its writes. */
    private static final int ENTRY = 16;

    private final Budget budget;
    private final Duration patience;
    private final Executor executor;

    /**
     * @param patience how long an entry may wait
     * @param executor proposes the entries that have waited
     */
    public SmallWrites(Duration patience, Executor executor) {
        this.budget = new Budget(BUDGET, patience);
        this.patience = patience;
        this.executor = executor;
    }

    /** Calls {@code propose} when it is the entry's turn, or fails definitely without calling it. */
    public CompletableFuture<Result> submit(Command entry, Supplier<CompletableFuture<Result>> propose) {
        CompletableFuture<Share> turn = budget.take(ENTRY + writes(entry), patience);
        return turn.exceptionally(late -> {
                    Exception cause = new ResourceUnavailableException("too many writes are waiting; try again");
                    throw new WriteFailedException(Failure.ofWrite(cause, false), cause);
                })
                .thenComposeAsync(
                        share -> propose.get().whenComplete((result, failure) -> share.close()),
                        turn.isDone() ? Runnable::run : executor);
    }

    private static int writes(Command entry) {
        if (entry instanceof Command.Together together) {
            return together.writes().size();
        }
        return entry instanceof Command.Shared shared
                ? shared.commands().size()
                : entry.keys().size();
    }
}
