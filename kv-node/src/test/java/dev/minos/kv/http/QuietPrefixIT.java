package dev.minos.kv.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocking queries of Consul's API, while writes of other keys overflow the watch history. */
final class QuietPrefixIT {
    private static final String PREFIX = "config/?recurse";
    private static final String ABSENT = "absent?";

    @Test
    @TakesLong
    void theIndexOfABlockingQueryMovesOnlyWithItsResult(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1, "--watch-history", "10")) {
            cluster.put("config/a", "1");
            cluster.put("config/b", "1");
            long ofPrefix = index(cluster, PREFIX, 0);
            long ofAbsent = index(cluster, ABSENT, 0);
            overflowHistory(cluster);
            assertEquals(ofPrefix, index(cluster, PREFIX, ofPrefix));
            assertEquals(ofAbsent, index(cluster, ABSENT, ofAbsent));

            cluster.acknowledged("DELETE", "/key/config/b", "");
            overflowHistory(cluster);
            long afterDelete = index(cluster, PREFIX, ofPrefix);
            assertTrue(afterDelete > ofPrefix);
            assertEquals(afterDelete, index(cluster, PREFIX, afterDelete));

            // After this restart, the node knows nothing of the deletion.
            cluster.acknowledged("DELETE", "/key/config/a", "");
            overflowHistory(cluster);
            assertEquals(200, cluster.send("n1", "POST", "/snapshot", "").statusCode());
            cluster.stop("n1");
            cluster.start();
            assertTrue(index(cluster, PREFIX, afterDelete) > afterDelete);
        }
    }

    private static void overflowHistory(TestCluster cluster) {
        for (int i = 0; i < 25; i++) {
            cluster.put("stock/" + i, "1");
        }
    }

    private static long index(TestCluster cluster, String query, long seen) throws IOException {
        return cluster.get("n1", "/v1/kv/" + query + "&wait=20ms&index=" + seen)
                .headers()
                .firstValueAsLong("X-Consul-Index")
                .orElseThrow();
    }
}
