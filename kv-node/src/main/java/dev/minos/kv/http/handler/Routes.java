package dev.minos.kv.http.handler;

import dev.minos.kv.http.IdentityHandler;
import dev.minos.kv.http.Limits;
import dev.minos.kv.http.PeerHttp;
import dev.minos.kv.http.access.LeaderClient;
import dev.minos.kv.http.access.Metrics;
import dev.minos.kv.http.access.Reads;
import dev.minos.kv.http.access.Writes;
import dev.minos.kv.http.request.Route;
import dev.minos.kv.http.request.Route.Access;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.http.watch.WatchHandler;
import dev.minos.kv.raft.RaftNode;
import java.util.List;
import java.util.concurrent.Executor;

/** The routing table of a node. */
public final class Routes {
    private Routes() {}

    /** What a node can be asked from the first moment on. */
    public static List<Route> early(IdentityHandler identity) {
        return List.of(
                Route.plain(Access.ADMIN, "POST", "/init", (e, target, body) -> identity.init(e)),
                Route.plain(Access.NODE, "GET", "/identity", (e, target, body) -> identity.get(e)),
                Route.withBody(Access.NODE, "POST", "/identity", (e, target, body) -> identity.post(e, body)));
    }

    /** Everything else that a node can be asked; {@code openapi.json} says the same, and a test sees to it. */
    public static List<Route> serving(
            RaftNode raft,
            Replies replies,
            Limits limits,
            WatchHandler watches,
            Metrics metrics,
            PeerHttp peers,
            LeaderClient leaders,
            IdentityHandler identity,
            Executor executor) {
        Reads reads = new Reads(raft, replies, leaders, executor);
        Writes writes = new Writes(raft, replies, limits);
        KeyHandler keys = new KeyHandler(raft, replies, reads, writes, limits);
        TxnHandler txns = new TxnHandler(raft, replies, writes, limits);
        LeaseHandler leases = new LeaseHandler(raft, replies, reads, writes);
        PageHandler pages = new PageHandler(raft, replies, reads);
        StatusHandler status = new StatusHandler(raft, metrics, watches);
        HealthHandler health = new HealthHandler(raft, reads, executor);
        MembershipHandler members = new MembershipHandler(raft, replies, leaders, peers, identity);
        SnapshotHandler snapshots = new SnapshotHandler(raft, replies);
        BackupHandler backups = new BackupHandler(raft, replies, reads);
        return List.of(
                Route.plain(Access.READ, "GET", "/key/{key}", (e, target, body) -> keys.get(e, target), "level"),
                Route.withBody(Access.WRITE, "PUT", "/key/{key}", keys::put, "prevValue", "ttl", "lease", "flags"),
                Route.plain(
                        Access.WRITE, "DELETE", "/key/{key}", (e, target, body) -> keys.delete(e, target), "prevValue"),
                Route.plain(
                        Access.READ,
                        "GET",
                        "/key",
                        (e, target, body) -> pages.get(e, target),
                        "prefix",
                        "after",
                        "limit",
                        "level"),
                Route.withBody(Access.WRITE, "POST", "/key", (e, target, body) -> keys.post(e, body)),
                Route.plain(
                        Access.WRITE,
                        "DELETE",
                        "/key",
                        (e, target, body) -> txns.deletePrefix(e, target),
                        "prefix",
                        "all"),
                Route.withBody(Access.WRITE, "POST", "/txn", (e, target, body) -> txns.post(e, body)),
                Route.plain(Access.WRITE, "POST", "/lease", (e, target, body) -> leases.grant(e, target), "ttl", "key"),
                Route.plain(Access.READ, "GET", "/lease", (e, target, body) -> leases.list(e, target), "level"),
                Route.plain(Access.READ, "GET", "/lease/{id}", (e, target, body) -> leases.get(e, target)),
                Route.plain(Access.WRITE, "PUT", "/lease/{id}", (e, target, body) -> leases.keepAlive(e, target)),
                Route.plain(Access.WRITE, "DELETE", "/lease/{id}", (e, target, body) -> leases.revoke(e, target)),
                Route.plain(
                        Access.READ,
                        "GET",
                        "/watch",
                        (e, target, body) -> watches.get(e, target),
                        "prefix",
                        "after",
                        "ends"),
                Route.withBody(Access.ADMIN, "POST", "/join", members::join, "group"),
                Route.withBody(Access.ADMIN, "POST", "/remove", members::remove, "group"),
                Route.withBody(Access.ADMIN, "POST", "/transfer", members::transfer, "group"),
                Route.plain(Access.ADMIN, "POST", "/snapshot", (e, target, body) -> snapshots.post(e, target), "purge"),
                Route.plain(
                        Access.ANY_TOKEN,
                        "GET",
                        "/read-index",
                        (e, target, body) -> reads.readIndex(e, target),
                        "group"),
                Route.plain(Access.READ, "GET", "/backup", (e, target, body) -> backups.get(e, target), "level"),
                Route.plain(Access.ANY_TOKEN, "GET", "/metrics", (e, target, body) -> status.metrics(e)),
                Route.plain(Access.ANY_TOKEN, "GET", "/status", (e, target, body) -> status.status(e)),
                Route.plain(Access.EVERYBODY, "GET", "/health", (e, target, body) -> health.get(e)),
                Route.plain(Access.EVERYBODY, "GET", "/openapi.json", (e, target, body) -> status.openApi(e)));
    }
}
