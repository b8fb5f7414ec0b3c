package dev.minos.kv.http.watch;

import dev.minos.kv.http.PeerHttp;
import dev.minos.kv.http.request.Conditions;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.http.response.EventStream;
import dev.minos.kv.http.response.ReadCost;
import dev.minos.kv.http.response.ReadThreads;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.metrics.RaftGauges;
import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.store.Event;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import io.undertow.util.Methods;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Changes as they are applied on this node, as server-sent events. The id of an event says where it stands in the logs
 * of the cluster, so a client goes on at any node with the last id it saw, and misses and repeats nothing.
 */
public final class WatchHandler implements AutoCloseable {
    private static final HttpString LAST_EVENT_ID = new HttpString("Last-Event-ID");
    private static final HttpString HEARTBEAT = new HttpString("Minos-Heartbeat");
    private static final Duration USUAL_HEARTBEAT = Duration.ofSeconds(5);
    /** Only on request, because it multiplies the cost of an idle watch. */
    private static final Duration FAST_HEARTBEAT = Duration.ofSeconds(1);

    private final List<KvGroup> groups;
    private final Watcher.Source source;
    private final Replies replies;
    private final EventIds ids;
    private final LeaderContact contact;
    private final Set<Watcher> open = ConcurrentHashMap.newKeySet();
    private final Chore leaders = new Chore("minos-watches", Duration.ofSeconds(1)) {
        @Override
        protected void look() {
            if (contact.isLost() || isStalled()) {
                open.forEach(Watcher::end);
            }
            open.forEach(Watcher::keepAlive);
            ids.askMembers();
        }
    };

    public WatchHandler(RaftNode raft, Replies replies, PeerHttp peers) {
        this.ids = new EventIds(raft, peers);
        this.groups = raft.groups();
        Executor scans = ReadThreads.pool("minos-watch-dispatcher", 1);
        this.source = new Watcher.Source(
                groups.stream().map(group -> new Dispatcher(group, scans)).toList(),
                ids,
                ReadCost.ofChanges(replies.limits()),
                ReadThreads.pool("minos-watchers", 2),
                ReadThreads.pool("minos-lagging-watchers", 1));
        this.replies = replies;
        this.contact =
                new LeaderContact(() -> groups.stream().allMatch(group -> group.leader() != null), System::nanoTime);
        ids.askMembers();
        leaders.start();
    }

    public void get(HttpServerExchange exchange, Target target) {
        byte[] wanted = Objects.requireNonNullElse(target.bytes("prefix"), new byte[0]);
        boolean wantsEnds = target.flag("ends");
        String lastEventId = Conditions.header(exchange, LAST_EVENT_ID);
        String text = lastEventId != null ? lastEventId : target.text("after");
        EventIds.Parsed id = text == null ? null : EventIds.parse(text);
        if (id != null && id.tag() != null && !id.tag().equals(ids.tag())) {
            refuseOtherCluster(exchange);
            return;
        }
        WatchCursor cursor = id == null ? present() : WatchCursor.parse(id.position(), groups.size());
        if (isStalled()) {
            Replies.sendError(
                    exchange, 503, "not_ready", "this node does not keep up with the log; try another node", true);
            return;
        }
        WatchCursor skipped = new WatchCursor(groups.stream()
                .map(group -> Objects.requireNonNull(
                        group.read(store -> store.skipUnrelated(cursor.of(group.number()), wanted))))
                .toList());
        for (KvGroup group : groups) {
            Event.Cursor from = cursor.of(group.number());
            if (group.read(store -> store.eventsAfter(skipped.of(group.number()), wanted, 1)) == null) {
                Replies.sendError(
                        exchange,
                        410,
                        "compacted",
                        "changes after index " + from.index()
                                + (groups.size() == 1 ? "" : " of group " + group.number())
                                + " have been compacted; list the keys, then watch from there",
                        true);
                return;
            }
        }
        if (contact.isLost()) {
            Replies.sendError(
                    exchange,
                    503,
                    "no_leader",
                    "no leader is known, so no changes would arrive; try another node",
                    true);
            return;
        }
        replies.mark(exchange, groups);
        replies.markCluster(exchange);
        boolean wantsHeartbeat = "true".equals(Conditions.header(exchange, HEARTBEAT));
        if (wantsHeartbeat) {
            exchange.getResponseHeaders().put(HEARTBEAT, "true");
        }
        Duration heartbeat = wantsHeartbeat ? FAST_HEARTBEAT : USUAL_HEARTBEAT;
        if (exchange.getRequestMethod().equals(Methods.HEAD)) {
            exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, EventStream.TYPE);
            exchange.getIoThread().execute(exchange::endExchange);
            return;
        }
        exchange.getIoThread().execute(() -> {
            if (exchange.isComplete()) {
                return;
            }
            Watcher watcher = new Watcher(
                    source, new EventStream(exchange), wanted, skipped, new Ends(cursor, wantsEnds), heartbeat);
            open.add(watcher);
            exchange.addExchangeCompleteListener((over, next) -> {
                open.remove(watcher);
                watcher.ended();
                next.proceed();
            });
            watcher.tellPlace(cursor);
        });
    }

    public List<GaugeSnapshot> gauges() {
        List<Long> lags = groups.stream()
                .map(group ->
                        open.stream().mapToLong(watcher -> watcher.lag(group)).reduce(0, Math::max))
                .toList();
        long lagging = open.stream().filter(Watcher::isLagging).count();
        return List.of(
                RaftGauges.single("minos_watches", "Open watches.", open.size()),
                RaftGauges.single("minos_watches_lagging", "Watches that are catching up.", lagging),
                RaftGauges.perGroup("minos_watch_lag", "Applied log entries that the slowest watch is behind.", lags));
    }

    private boolean isStalled() {
        return groups.stream().anyMatch(KvGroup::isStalled);
    }

    private WatchCursor present() {
        return new WatchCursor(groups.stream()
                .map(group -> Event.Cursor.endOf(Math.max(0, group.appliedIndex())))
                .toList());
    }

    /** Clients list the keys again after a 410, which is the remedy here too. */
    private void refuseOtherCluster(HttpServerExchange exchange) {
        replies.markCluster(exchange);
        if (ids.tag() == null) {
            Replies.sendError(
                    exchange, 503, "not_ready", "this node does not know its cluster yet; try another node", true);
        } else {
            String message = "this event id belongs to a different cluster; list the keys, then watch from there";
            Replies.sendError(exchange, 410, "compacted", message, true);
        }
    }

    @Override
    public void close() {
        leaders.close();
        open.forEach(Watcher::end);
    }
}
