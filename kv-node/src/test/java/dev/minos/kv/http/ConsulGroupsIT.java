package dev.minos.kv.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.EmbeddedNode;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.raft.KeyGroups;
import dev.minos.kv.raft.KvGroup;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consul's API and listings on one node with two Raft groups. Each confirmation of a read leaves a log entry. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ConsulGroupsIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static TestCluster groups;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        groups = TestCluster.embedded(directory, 1, "--groups=2", "--consistent-reads=log", "--leader-lease=30s");
    }

    @AfterAll
    static void stop() throws InterruptedException {
        groups.close();
    }

    @Test
    @Order(1) // It checks the indexes of each group's first write.
    void severalGroupsRefuseWhatWouldSpanThem() throws Exception {
        for (String key : List.of("a", "b", "c", "d", "%7Bt%7D/1")) {
            assertEquals(
                    1,
                    groups.get("n1", "/v1/kv/none")
                            .headers()
                            .firstValueAsLong("X-Consul-Index")
                            .orElseThrow());
            groups.acknowledged("PUT", "/v1/kv/" + key, "1");
            assertTrue(JSON.readTree(groups.get("n1", "/v1/kv/" + key).body())
                            .get(0)
                            .get("ModifyIndex")
                            .asLong()
                    > 1);
        }

        assertEquals("[\"{t}/1\"]", groups.get("n1", "/v1/kv/%7Bt%7D?keys").body());
        assertEquals(400, groups.get("n1", "/v1/kv/?recurse").statusCode());
        assertEquals(400, groups.send("n1", "DELETE", "/v1/kv/?recurse", "").statusCode());
        assertEquals(
                400,
                groups.send("n1", "PUT", "/v1/txn", "[{\"KV\":{\"Verb\":\"get-tree\",\"Key\":\"a\"}}]")
                        .statusCode());
        assertEquals(501, groups.send("n1", "PUT", "/v1/session/create", "").statusCode());
        assertEquals(501, groups.send("n1", "PUT", "/v1/kv/a?acquire=x", "").statusCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/kv/", "/key?prefix="})
    void aDefaultReadWaitsForCommittedEntriesWithoutAConfirmation(String route) throws Exception {
        List<String> keys = IntStream.range(10, 100)
                .mapToObj(i -> "late-" + route.length() + "-" + i)
                .filter(key -> new KeyGroups(2).of(key.getBytes(UTF_8)) == 0)
                .limit(3)
                .toList();
        groups.put(keys.get(0), "1");
        KvGroup group = ((EmbeddedNode) groups.node("n1").run()).firstGroup();
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        // The applying thread completes this future, and so stops after the next entry.
        group.awaitApplied(committed(group) + 1).thenRun(resumed::join);
        try {
            for (String key : keys.subList(1, 3)) {
                long before = committed(group);
                new Thread(new FutureTask<>(() -> groups.send("n1", "PUT", "/v1/kv/" + key + "?flags=1", "1"))).start();
                groups.await("the commit of " + key, () -> committed(group) > before);
            }
            long last = committed(group);
            resumed.completeOnTimeout(true, 300, TimeUnit.MILLISECONDS);

            HttpResponse<String> read = groups.get("n1", route + keys.get(2));

            assertEquals(200, read.statusCode());
            assertTrue(read.body().contains(keys.get(2)), read.body());
            assertEquals(last, committed(group), "the read was confirmed");
        } finally {
            resumed.complete(true);
        }
    }

    private static long committed(KvGroup group) {
        return group.division().getRaftLog().getLastCommittedIndex();
    }
}
