package dev.minos.kv.http.handler;

import dev.minos.kv.cluster.ChangeRejectedException;
import dev.minos.kv.cluster.HandedOverException;
import dev.minos.kv.cluster.InvalidChangeException;
import dev.minos.kv.cluster.Removal;
import dev.minos.kv.http.IdentityHandler;
import dev.minos.kv.http.PeerHttp;
import dev.minos.kv.http.StatusProbe;
import dev.minos.kv.http.access.LeaderClient;
import dev.minos.kv.http.request.MembershipRequests;
import dev.minos.kv.http.request.ServerJson;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.Membership;
import dev.minos.kv.raft.NotLeadingException;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.support.Daemons;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;

/**
 * Handles {@code /join}, {@code /remove} and {@code /transfer}, on worker threads. A member belongs to every group, and
 * each group is changed separately by its leader. The node that receives the request applies it to all groups, and
 * repeating the request completes a partial change.
 */
record MembershipHandler(
        RaftNode raft, Replies replies, LeaderClient leaders, PeerHttp peers, IdentityHandler identity) {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final long PAUSE_MILLIS = 200;

    /**
     * A requested change. It is applied locally to the groups that this node leads, and forwarded to the leaders of the
     * others.
     *
     * @param relayed receives the body of another leader's successful response
     * @param extra the fields of the response beside the members
     */
    private record Change(
            String path,
            byte[] body,
            Function<Membership, CompletableFuture<Void>> here,
            Consumer<String> relayed,
            Supplier<Map<String, Object>> extra) {
        Change(String path, byte[] body, Function<Membership, CompletableFuture<Void>> here) {
            this(path, body, here, reply -> {}, Map::of);
        }
    }

    /**
     * Adds the node in a body with {@code {"id","raft","http","role"}}; raftdb's {@code "addr"} is accepted for
     * {@code "raft"}. A node with several groups gives their number in {@code "groups"}.
     */
    void join(HttpServerExchange exchange, Target target, byte[] body) {
        Map<String, String> fields = ServerJson.fields(body, List.of("id", "raft", "addr", "http", "role", "groups"));
        Peer peer = MembershipRequests.peer(fields);
        String groups = fields.getOrDefault("groups", "1");
        if (!groups.equals(String.valueOf(raft.groups().size()))) {
            String mismatch = fields.containsKey("groups")
                    ? peer.id() + " has --groups " + groups
                            + "; restart it with the cluster's number and an empty directory"
                    : "the request does not say how many " + peer.id() + " has; add the field \"groups\"";
            Replies.sendError(
                    exchange,
                    409,
                    "refused",
                    "this cluster has --groups " + raft.groups().size() + " and " + mismatch,
                    true);
            return;
        }
        if (!refusedOverHttp(exchange, peer)) {
            change(
                    exchange,
                    target,
                    new Change("/join", body, membership -> membership.add(peer, new StatusProbe(peers))));
        }
    }

    /**
     * Refuses a node whose log may be another cluster's, and returns whether it did. Only a format 1 build has to be
     * asked over HTTP; any other is checked on its Raft port.
     */
    private boolean refusedOverHttp(HttpServerExchange exchange, Peer peer) {
        if (peer.http() == null || raft.supportsFormat2()) {
            return false;
        }
        String address = Peer.hostAndPort(peer.http());
        PeerHttp.Identity answer;
        try {
            answer = peers.identity(address).join();
        } catch (CompletionException notReached) {
            // A node behind a proxy may be unreachable at its client address, but has introduced itself.
            if (identity.knows(peer.id())) {
                return false;
            }
            String message = peer.id() + " was not added: it must be reachable at " + address
                    + " until every member is upgraded";
            Replies.sendError(exchange, 503, "join_failed", message, true);
            return true;
        }
        if (answer == null || !answer.data() || !answer.members().containsKey(peer.id()) || identity.hasMet(answer)) {
            return false;
        }
        String message = peer.id() + " has data of another cluster; restart it with an empty directory and --join";
        Replies.sendError(exchange, 409, "refused", message, true);
        return true;
    }

    /** Removes a member or cancels a join. For an unknown id the status is 200 as well, so that a retry succeeds. */
    void remove(HttpServerExchange exchange, Target target, byte[] body) {
        String id = MembershipRequests.required(ServerJson.fields(body, List.of("id")), "id");
        Set<Removal> effects = ConcurrentHashMap.newKeySet();
        change(
                exchange,
                target,
                new Change(
                        "/remove",
                        body,
                        membership -> membership.removeOrCancel(id).thenAccept(effects::add),
                        reply -> effects.add(removalIn(reply)),
                        () -> describe(id, Collections.max(effects))));
    }

    private static Removal removalIn(String reply) {
        if (reply.contains("\"cancelled\":true")) {
            return Removal.JOIN_CANCELLED;
        }
        return reply.contains("\"changed\":false") ? Removal.NOT_A_MEMBER : Removal.REMOVED;
    }

    private Map<String, Object> describe(String id, Removal removal) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (id.equals(raft.id())) {
            // The log of a removed node ends before its removal is complete.
            fields.put(
                    "members",
                    raft.groups().get(0).members().stream()
                            .filter(member -> !member.id().equals(id))
                            .map(StatusHandler::member)
                            .toList());
        }
        fields.put("changed", removal == Removal.REMOVED);
        if (removal == Removal.JOIN_CANCELLED) {
            fields.put("cancelled", true);
            fields.put("message", "the join of " + id + " was cancelled");
        } else if (removal == Removal.NOT_A_MEMBER) {
            fields.put("message", id + " is not a member: nothing changed");
        }
        return fields;
    }

    void transfer(HttpServerExchange exchange, Target target, byte[] body) {
        String to = MembershipRequests.required(ServerJson.fields(body, List.of("to")), "to");
        change(exchange, target, new Change("/transfer", body, membership -> membership.transfer(to)));
    }

    private void change(HttpServerExchange exchange, Target target, Change change) {
        List<KvGroup> groups = raft.groups();
        if (groups.size() > 1 && target.text("group") == null) {
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            CompletableFuture<?>[] all = groups.stream()
                    .map(group -> changeWhoeverLeads(group, change, deadline))
                    .toArray(CompletableFuture<?>[]::new);
            CompletableFuture.allOf(all)
                    .thenRun(() -> done(exchange, groups, change))
                    .exceptionally(failure -> {
                        failedInSome(exchange, groups, all, Replies.cause(failure));
                        return null;
                    });
            return;
        }
        KvGroup group = target.group(groups, groups.get(0));
        if (!group.leads()) {
            replies.notLeader(exchange, group);
            return;
        }
        change.here()
                .apply(group.membership())
                .exceptionallyCompose(failure -> Replies.cause(failure) instanceof HandedOverException
                        ? changeWhoeverLeads(group, change, System.nanoTime() + PATIENCE.toNanos())
                        : CompletableFuture.failedFuture(failure))
                .thenRun(() -> done(exchange, List.of(group), change))
                .exceptionally(failure -> {
                    failed(exchange, group, Replies.cause(failure));
                    return null;
                });
    }

    /**
     * Sends the change to the group's current leader, and retries until the deadline. The leader is looked up for each
     * attempt, because the change itself may replace it.
     */
    private CompletableFuture<Void> changeWhoeverLeads(KvGroup group, Change change, long deadline) {
        CompletableFuture<Void> attempt = group.leads()
                ? change.here().apply(group.membership())
                : leaders.change(group, change.path(), change.body()).thenAccept(reply -> {
                    require(group, reply);
                    change.relayed().accept(reply.body());
                });
        return attempt.handle((done, thrown) -> {
                    Throwable failure = thrown == null ? null : Replies.cause(thrown);
                    if (failure == null) {
                        return CompletableFuture.<Void>completedFuture(null);
                    }
                    if (failure instanceof GroupRefusedException
                            || failure instanceof InvalidChangeException
                            || isFailedJoin(failure)
                            || System.nanoTime() - deadline > 0) {
                        return CompletableFuture.<Void>failedFuture(failure);
                    }
                    return CompletableFuture.runAsync(
                                    () -> {},
                                    CompletableFuture.delayedExecutor(
                                            PAUSE_MILLIS, TimeUnit.MILLISECONDS, Daemons.BLOCKING))
                            .thenCompose(waited -> changeWhoeverLeads(group, change, deadline));
                })
                .thenCompose(next -> next);
    }

    private static void require(KvGroup group, HttpResponse<String> reply) {
        if (reply.statusCode() == 409 && reply.body().contains("\"error\":\"busy\"")) {
            throw new ChangeRejectedException(
                    ChangeRejectedException.Reason.BUSY,
                    "a membership change is in progress in group " + group.number() + "; try again");
        }
        if (reply.statusCode() == 409 || reply.body().contains("\"error\":\"join_failed\"")) {
            throw new GroupRefusedException(reply.statusCode(), reply.body());
        }
        if (reply.statusCode() != 200) {
            throw new IllegalStateException("group " + group.number() + ": " + reply.body());
        }
    }

    /** A refusal by the leader of a group, whose response is passed on to the client. */
    private static final class GroupRefusedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final int status;
        private final String body;

        GroupRefusedException(int status, String body) {
            super(body);
            this.status = status;
            this.body = body;
        }
    }

    private static boolean isFailedJoin(Throwable failure) {
        return failure instanceof ChangeRejectedException rejected
                && rejected.reason() == ChangeRejectedException.Reason.JOIN_FAILED;
    }

    /** Returns whether another change was in the way. A {@code SetConfigurationException} means that one came first. */
    private static boolean isBusy(Throwable failure) {
        return (failure instanceof ChangeRejectedException && !isFailedJoin(failure))
                || failure instanceof ReconfigurationInProgressException
                || failure instanceof SetConfigurationException;
    }

    private void done(HttpServerExchange exchange, List<KvGroup> groups, Change change) {
        replies.mark(exchange, groups);
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("members", StatusHandler.members(groups.get(0).status()));
        body.putAll(change.extra().get());
        Replies.sendJson(exchange, 200, body);
    }

    /**
     * Responds to a change that failed in at least one group. The failure is definite only if it is definite in every
     * group.
     *
     * @param all the outcome of each group
     * @param failure the failure of one of them
     */
    private void failedInSome(
            HttpServerExchange exchange, List<KvGroup> groups, CompletableFuture<?>[] all, Throwable failure) {
        if (Stream.of(all).allMatch(CompletableFuture::isCompletedExceptionally)) {
            Throwable worst = Stream.of(all)
                    .map(one ->
                            Replies.cause(one.handle((done, thrown) -> thrown).join()))
                    .filter(one -> !isDefinite(one))
                    .findFirst()
                    .orElse(failure);
            failed(exchange, groups.get(0), worst);
            return;
        }
        String message =
                "only some groups were changed: " + failure.getMessage() + "; repeat the request to complete it";
        Replies.sendError(exchange, 504, "unknown_outcome", message, false);
    }

    private static boolean isDefinite(Throwable failure) {
        return failure instanceof NotLeadingException
                || failure instanceof GroupRefusedException
                || failure instanceof InvalidChangeException
                || isFailedJoin(failure)
                || isBusy(failure);
    }

    private void failed(HttpServerExchange exchange, KvGroup group, Throwable failure) {
        if (!isDefinite(failure)) {
            // The outcome is indeterminate, so the client should read /status before it retries.
            String message = Failure.ofWrite(failure, true).message();
            Replies.sendError(exchange, 504, "unknown_outcome", message, false);
        } else if (failure instanceof NotLeadingException) {
            replies.notLeader(exchange, group);
        } else if (failure instanceof GroupRefusedException refused) {
            Replies.sendBytes(
                    exchange, refused.status, "application/json", refused.body.getBytes(StandardCharsets.UTF_8));
        } else if (failure instanceof InvalidChangeException) {
            Replies.sendError(exchange, 409, "refused", String.valueOf(failure.getMessage()), true);
        } else if (isFailedJoin(failure)) {
            Replies.sendError(exchange, 503, "join_failed", String.valueOf(failure.getMessage()), true);
        } else {
            exchange.getResponseHeaders().put(Headers.RETRY_AFTER, "1");
            String message = failure instanceof ChangeRejectedException
                    ? String.valueOf(failure.getMessage())
                    : "another membership change is in progress; try again";
            Replies.sendError(exchange, 409, "busy", message, true);
        }
    }
}
