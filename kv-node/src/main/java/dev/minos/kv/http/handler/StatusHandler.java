package dev.minos.kv.http.handler;

import dev.minos.kv.cluster.BuildVersion;
import dev.minos.kv.http.access.Metrics;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.http.watch.WatchHandler;
import dev.minos.kv.metrics.RaftGauges;
import dev.minos.kv.raft.GroupClosedException;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.NodeStatus;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.store.Store;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.undertow.server.HttpServerExchange;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** What a node says of itself. */
public record StatusHandler(RaftNode raft, Metrics metrics, WatchHandler watches) {

    /** Of the first group, which with one group is the node; where there are more, each has its own besides. */
    void status(HttpServerExchange exchange) {
        List<NodeStatus> groups = raft.groups().stream().map(KvGroup::status).toList();
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("id", raft.id());
        put(body, groups.get(0));
        body.put("ready", groups.stream().allMatch(NodeStatus::ready));
        body.put("members", members(raft.groups().get(0), groups.get(0)));
        body.put("version", BuildVersion.NAME);
        body.put("cluster", raft.clusterId());
        body.put("format", raft.format());
        List<String> awaited = raft.awaitedUpgrades();
        if (!awaited.isEmpty()) {
            body.put("awaitingUpgrade", awaited);
        }
        body.put("joins", joins());
        putQuota(body, raft.groups().get(0));
        if (groups.size() > 1) {
            List<Map<String, Object>> each = new ArrayList<>();
            for (int i = 0; i < groups.size(); i++) {
                Map<String, Object> group = new LinkedHashMap<>();
                group.put("group", i);
                put(group, groups.get(i));
                group.put("ready", groups.get(i).ready());
                group.put("members", members(raft.groups().get(i), groups.get(i)));
                putQuota(group, raft.groups().get(i));
                each.add(group);
            }
            body.put("groups", each);
        }
        Replies.sendJson(exchange, 200, body);
    }

    private static void putQuota(Map<String, Object> body, KvGroup group) {
        body.put("quotaBytes", ofStore(group, Store::quotaBytes));
        body.put("usedBytes", ofStore(group, Store::usedBytes));
    }

    /** A node reports its status also when a group has closed. */
    private static long ofStore(KvGroup group, Function<Store, Long> number) {
        try {
            return Objects.requireNonNull(group.read(number));
        } catch (GroupClosedException e) {
            return 0;
        }
    }

    private GaugeSnapshot storeGauge(String name, String help, Function<Store, Long> number) {
        return RaftGauges.perGroup(
                name,
                help,
                raft.groups().stream().map(group -> ofStore(group, number)).toList());
    }

    /** The joins in progress in the groups that this node leads. */
    private List<Map<String, Object>> joins() {
        List<Map<String, Object>> joins = new ArrayList<>();
        for (KvGroup group : raft.groups()) {
            group.membership().joining().ifPresent(join -> {
                Map<String, Object> body = new LinkedHashMap<>();
                body.put("id", join.id());
                body.put("raft", join.raft());
                body.put("group", group.number());
                body.put("phase", join.phase().name().toLowerCase(Locale.ROOT));
                body.put("match", join.match());
                body.put("elapsedMillis", join.elapsed().toMillis());
                body.put("idleMillis", join.idle().toMillis());
                joins.add(body);
            });
        }
        return joins;
    }

    private static void put(Map<String, Object> body, NodeStatus status) {
        body.put("role", status.role());
        body.put("leader", status.leader());
        body.put("term", status.term());
        body.put("commit", status.commit());
        body.put("applied", status.applied());
    }

    /** A leader adds when it last heard from each member, and how far that lags. */
    private static List<Map<String, Object>> members(KvGroup group, NodeStatus status) {
        List<Map<String, Object>> members = members(status);
        for (Map<String, Object> member : members) {
            if (status.role().equals("leader") && status.id().equals(member.get("id"))) {
                member.put("silentMillis", 0);
                member.put("lag", 0);
            }
            for (NodeStatus.Follower follower : status.followers()) {
                if (follower.id().equals(member.get("id"))) {
                    member.put("silentMillis", group.silentMillis(follower.id()));
                    member.put("lag", status.lag(follower));
                }
            }
        }
        return members;
    }

    static List<Map<String, Object>> members(NodeStatus status) {
        return status.members().stream().map(StatusHandler::member).toList();
    }

    public static Map<String, Object> member(NodeStatus.Member member) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("id", member.id());
        body.put("raft", member.raft());
        body.put("http", member.http());
        body.put("role", member.role());
        return body;
    }

    void metrics(HttpServerExchange exchange) {
        GaugeSnapshot quota = storeGauge("minos_quota_bytes", "Storage quota in bytes; 0 for none.", Store::quotaBytes);
        GaugeSnapshot used = storeGauge("minos_quota_used_bytes", "Bytes counted against the quota.", Store::usedBytes);
        GaugeSnapshot format =
                RaftGauges.single("minos_cluster_format", "Log format that every member supports.", raft.format());
        MetricSnapshot waits = RaftGauges.secondsPerGroup(
                "minos_compaction_wait_seconds",
                "Time that writes have waited for compactions.",
                raft.groups().stream()
                        .map(group -> ofStore(group, Store::compactionWaitNanos))
                        .toList());
        List<MetricSnapshot> more = new ArrayList<>(List.of(format, quota, used, waits));
        more.addAll(watches.gauges());
        Replies.sendBytes(
                exchange,
                200,
                "text/plain; version=0.0.4; charset=utf-8",
                metrics.text(
                        raft.groups().stream().map(KvGroup::status).toList(), more.toArray(MetricSnapshot[]::new)));
    }

    void openApi(HttpServerExchange exchange) {
        Replies.sendBytes(exchange, 200, "application/json", openApi());
    }

    static byte[] openApi() {
        try (InputStream in = StatusHandler.class.getResourceAsStream("/dev/minos/kv/http/openapi.json")) {
            return Objects.requireNonNull(in, "openapi.json").readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
