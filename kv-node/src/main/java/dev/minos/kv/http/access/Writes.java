package dev.minos.kv.http.access;

import dev.minos.kv.http.Limits;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.Conditions;
import dev.minos.kv.http.request.ServerJson;
import dev.minos.kv.http.response.PacedResponses;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.http.response.ValueResponses;
import dev.minos.kv.raft.KeyGroups;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.LeaseState;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.Session;
import dev.minos.kv.store.Store;
import dev.minos.kv.store.consul.Answer;
import dev.minos.kv.store.consul.LockSession;
import dev.minos.kv.store.consul.Operation;
import dev.minos.kv.store.consul.Request;
import dev.minos.kv.store.consul.Trial;
import dev.minos.kv.store.state.LockDelays;
import dev.minos.kv.store.txn.Evaluation;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.AttachmentKey;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The way of every write into the log, and the responses that all writes share. Called on worker threads, which may block
 * for a moment.
 */
public record Writes(RaftNode raft, Replies replies, Limits limits) {
    public static final String LEASE_ENDED = "the lease has expired, was revoked, or never existed";

    public static final String CONSUL_TOO_LARGE = "a transaction may read at most " + Evaluation.MAX_BYTES
            + " bytes, and its trees may have at most " + Trial.MAX_TREE_KEYS + " keys";

    private static final HttpString IDEMPOTENCY_KEY = new HttpString("Idempotency-Key");
    private static final HttpString REPEATED = new HttpString("Minos-Repeated");

    /** The IETF's draft of the header puts the key in quotes, and most clients do not. */
    private static final Pattern QUOTED = Pattern.compile("\"(.*)\"");

    private static final Pattern UUID_KEY = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final AttachmentKey<Long> BEGAN_NANOS = AttachmentKey.create(Long.class);

    /** Called before each attempt to handle a request, and so before its deadlines are computed. */
    public static void begin(HttpServerExchange exchange) {
        exchange.putAttachment(BEGAN_NANOS, System.nanoTime());
    }

    /** An authorized command with its group. Only {@link #admit} makes one, so no write bypasses the {@link Guard}. */
    public static final class Admitted {
        private final Command command;
        private final KvGroup group;

        private Admitted(Command command, KvGroup group) {
            this.command = command;
            this.group = group;
        }

        public KvGroup group() {
            return group;
        }
    }

    /** @throws BadRequestException if the token does not cover the command's keys, or they are not in one group */
    public Admitted admit(HttpServerExchange exchange, Command command) {
        Guard.requireWriting(exchange);
        Guard.requireKeys(exchange, command);
        return new Admitted(command, groupOf(command));
    }

    /** @param applied responds, on the I/O thread, to any result but a rejection or a wrong sequence number */
    public void submit(HttpServerExchange exchange, Admitted write, Consumer<Result> applied) {
        KvGroup group = write.group;
        Command command = write.command;
        if (!supports(exchange, group, command.format())) {
            return;
        }
        if (!group.leads() || group.clock().hasFollowedSince(exchange.getAttachment(BEGAN_NANOS))) {
            replies.notLeader(exchange, group);
            return;
        }
        if (!mayUseLeases(exchange, group, command)) {
            return;
        }
        if (group.appliedIndex() < 1) {
            // Consul's API gives an empty store the index 1, so no key may get that version.
            group.write(new Command.Barrier());
        }
        imposeQuota(group);
        Executor responder = command.isRenewal() ? exchange.getIoThread() : PacedResponses.on(exchange.getIoThread());
        Result known = recall(group, command);
        (known != null ? CompletableFuture.completedFuture(known) : proposeUnlessDelayed(exchange, group, command))
                .thenApply(result -> ValueResponses.charged(exchange, result))
                .thenAcceptAsync(result -> respond(exchange, group, command, result, applied), responder)
                .exceptionally(failure -> {
                    if (Replies.cause(failure) instanceof BadRequestException refused) {
                        Replies.bad(exchange, refused);
                    } else {
                        replies.writeFailed(exchange, group, Replies.cause(failure));
                    }
                    return null;
                });
    }

