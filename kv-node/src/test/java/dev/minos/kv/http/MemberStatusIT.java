package dev.minos.kv.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MemberStatusIT {
    @Test
    @TakesLong
    void theLeaderShowsWhichMemberIsSilentAndHowFarItLags(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 3)) {
            cluster.makeLeader("n2");
            assertEquals("0", member(cluster, "n2", "n2").path("silentMillis").asText());
            assertFalse(member(cluster, "n1", "n3").has("lag"), "a follower does not know");
            cluster.stop("n1");
            for (int i = 0; i < 5; i++) {
                cluster.put("k", "v" + i);
            }
            cluster.await("n1 to be silent, and n3 not", () -> {
                JsonNode dead = member(cluster, "n2", "n1");
                JsonNode alive = member(cluster, "n2", "n3");
                return dead.path("silentMillis").asLong() > 1500
                        && dead.path("lag").asLong() >= 5
                        && alive.path("silentMillis").asLong(1000) < 1000
                        && alive.path("lag").asLong(1) == 0;
            });

            // A new leader must not show a dead member as one that it has just heard from.
            cluster.makeLeader("n3");
            JsonNode silence = member(cluster, "n3", "n1").path("silentMillis");
            assertTrue(silence.isNull() || silence.asLong() > 1500, silence.toString());

            cluster.launch("n1");
            cluster.await("n1 to catch up", () -> {
                JsonNode back = member(cluster, cluster.leader(), "n1");
                return back.path("lag").asLong(1) == 0
                        && back.path("silentMillis").asLong(1000) < 1000;
            });
        }
    }

    private static JsonNode member(TestCluster cluster, String asked, String id) throws IOException {
        for (JsonNode member :
                new ObjectMapper().readTree(cluster.status(asked)).path("members")) {
            if (member.path("id").asText().equals(id)) {
                return member;
            }
        }
        throw new AssertionError(asked + " does not list " + id);
    }
}
