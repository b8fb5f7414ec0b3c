package dev.minos.kv.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HandOverIT {
    @Test
    @TakesLong
    void aSuccessorOutlastsSlowFirstResponses(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 3)) {
            cluster.ids().forEach(id -> cluster.node(id).runWithFailpoints());
            cluster.start().put("key", "before");
            String old = cluster.leader();
            String others = String.join("\",\"", cluster.allBut(old));
            for (String id : cluster.ids()) {
                cluster.awaitStale(id, "key", "before");
                String action = id.equals(old) ? "\"fail\"" : "\"delay\",\"millis\":1600,\"times\":1";
                cluster.rules(
                        id,
                        "PUT",
                        "/slow",
                        "{\"point\":\"appends\",\"action\":" + action + ",\"from\":[\"" + others + "\"]}");
            }
            long term = term(cluster, old);
            cluster.stop(old);
            cluster.put("key", "after");
            assertEquals(
                    term + 1,
                    term(cluster, cluster.leader()),
                    () -> cluster.ids().stream().map(cluster::log).toList().toString());
        }
    }

    private static long term(TestCluster cluster, String id) throws IOException {
        return new ObjectMapper().readTree(cluster.status(id)).path("term").asLong();
    }
}