    /** @throws BadRequestException if the write's client is one more than the group can remember */
    private static @Nullable Result recall(KvGroup group, Command command) {
        Session session = command.session();
        if (session == null) {
            return null;
        }
        if (!Objects.requireNonNull(group.read(store -> store.hasRoomFor(session)))) {
            throw new BadRequestException(
                    503,
                    "too many clients have sent an Idempotency-Key in the last ten minutes; try again, and keep one"
                            + " CLIENT for many writes");
        }
        return group.read(store -> store.recall(command));
    }

    /**
     * Whether every member supports a log format. A follower asks this too, before it forwards or redirects: an older
     * leader would reject the request for good, as an unknown path or parameter.
     *
     * @return false when a response has been sent
     */
    public boolean supports(HttpServerExchange exchange, KvGroup group, int format) {
        if (format <= raft.format()) {
            return true;
        }
        String leader = group.leader();
        if (leader == null || (leader.equals(raft.id()) && !group.leads())) {
            // As in a new cluster, whose first leader has yet to commit the format.
            replies.noLeader(exchange, group);
            return false;
        }
        List<String> awaited = raft.awaitedUpgrades();
        exchange.getResponseHeaders().put(Headers.RETRY_AFTER, "1");
        Replies.sendError(
                exchange,
                503,
                "upgrade_pending",
                "this request is rejected until every member runs a version that supports format " + format
                        + (awaited.isEmpty() ? "" : "; waiting for " + String.join(", ", awaited)),
                true);
        return false;
    }

    private static CompletableFuture<Result> proposeUnlessDelayed(
            HttpServerExchange exchange, KvGroup group, Command command) {
        if (Guard.operationsOf(command).stream().noneMatch(each -> each.verb() == Operation.Verb.LOCK)) {
            return propose(exchange, group, command);
        }
        Request.Transact asked = (Request.Transact) ((Command.Consul) command).request();
        LockDelays.Screened screened = Objects.requireNonNull(group.read(store -> store.screenLocks(asked)));
        return screened.delayed().isEmpty()
                ? propose(exchange, group, new Command.Consul(screened.transaction()))
                : CompletableFuture.completedFuture(
                        new Result.Consul(group.appliedIndex(), new Answer(List.of(), screened.delayed(), null)));
    }

    /**
     * A revocation must not delete a key that was attached after its check. A keep-alive needs no such care: it has the
     * same effect before and after a concurrent attachment.
     */
    private static CompletableFuture<Result> propose(HttpServerExchange exchange, KvGroup group, Command command) {
        long lease = command.lease();
        if (lease == Change.NO_LEASE || !Guard.isLimitedToPrefixes(exchange)) {
            return group.write(command);
        }
        Runnable check = () -> Guard.requireKeysOfLease(exchange, group, lease);
        if (command.isRenewal()) {
            check.run();
            return group.write(command);
        }
        return group.writeChecked(
                command,
                check,
                Guard.attachesOtherKey(exchange, lease),
                exchange.getConnection().getWorker());
    }

    /**
     * The quota is replicated state, so that replicas with different settings still agree. The leader's setting counts: it
     * goes into the log ahead of the write that found another one there. If that fails, the next write tries again.
     */
    private void imposeQuota(KvGroup group) {
        long share = limits.quotaBytes() == 0
                ? 0
                : Math.max(1, limits.quotaBytes() / raft.groups().size());
        if (!Objects.equals(group.read(Store::quotaBytes), share) && raft.supportsFormat2()) {
            group.write(new Command.SetQuota(share));
        }
    }

    private boolean mayUseLeases(HttpServerExchange exchange, KvGroup group, Command command) {
        long lease = command.lease();
        if (lease != Change.NO_LEASE) {
            return mayUse(exchange, group, lease);
        }
        for (Change change : Guard.changesOf(command)) {
            if (change.lease() == Change.NO_LEASE) {
                continue;
            }
            if (groupOfLease(change.lease()) != group) {
                throw new BadRequestException("lease " + change.lease() + " belongs to another Raft group than the key "
                        + ServerJson.quoted(change.key()) + "; grant one with POST /lease?key=KEY");
            }
            if (!mayUse(exchange, group, change.lease())) {
                return false;
            }
        }
        return true;
    }

