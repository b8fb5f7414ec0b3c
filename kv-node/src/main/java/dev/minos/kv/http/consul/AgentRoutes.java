package dev.minos.kv.http.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.kv.cluster.BuildVersion;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.http.response.ReadQueue;
import dev.minos.kv.raft.NodeStatus;
import dev.minos.kv.raft.RaftNode;
import io.undertow.server.HttpServerExchange;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What clients ask when they connect. Members have their Raft addresses, as in Consul; those of group 0 count. */
record AgentRoutes(RaftNode raft, Queries queries) {
    /** The release of Consul whose API this follows; clients choose features by it. */
    private static final String VERSION = "1.7.3";

    void leader(HttpServerExchange exchange) {
        Answers.send(exchange, address(raft.groups().get(0).leader()));
    }

    void peers(HttpServerExchange exchange) {
        Answers.send(
                exchange,
                raft.groups().get(0).members().stream()
                        .map(NodeStatus.Member::raft)
                        .toList());
    }

    /** The catalog is always empty. Spring Cloud Consul reads it for its health, and waits for its changes. */
    void services(HttpServerExchange exchange, Target target) {
        Query empty = new Query(
                raft.groups().get(0),
                null,
                null,
                () -> ReadQueue.NONE,
                (view, deleted) -> new Query.Measure(1, 0),
                view -> Answers.json(200, Map.of()));
        queries.answer(exchange, target, empty);
    }

    void self(HttpServerExchange exchange) {
        String address = address(raft.id());
        int colon = address.lastIndexOf(':');
        Map<String, Object> member = new TreeMap<>(Map.of(
                "Name",
                raft.id(),
                "Addr",
                colon < 0 ? "" : address.substring(0, colon),
                "Port",
                colon < 0 ? 0 : Integer.parseInt(address.substring(colon + 1)),
                "Tags",
                Map.of("dc", Parameters.DATACENTER),
                "Status",
                1));
        // Versions of Consul's gossip protocol, without which some libraries reject the response.
        for (String field : List.of("Protocol", "Delegate")) {
            List.of("Min", "Max", "Cur").forEach(bound -> member.put(field + bound, 0));
        }
        Map<String, Object> config = new TreeMap<>(Map.of(
                "Datacenter",
                Parameters.DATACENTER,
                "NodeName",
                raft.id(),
                "NodeID",
                UUID.nameUUIDFromBytes((raft.clusterId() + "/" + raft.id()).getBytes(UTF_8)),
                "Revision",
                "minos-" + BuildVersion.NAME,
                "SessionTTLMin",
                SessionRoutes.SHORTEST_TTL.toNanos(),
                "Server",
                true,
                "Version",
                VERSION));
        Answers.send(
                exchange,
                new TreeMap<>(Map.of("Config", config, "DebugConfig", Map.of(), "Member", member, "Meta", Map.of())));
    }

    /** Empty if there is no such member. */
    private String address(@Nullable String id) {
        return raft.groups().get(0).members().stream()
                .filter(member -> member.id().equals(id))
                .map(NodeStatus.Member::raft)
                .findFirst()
                .orElse("");
    }
}
