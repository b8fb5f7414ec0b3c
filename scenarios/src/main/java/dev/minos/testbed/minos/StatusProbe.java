package dev.minos.testbed.minos;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.drivers.driver.HttpExchange;
import dev.minos.system.NodeStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;

/** Asks a node of Minos for its status, with a connection of its own each time. Safe for use by many threads. */
public final class StatusProbe {
    private static final Duration PATIENCE = Duration.ofMillis(400);

    private StatusProbe() {}

    static NodeStatus ask(String node, InetSocketAddress address, NodeAccess access) throws IOException {
        return status(node, json(address, access));
    }

    static NodeStatus status(String node, JsonNode json) {
        return new NodeStatus(
                node,
                json.path("role").asText("unknown"),
                json.path("leader").isTextual() ? json.path("leader").asText() : null,
                json.path("term").asLong(),
                json.path("commit").asLong(),
                json.path("applied").asLong(),
                json.path("ready").asBoolean());
    }

    /** Returns the members that a node lists, by their ids. */
    static Map<String, JsonNode> members(InetSocketAddress address, NodeAccess access) throws IOException {
        Map<String, JsonNode> members = new HashMap<>();
        json(address, access)
                .path("members")
                .forEach(member -> members.put(member.path("id").asText(), member));
        return members;
    }

    static JsonNode json(InetSocketAddress address, NodeAccess access) throws IOException {
        try (HttpExchange exchange = access.exchange(address, PATIENCE)) {
            BasicClassicHttpRequest request = new BasicClassicHttpRequest("GET", "/status");
            request.setHeader("Connection", "close");
            HttpExchange.Answer answer = exchange.send(request);
            if (answer.status() != 200) {
                throw new IOException("HTTP " + answer.status());
            }
            return MinosClient.JSON.readTree(answer.body());
        } catch (IOException e) {
            throw new IOException(HttpExchange.reason(e), e);
        }
    }
}
