package dev.minos.kv.http.handler;

import dev.minos.kv.http.access.Reads;
import dev.minos.kv.http.request.Level;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.RaftNode;
import io.undertow.server.HttpServerExchange;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Tells whether this node has caught up and can serve. A follower proves both with a consistent read, which needs the
 * leader's address, the node token and every committed entry. Concurrent requests share one check. Any thread.
 */
final class HealthHandler {
    /** A healthy node has this long to recover before it responds, so that an election or a late heartbeat does not show. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private record Problem(String code, String message) {}

    private final RaftNode raft;
    private final Reads reads;
    private final Executor later;
    private CompletableFuture<Optional<Problem>> last = notReady("this node is starting");

    HealthHandler(RaftNode raft, Reads reads, Executor executor) {
        this.raft = raft;
        this.reads = reads;
        this.later = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, executor);
    }

    void get(HttpServerExchange exchange) {
        shared().thenAccept(found -> found.ifPresentOrElse(
                problem -> Replies.sendError(exchange, 503, problem.code(), problem.message(), true),
                () -> Replies.sendJson(exchange, 200, Map.of("healthy", true))));
    }

    private synchronized CompletableFuture<Optional<Problem>> shared() {
        if (last.isDone()) {
            last = checkUntil(System.nanoTime() + (last.join().isEmpty() ? GRACE.toNanos() : 0))
                    .exceptionallyCompose(closed -> notReady("this node is stopping"));
        }
        return last;
    }

    private CompletableFuture<Optional<Problem>> checkUntil(long deadlineNanos) {
        if (raft.groups().stream().anyMatch(KvGroup::isStalled)) {
            return notReady("this node does not keep up with the log; check its disk and its network");
        }
        if (raft.groups().stream().anyMatch(HealthHandler::hasLeaderButNoCommits)) {
            return notReady("writes do not commit in time; check the disks");
        }
        CompletableFuture<Optional<Problem>> check = check();
        return check.thenCompose(problem -> problem.isEmpty() || System.nanoTime() - deadlineNanos >= 0
                ? check
                : check.thenComposeAsync(again -> checkUntil(deadlineNanos), later));
    }

    private CompletableFuture<Optional<Problem>> check() {
        if (raft.addresses().isMoving()) {
            return notReady("the cluster has not recorded this node's new address yet");
        }
        if (!raft.groups().stream().allMatch(group -> group.status().ready())) {
            return CompletableFuture.completedFuture(
                    Optional.of(new Problem("no_leader", "this node knows no ready leader")));
        }
        return CompletableFuture.allOf(raft.groups().stream()
                        .map(group -> reads.ready(Level.DEFAULT, group))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> Optional.<Problem>empty())
                .exceptionallyCompose(failure -> notReady("this node has not caught up, or the leader does not confirm"
                        + " its reads; a consistent read here shows the reason"));
    }

    private static boolean hasLeaderButNoCommits(KvGroup group) {
        return !group.delays().commits()
                && (group.division().getInfo().isLeader() ? group.leads() : group.leader() != null);
    }

    private static CompletableFuture<Optional<Problem>> notReady(String message) {
        return CompletableFuture.completedFuture(Optional.of(new Problem("not_ready", message)));
    }
}
