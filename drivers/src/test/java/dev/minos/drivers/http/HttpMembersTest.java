package dev.minos.drivers.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.drivers.driver.Nodes;
import dev.minos.fault.RaftControl;
import dev.minos.system.described.SystemFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Changes of membership against a scripted leader, n1. */
final class HttpMembersTest {
    private static final String SYSTEM = """
            name: mine
            description: A store.
            command: mine
            status: {get: /status, leader: /leader}
            requests:
              read: {default: {get: '/{key}'}}
              write: {put: '/{key}', body: '{value}'}
            members:
              list: {get: /members, items: {at: '', key: /name, value: /id}}
              remove: {delete: '/members/{member}'}
              add: {put: '/members/{id}'}
            errors: [{status: 200, means: ok}]
            """;
    private static final String LEADS = "{'leader':'n1'}";
    private static final String ALONE = "[{'name':'n1','id':7}]";
    private static final String BOTH = "[{'name':'n1','id':7},{'name':'n2','id':8}]";

    private final ScriptedServer leader = new ScriptedServer();
    private final Map<String, List<String>> rejoined = new HashMap<>();
    private final RaftControl control = Objects.requireNonNull(SystemFile.parse("mine.yaml", SYSTEM)
            .driver()
            .connect(new OnlyTheLeaderRuns())
            .membership());

    private final class OnlyTheLeaderRuns implements Nodes {
        @Override
        public List<String> names() {
            return List.of("n1", "n2", "n3");
        }

        @Override
        public boolean isRunning(String node) {
            return node.equals("n1");
        }

        @Override
        public void rejoin(String node, List<String> members) {
            rejoined.put(node, members);
        }

        @Override
        public InetSocketAddress address(String node, String port) {
            return address(node);
        }

        @Override
        public InetSocketAddress address(String node) {
            return leader.address();
        }

        @Override
        public Map<String, String> values(String node) {
            return Map.of("id", node);
        }

        @Override
        public String keyPrefix() {
            return "";
        }

        @Override
        public boolean hasCrashed() {
            return false;
        }
    }

    @AfterEach
    void stop() {
        leader.close();
    }

    private List<String> changes() {
        return leader.requests().stream()
                .filter(request -> !request.startsWith("GET"))
                .toList();
    }

    @Test
    void aRejectedRemovalIsRepeatedWithTheStoresIdentifier() throws IOException {
        leader.then(200, LEADS).then(200, BOTH).then(503, "unhealthy");
        leader.then(200, LEADS).then(200, BOTH).then(200, "");
        control.remove("n2");

        assertEquals(List.of("DELETE /members/8 ", "DELETE /members/8 "), changes());
    }

    @Test
    void anAdditionThatTookEffectDespiteAnErrorIsNotRepeated() throws IOException {
        control.joinAtNextStart("n2");
        assertEquals(List.of(), leader.requests(), "the node may stay removed for a while");
        leader.then(200, LEADS).then(200, ALONE).then(504, "timeout");
        leader.then(200, LEADS).then(200, BOTH).then(200, BOTH);
        control.beforeJoin("n2");

        assertEquals(List.of("PUT /members/n2 "), changes());
        assertEquals(Map.of("n2", List.of("n1", "n2")), rejoined);
    }
}
