package dev.minos.kv.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LoneRestartIT {
    @Test
    @TakesLong
    void aNodeThatRestartsAloneRefusesWatchesUntilItHasALeader(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 2)) {
            cluster.stop(cluster.ids());
            cluster.launch("n1");
            cluster.await("n1 to serve", () -> cluster.status("n1").contains("\"role\""));
            assertEquals(503, cluster.send("n1", "HEAD", "/watch", null).statusCode());

            cluster.launch("n2");
            cluster.awaitHealthy("n1");
            assertEquals(200, cluster.send("n1", "HEAD", "/watch", null).statusCode());
        }
    }
}
