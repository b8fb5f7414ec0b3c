package dev.minos.kv.raft.group;

import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.WriteFailedException;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.Store;
import dev.minos.kv.support.Daemons;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps expensive commands from filling the log. Entries are applied in order, so a small write waits for all that are
 * ahead of it. Expensive commands therefore queue here, and only a budget's worth of them is in flight; small ones pass.
 * Any thread.
 */
public final class HeavyWrites {
    /** In the units of {@code Store.cost}: about a thousand keys, or a MiB. A more expensive command goes alone. */
    private static final int BUDGET = 1024;

    private static final int SMALL = 16;

    private final Replica machine;
    private final Duration longestWait;
    private final Semaphore budget = new Semaphore(BUDGET);
    private final ExecutorService queue;
    /** Prefix deletes scan their keys here, one at a time, without holding up the queue. */
    private final ExecutorService scans;

    /** What this needs of the state machine. */
    public interface Replica {
        <T> @Nullable T read(Function<Store, @Nullable T> reader);

        long appliedIndex();

        /** After an entry that took long to apply: how much longer the next expensive one leaves the log to others. */
        long restNanos();
    }

    public HeavyWrites(int group, Replica machine, Duration longestWait) {
        this.machine = machine;
        this.longestWait = longestWait;
        this.queue = thread("minos-heavy-writes-" + group);
        this.scans = thread("minos-prefix-scans-" + group);
    }

    public static ExecutorService thread(String name) {
        return Executors.newSingleThreadExecutor(Daemons.named(name));
    }

    /** Calls {@code propose} when it is the command's turn, or fails definitely without calling it. */
    public CompletableFuture<Result> submit(Command command, Supplier<CompletableFuture<Result>> propose) {
        long deadline = System.nanoTime() + longestWait.toNanos();
        if (command instanceof Command.Expire) {
            // One is in flight at a time, and it must not fall behind the writes that feed it.
            return on(
                    CompletableFuture.delayedExecutor(machine.restNanos(), TimeUnit.NANOSECONDS, Daemons.BLOCKING),
                    propose);
        }
        int cost;
        try {
            cost = Objects.requireNonNull(machine.read(store -> store.cost(command, BUDGET)));
        } catch (RuntimeException e) {
            return notProposed(e);
        }
        if (cost <= SMALL) {
            return propose.get();
        }
        return command instanceof Command.DeletePrefix delete && cost == BUDGET
                ? on(scans, () -> deletePrefix(delete, deadline, propose))
                : on(queue, () -> inTurn(cost, deadline, propose));
    }

    private CompletableFuture<Result> deletePrefix(
            Command.DeletePrefix delete, long deadline, Supplier<CompletableFuture<Result>> propose) {
        if (System.nanoTime() - deadline > 0) {
            return overloaded();
        }
        try {
            if (!Objects.requireNonNull(machine.read(store -> store.prepare(delete)))) {
                return CompletableFuture.completedFuture(new Result.Rejected(
                        machine.appliedIndex(), Result.Rejected.Reason.TRANSACTION_TOO_LARGE, false));
            }
        } catch (RuntimeException e) {
            return notProposed(e);
        }
        long renewed = System.nanoTime() + longestWait.toNanos();
        CompletableFuture<Result> result = on(queue, () -> inTurn(BUDGET, renewed, propose));
        // The store keeps one preparation. This waits at most for the queue and the write timeout.
        result.handle((done, failure) -> machine.read(store -> {
                    store.dropPreparation();
                    return null;
                }))
                .exceptionally(closed -> null)
                .join();
        return result;
    }

    private CompletableFuture<Result> inTurn(int cost, long deadline, Supplier<CompletableFuture<Result>> propose) {
        try {
            long left = deadline - System.nanoTime();
            if (left < 0 || !budget.tryAcquire(cost, left, TimeUnit.NANOSECONDS)) {
                return overloaded();
            }
            TimeUnit.NANOSECONDS.sleep(machine.restNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return notProposed(new RejectedExecutionException("this node is stopping"));
        }
        return on(Runnable::run, propose).whenComplete((result, failure) -> budget.release(cost));
    }

    /** Starts a task on an executor; fails definitely if that is shut down. */
    private static CompletableFuture<Result> on(Executor executor, Supplier<CompletableFuture<Result>> task) {
        try {
            return CompletableFuture.supplyAsync(task, executor).thenCompose(result -> result);
        } catch (RejectedExecutionException e) {
            return notProposed(e);
        }
    }

    private static CompletableFuture<Result> overloaded() {
        return notProposed(new ResourceUnavailableException("too many large writes are waiting; try again"));
    }

    private static CompletableFuture<Result> notProposed(Exception cause) {
        return CompletableFuture.failedFuture(new WriteFailedException(Failure.ofWrite(cause, false), cause));
    }

    /** What is still queued then fails, since the server is closed. */
    public void close() {
        scans.shutdown();
        queue.shutdown();
    }
}
