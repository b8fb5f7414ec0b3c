package dev.minos.kv.raft.group;

import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.WriteFailedException;
import dev.minos.kv.raft.group.SharedEntry.Member;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets writes that come at the same time share a log entry, since an entry costs the same whatever it holds. A write that
 * meets no entry under way is proposed at once. Others wait together until that one is answered, until a write comes that
 * does not fit, or until they have waited long enough; so never more than one entry waits. Any thread.
 *
 * <p>Busy clients write again as soon as they have their response. Proposing the next entry at once would split them into two
 * groups that take turns, so it waits for them, but no longer than the last entry took.
 */
public final class WriteBatcher {
    /** Fewer writers would lose more by waiting for each other than they save. */
    private static final int LEAST_GATHERED = 4;

    private final Function<Command, CompletableFuture<Result>> proposer;
    private final Duration longestWait;
    private final Duration timeout;
    private final Executor executor;
    private final LongSupplier nanoTime;
    private SharedEntry waiting = new SharedEntry();
    private int underWay;

    /** How many writes the next entry waits for although none is under way. */
    private int expected;

    /**
     * @param longestWait for an entry under way, which may take long where nodes are far apart
     * @param timeout of a write
     * @param executor proposes those who waited, since the thread that brings an answer must not be held up
     */
    public WriteBatcher(
            Function<Command, CompletableFuture<Result>> proposer,
            Duration longestWait,
            Duration timeout,
            Executor executor,
            LongSupplier nanoTime) {
        this.proposer = proposer;
        this.longestWait = longestWait;
        this.timeout = timeout;
        this.executor = executor;
        this.nanoTime = nanoTime;
    }

    /**
     * Fails as the entry does that the write is part of, or because its time is over.
     *
     * @param format the newest log format that may be proposed
     */
    public CompletableFuture<Result> add(Command write, int format) {
        Member member = Member.of(write, write.sharing(format));
        List<SharedEntry> due = new ArrayList<>();
        synchronized (this) {
            if (!waiting.takes(member)) {
                due.add(leave());
            }
            waiting.add(member);
            if ((underWay == 0 && waiting.members().size() >= expected) || waiting.isFull()) {
                due.add(leave());
            } else if (waiting.members().size() == 1 && expected == 0) {
                limitWaitOf(waiting, longestWait.toNanos());
            }
        }
        due.forEach(this::propose);
        return member.answer()
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(WriteBatcher::fail);
    }

    private void limitWaitOf(SharedEntry entry, long nanos) {
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, executor).execute(() -> {
            synchronized (this) {
                if (entry != waiting) {
                    return;
                }
                if (entry.members().isEmpty()) {
                    expected = 0;
                    return;
                }
                leave();
            }
            propose(entry);
        });
    }

    private SharedEntry leave() {
        SharedEntry due = waiting;
        waiting = new SharedEntry();
        expected = 0;
        underWay++;
        return due;
    }

    private void propose(SharedEntry due) {
        long began = nanoTime.getAsLong();
        List<SharedEntry> entries = due.split();
        AtomicInteger unanswered = new AtomicInteger(entries.size());
        for (SharedEntry entry : entries) {
            proposer.apply(entry.command()).whenComplete((result, failure) -> {
                if (unanswered.decrementAndGet() == 0) {
                    proposeNext(due.members().size(), nanoTime.getAsLong() - began);
                }
                if (failure != null) {
                    entry.members().forEach(member -> member.answer().completeExceptionally(failure));
                } else if (entry.isRejectedTogether(result)) {
                    executor.execute(() -> entry.members().forEach(this::proposeAlone));
                } else {
                    entry.answer(result);
                }
            });
        }
    }

    private void proposeNext(int answered, long tookNanos) {
        SharedEntry next = next(answered, tookNanos);
        if (next != null) {
            executor.execute(() -> propose(next));
        }
    }

    private void proposeAlone(Member member) {
        synchronized (this) {
            underWay++;
        }
        propose(SharedEntry.of(member));
    }

    /** After an answer: the writes that waited for it, unless they now wait for more. */
    private synchronized @Nullable SharedEntry next(int answered, long tookNanos) {
        underWay--;
        int writers = answered + waiting.members().size();
        if (underWay == 0 && writers >= LEAST_GATHERED && tookNanos > 0) {
            expected = writers;
            limitWaitOf(waiting, Math.min(tookNanos, longestWait.toNanos() / 2));
            return null;
        }
        return underWay == 0 && !waiting.members().isEmpty() ? leave() : null;
    }

    private static Result fail(Throwable failure) {
        Throwable cause = Failure.unwrap(failure);
        throw cause instanceof WriteFailedException known
                ? known
                : new WriteFailedException(Failure.ofWrite(cause, true), cause);
    }
}