    /**
     * A token that is limited to prefixes may use only the leases of its own name. A lease's owner never changes
     * and its id is never reused, so this can be decided ahead of the log, once the grant has been applied.
     *
     * @return false when a response has been sent
     */
    private boolean mayUse(HttpServerExchange exchange, KvGroup group, long id) {
        if (!Guard.isLimitedToPrefixes(exchange)) {
            return true;
        }
        long ahead = LockSession.isSessionLease(id) ? 0 : Objects.requireNonNull(group.read(Store::leaseNumberAhead));
        long newest = Math.max(group.appliedIndex(), ahead);
        LeaseState lease = group.read(store -> store.lease(id));
        if (lease != null) {
            Guard.requireOwner(exchange, lease);
        } else if (LockSession.ordinaryLease(id)
                > LeaseState.id(newest, group.number(), raft.groups().size())) {
            Replies.sendError(exchange, 503, "not_ready", "this node does not know lease " + id + " yet", true);
            return false;
        }
        return true;
    }

    public KvGroup groupOfLease(long id) {
        return raft.groups().get((int) (id % raft.groups().size()));
    }

    /** A session and its locks must be in one log, and a session does not say which keys it will lock. */
    public void requireOneGroup() {
        if (raft.groups().size() > 1) {
            throw new BadRequestException(501, "sessions and locks need a cluster with one Raft group");
        }
    }

    /** @throws BadRequestException if the command's keys are not in one group */
    public KvGroup groupOf(Command command) {
        if (command instanceof Command.Consul) {
            return groupOfOperations(Guard.operationsOf(command));
        }
        if (command instanceof Command.DeletePrefix delete) {
            requireTag(delete.prefix(), "deleted");
            return raft.groupOf(delete.prefix());
        }
        if (command instanceof Command.GrantLease grant) {
            return raft.groups().get(grant.group());
        }
        List<byte[]> keys = command.keys();
        return keys.isEmpty() ? groupOfLease(command.lease()) : groupOf(keys);
    }

    private void requireTag(byte[] prefix, String action) {
        if (raft.groups().size() > 1 && !KeyGroups.hasTag(prefix)) {
            throw new BadRequestException("keys with this prefix belong to different Raft groups and cannot be "
                    + action + " in one step; the prefix must contain a whole {tag}");
        }
    }

    /** @param operations none for a request about a session */
    private KvGroup groupOfOperations(List<Operation> operations) {
        if (operations.isEmpty()) {
            requireOneGroup();
            return raft.groups().get(0);
        }
        for (Operation operation : operations) {
            if (operation.verb().isOnTree()) {
                requireTag(operation.key(), operation.verb().writes() ? "deleted" : "read");
            } else if (operation.verb() == Operation.Verb.LOCK || operation.verb() == Operation.Verb.UNLOCK) {
                requireOneGroup();
            }
        }
        return groupOf(operations.stream().map(Operation::key).toList());
    }

    /** Only one log can make several changes happen together. */
    private KvGroup groupOf(List<byte[]> keys) {
        byte[] first = keys.get(0);
        KvGroup group = raft.groupOf(first);
        for (byte[] key : keys) {
            if (raft.groupOf(key) != group) {
                throw new BadRequestException("the keys " + ServerJson.quoted(first) + " and " + ServerJson.quoted(key)
                        + " belong to different Raft groups and cannot be written together; keys with the same {tag}"
                        + " belong to the same group");
            }
        }
        return group;
    }

