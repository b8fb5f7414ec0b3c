package dev.minos.kv.http.response;

import dev.minos.kv.raft.RaftNode;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HttpString;
import java.net.http.HttpHeaders;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * The header {@code Minos-Cluster}. In a request it names the only cluster that may serve it, and in a response the
 * cluster of the node. An address can pass to another cluster, as when a founder starts on an empty disk. Any thread.
 */
public record ClusterHeader(RaftNode raft) {
    private static final HttpString NAME = new HttpString("Minos-Cluster");

    /** Names this node's cluster in a response. */
    void mark(HttpServerExchange exchange) {
        exchange.getResponseHeaders().put(NAME, own());
    }

    /** Whether a request names another cluster. */
    public boolean isMisdirected(HttpServerExchange exchange) {
        String expected = exchange.getRequestHeaders().getFirst(NAME);
        return expected != null && !expected.equals(own());
    }

    /** The status is 503, so that clients and proxies try another node. */
    public void refuse(HttpServerExchange exchange) {
        mark(exchange);
        String message =
                "the request is for cluster " + exchange.getRequestHeaders().getFirst(NAME) + ", but " + raft.id()
                        + " is in cluster " + own() + "; check its address, and whether its volume is mounted";
        Replies.sendError(exchange, 503, "wrong_cluster", message, true);
    }

    /** The headers for a request to the leader. There are none until this node has learned its cluster's identity. */
    public Map<String, String> forLeader() {
        UUID cluster = raft.clusterId();
        return cluster == null ? Map.of() : Map.of(NAME.toString(), cluster.toString());
    }

    /** Whether the leader's response to such a request came from another cluster. */
    boolean isForeign(HttpHeaders response) {
        return raft.clusterId() != null
                && response.firstValue(NAME.toString())
                        .filter(theirs -> !theirs.equals(own()))
                        .isPresent();
    }

    private String own() {
        return Objects.toString(raft.clusterId(), "unknown");
    }
}
