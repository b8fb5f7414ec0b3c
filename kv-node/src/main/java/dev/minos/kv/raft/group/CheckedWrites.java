package dev.minos.kv.raft.group;

import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.WriteFailedException;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Result;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Proposes a command only if a check of the leader's state still holds at the command's place in the log. The replicas
 * know nothing of the check, so it needs no log format. Any thread.
 *
 * <p>Every entry before the command is either applied before the check, because it precedes a barrier, or reported to
 * {@link #appending} after the barrier was proposed, or appended by another leader. The command is given up in the last
 * case, and in the second if the entry conflicts with the check.
 */
public final class CheckedWrites {
    private final BiFunction<Command, BooleanSupplier, CompletableFuture<Result>> proposer;
    private final LongSupplier term;
    private final Set<Pending> pending = ConcurrentHashMap.newKeySet();

    private static final class Pending {
        final Predicate<Command> conflicts;
        final long term;
        volatile boolean outdated;

        Pending(Predicate<Command> conflicts, long term) {
            this.conflicts = conflicts;
            this.term = term;
        }
    }

    /** @param proposer appends a command if the condition holds at that moment, as a {@link Proposal}'s admission */
    public CheckedWrites(BiFunction<Command, BooleanSupplier, CompletableFuture<Result>> proposer, LongSupplier term) {
        this.proposer = proposer;
        this.term = term;
    }

    /** Called just before each command is appended. */
    public void appending(Command command) {
        for (Pending write : pending) {
            if (write.conflicts.test(command)) {
                write.outdated = true;
            }
        }
    }

    /** As {@code KvGroup.writeChecked}. */
    public CompletableFuture<Result> write(
            Command command, Runnable check, Predicate<Command> conflicts, Executor executor) {
        Pending write = new Pending(conflicts, term.getAsLong());
        pending.add(write);
        return proposer.apply(new Command.Barrier(), () -> true)
                .exceptionally(failure -> {
                    throw new WriteFailedException(Failure.ofRead(failure), failure);
                })
                .thenComposeAsync(
                        applied -> {
                            check.run();
                            return proposer.apply(command, () -> !write.outdated && write.term == term.getAsLong());
                        },
                        executor)
                .whenComplete((result, failure) -> pending.remove(write));
    }
}
