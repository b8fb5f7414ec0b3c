package dev.minos.kv.http.access;

import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.Level;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.http.response.ReadThreads;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.memory.Heap;
import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.raft.SharedRounds;
import dev.minos.kv.raft.UnconfirmedReadException;
import io.undertow.server.HttpServerExchange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Lets a read be answered when this node may answer it at the level that was asked for. Any thread. */
public final class Reads {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** More entries than a node applies in that time. */
    private static final long FAR_BEHIND = 100_000;

    /** More confirmed reads than this are queued only when the node cannot keep up. */
    private static final int BACKLOG = 100;

    private final ThreadPoolExecutor answers = ReadThreads.pool("minos-reads", 4);
    private final Semaphore loading = new Semaphore(1);
    private final RaftNode raft;
    private final Replies replies;
    private final Executor executor;
    private final LeaderClient leaders;
    private final Map<KvGroup, SharedRounds> askingTheLeaders = new ConcurrentHashMap<>();

    public Reads(RaftNode raft, Replies replies, LeaderClient leaders, Executor executor) {
        this.raft = raft;
        this.leaders = leaders;
        this.replies = replies;
        this.executor = executor;
    }

    /** @param answer reads this node's state of the group and sends it */
    public void at(Level level, KvGroup group, HttpServerExchange exchange, Runnable answer) {
        if (level == Level.STALE) {
            answer.run();
        } else if (level == Level.CONSISTENT || group.leads()) {
            answerWhen(ready(level, group), level, group, exchange, answer);
        } else {
            replies.notLeader(exchange, group);
        }
    }

    /**
     * Serves a consistent read whose data is loaded during the confirmation, so that it needs no reading thread afterwards.
     * One read at a time tries this, which limits both the wasted work and the workers that a hung disk can hold.
     *
     * @param load returns an attempt to respond, which must not block; if that returns false, {@code answer} runs
     */
    public void consistent(
            KvGroup group, HttpServerExchange exchange, Supplier<BooleanSupplier> load, Runnable answer) {
        CompletableFuture<Void> confirmed = confirmed(group);
        if (!loading.tryAcquire()) {
            when(confirmed, group, exchange, answer, answers);
            return;
        }
        try {
            BooleanSupplier send = load.get();
            Runnable attempt = () -> {
                if (!send.getAsBoolean()) {
                    when(confirmed, group, exchange, answer, answers);
                }
            };
            when(confirmed, group, exchange, attempt, exchange.getIoThread());
        } finally {
            confirmed.whenComplete((done, failure) -> loading.release());
        }
    }

    /** Serves a read of all groups. Where there are several, no node need lead them all. */
    public void atAll(Level level, HttpServerExchange exchange, Runnable answer) {
        List<KvGroup> groups = raft.groups();
        if (groups.size() == 1) {
            at(level, groups.get(0), exchange, answer);
        } else {
            atAnyNode(level, groups, exchange, answer);
        }
    }

    /** Serves a read here, whichever node leads. A follower has a default read confirmed. */
    public void atAnyNode(Level level, List<KvGroup> groups, HttpServerExchange exchange, Runnable answer) {
        CompletableFuture<Void> ready = CompletableFuture.allOf(groups.stream()
                .filter(group -> level != Level.STALE)
                .map(group -> ready(level, group))
                .toArray(CompletableFuture<?>[]::new));
        answerWhen(ready, level, groups.get(0), exchange, answer);
    }

    /**
     * Completes when a default or consistent read may be answered here. Followers can show any committed entry, so a leader
     * within its lease first applies all that it has committed, or clients would see an older value after a newer one.
     */
    public CompletableFuture<Void> ready(Level level, KvGroup group) {
        return level == Level.DEFAULT && group.servesDefaultReads() ? caughtUp(group) : confirmed(group);
    }

    private void answerWhen(
            CompletableFuture<Void> ready, Level level, KvGroup group, HttpServerExchange exchange, Runnable answer) {
        if (level != Level.CONSISTENT && ready.isDone() && !ready.isCompletedExceptionally()) {
            answer.run();
        } else {
            when(ready, group, exchange, answer, answers);
        }
    }

    private void when(
            CompletableFuture<Void> confirmed,
            KvGroup group,
            HttpServerExchange exchange,
            Runnable answer,
            Executor thread) {
        confirmed.thenRunAsync(answer, thread).exceptionally(failure -> {
            failed(exchange, group, Replies.cause(failure));
            return null;
        });
    }

    /** A timeout on an overloaded node says nothing about the majority. */
    private void failed(HttpServerExchange exchange, KvGroup group, Throwable cause) {
        boolean overloaded = Heap.RESPONSES.isExhausted() || answers.getQueue().size() > BACKLOG;
        if (overloaded && Failure.ofRead(cause).reason() == Failure.Reason.TIMEOUT) {
            replies.mark(exchange, group, group.appliedIndex());
            Replies.bad(
                    exchange,
                    new BadRequestException(
                            503, "this node is overloaded and could not confirm the read in time; try again"));
        } else {
            replies.readFailed(exchange, group, cause);
        }
    }

    /** The leader confirms by its majority; a follower lets the leader do so, and then waits for its own apply. */
    public CompletableFuture<Void> confirmed(KvGroup group) {
        CompletableFuture<Long> index = group.leads()
                ? group.readIndex()
                : askingTheLeaders.computeIfAbsent(group, this::rounds).join();
        return appliedInTime(group, index);
    }

    private static CompletableFuture<Void> caughtUp(KvGroup group) {
        long committed = group.division().getRaftLog().getLastCommittedIndex();
        return committed <= group.appliedIndex()
                ? CompletableFuture.completedFuture(null)
                : appliedInTime(group, CompletableFuture.completedFuture(committed));
    }

    private static CompletableFuture<Void> appliedInTime(KvGroup group, CompletableFuture<Long> index) {
        return index.thenCompose(confirmed -> applied(group, confirmed))
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure instanceof TimeoutException && index.isDone() && !index.isCompletedExceptionally()
                                ? new UnconfirmedReadException("the read was confirmed at log index " + index.join()
                                        + ", but this node has applied only " + group.appliedIndex())
                                : failure));
    }

    private static CompletableFuture<Void> applied(KvGroup group, long confirmed) {
        long missing = confirmed - group.appliedIndex();
        return missing > FAR_BEHIND || (missing > 0 && group.isStalled())
                ? CompletableFuture.failedFuture(new UnconfirmedReadException(
                        "this node must apply " + missing + " more log entries before it can respond"))
                : group.awaitApplied(confirmed);
    }

    private SharedRounds rounds(KvGroup group) {
        return new SharedRounds(() -> leaders.readIndex(group), TIMEOUT, executor);
    }

    /** For followers: an index that was confirmed after this request arrived. */
    public void readIndex(HttpServerExchange exchange, Target target) {
        KvGroup group = target.group(raft.groups(), raft.groups().get(0));
        String follower = exchange.getRequestHeaders().getFirst(LeaderClient.FOLLOWER);
        // The response is small, so it is sent by the thread that completes the round.
        (follower == null ? group.readIndex() : group.readIndexFor(follower))
                .thenAccept(index -> Replies.sendJson(exchange, 200, Map.of("index", index)))
                .exceptionally(failure -> {
                    failed(exchange, group, Replies.cause(failure));
                    return null;
                });
    }
}