    private void respond(
            HttpServerExchange exchange, KvGroup group, Command command, Result result, Consumer<Result> applied) {
        replies.mark(exchange, group, result.index());
        markRepetition(exchange, result);
        if (result instanceof Result.BadSequence bad) {
            badSequence(exchange, bad.problem());
        } else if (result instanceof Result.Rejected rejected) {
            rejected(exchange, command, rejected.reason());
        } else {
            applied.accept(result);
        }
    }

    public static void markRepetition(HttpServerExchange exchange, Result result) {
        if (result.repeated()) {
            exchange.getResponseHeaders().put(REPEATED, "true");
        }
    }

    private void rejected(HttpServerExchange exchange, Command command, Result.Rejected.Reason reason) {
        int status = switch (reason) {
            case QUOTA_EXCEEDED -> 507;
            case LEASE_NOT_FOUND -> 404;
            case LEASE_FULL -> 409;
            case VALUE_TOO_LARGE, TRANSACTION_TOO_LARGE -> 413;
        };
        String message = switch (reason) {
            case QUOTA_EXCEEDED -> "the write would exceed the storage quota; delete keys or raise --quota";
            case LEASE_NOT_FOUND -> LEASE_ENDED;
            case LEASE_FULL ->
                "a lease can have at most " + LeaseState.MAX_KEYS
                        + " keys; a key that a session has locked counts once more for each 4 KiB of its value";
            case VALUE_TOO_LARGE -> "an append would make a value larger than " + limits.valueBytes() + " bytes";
            case TRANSACTION_TOO_LARGE ->
                command instanceof Command.DeletePrefix
                        ? "too many keys with this prefix have a TTL or lease; delete longer prefixes one by one"
                        : command instanceof Command.Consul
                                ? CONSUL_TOO_LARGE
                                : "a transaction may read and write at most " + Evaluation.MAX_BYTES
                                        + " bytes of values each";
        };
        // A keep-alive asks for the lease itself, as a GET does.
        boolean isTarget = status == 404 && command instanceof Command.KeepAlive;
        Replies.sendError(
                exchange, status, isTarget ? "not_found" : reason.name().toLowerCase(Locale.ROOT), message, true);
    }

    private static void badSequence(HttpServerExchange exchange, Result.BadSequence.Problem problem) {
        switch (problem) {
            case REUSED ->
                Replies.sendError(
                        exchange,
                        422,
                        "idempotency_key_reused",
                        "this Idempotency-Key was used for another write",
                        true);
            case TOO_OLD ->
                Replies.sendError(
                        exchange,
                        409,
                        "idempotency_key_too_old",
                        "this Idempotency-Key is too old: the outcome of its write is no longer recorded",
                        false);
        }
    }

    /**
     * {@code Idempotency-Key: CLIENT:SEQUENCE}; null without one. A UUID is the first write of a client of that name. Two
     * tokens may choose the same name for a client, and each has its own.
     */
    public static @Nullable Session session(HttpServerExchange exchange) {
        return session(exchange, Session.UNKNOWN_LIFETIMES);
    }

    /** The session of a write that can name {@link Session#lifetimes}. */
    public static @Nullable Session session(HttpServerExchange exchange, int lifetimes) {
        String header = Conditions.header(exchange, IDEMPOTENCY_KEY);
        if (header == null) {
            return null;
        }
        Matcher quoted = QUOTED.matcher(header);
        String bare = quoted.matches() ? quoted.group(1) : header;
        String key = UUID_KEY.matcher(bare).matches() ? bare.toLowerCase(Locale.ROOT) + ":1" : bare;
        int colon = key.lastIndexOf(':');
        try {
            Session said = new Session(
                    key.substring(0, Math.max(0, colon)), Long.parseLong(key.substring(colon + 1)), lifetimes);
            String owner = Guard.owner(exchange);
            return owner == null ? said : said.of(owner);
        } catch (IllegalArgumentException e) {
            throw new BadRequestException("Idempotency-Key: '" + header
                    + "' is neither a UUID nor of the form CLIENT:SEQUENCE, where CLIENT has up to 64 letters, digits,"
                    + " '_', '.' or '-', and SEQUENCE counts from 1");
        }
    }
}
