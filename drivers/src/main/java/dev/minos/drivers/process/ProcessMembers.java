package dev.minos.drivers.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.driver.MemberControl;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.message.Json;
import dev.minos.drivers.preflight.Excerpt;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Lists and removes members through the client program. A node joins by itself. Thread-safe. */
final class ProcessMembers extends MemberControl {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final ProcessConnector clients;

    ProcessMembers(ProcessDriver driver, Nodes nodes, ProcessConnector clients) {
        super(nodes, clients, driver.tellsLeader());
        this.clients = clients;
    }

    @Override
    protected Map<String, String> list(String asked) throws IOException {
        JsonNode listed = call(asked, Json.body("members")).path("members");
        Map<String, String> members = new TreeMap<>();
        listed.properties()
                .forEach(one -> members.put(one.getKey(), one.getValue().asText()));
        // A member under an unknown name would count as removed, and be wiped while it still votes.
        if (members.isEmpty() || !nodes.names().containsAll(members.keySet())) {
            throw new IOException("'members' must have nodes as its keys: " + Excerpt.of(listed.toString()));
        }
        return members;
    }

    @Override
    protected void requestRemoval(String leader, String node, String member) throws IOException {
        call(leader, Json.body("remove").put("member", member));
        if (list(leader).containsKey(node)) {
            throw new IOException("it is still a member");
        }
    }

    private JsonNode call(String node, ObjectNode body) throws IOException {
        try (ProcessClient client = clients.client(node, TIMEOUT, new UnexplainedTally())) {
            JsonNode response = client.call(body);
            if (!response.path("type").asText().equals(body.path("type").asText() + "_ok")) {
                throw new IOException(Excerpt.of(nodes.masked(response.toString())));
            }
            return response;
        } catch (ProgramException e) {
            throw new IOException(e.reason(), e);
        }
    }
}
