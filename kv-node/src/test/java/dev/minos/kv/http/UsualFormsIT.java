package dev.minos.kv.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The forms of idempotency keys and durations that clients know from other services. */
final class UsualFormsIT {
    private static final String KEY = "8e03978e-40d5-43e8-bc93-6894a57f9324";
    private static final String APPEND = "{\"success\":[{\"op\":\"append\",\"key\":\"log\",\"value\":\"x\"}]}";

    @TempDir
    Path directory;

    @Test
    void aWriteWithAPlainUuidHappensOnceAlsoAfterARestart() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            HttpResponse<String> first = append(cluster, KEY);
            assertEquals(200, first.statusCode(), first.body());
            assertEquals(200, cluster.send("n1", "POST", "/snapshot", "").statusCode());
            cluster.stop("n1");
            cluster.start();
            for (String same : List.of(KEY, KEY.toUpperCase(Locale.ROOT), "\"" + KEY + "\"")) {
                assertEquals(first.body(), append(cluster, same).body(), same);
            }
            assertEquals(
                    422,
                    cluster.send("n1", "PUT", "/key/log", "y", "Idempotency-Key", KEY)
                            .statusCode());
            assertEquals(200, append(cluster, KEY.replace('8', '1')).statusCode());
            for (String wrong : List.of(KEY + "0", KEY.substring(1), "\"" + KEY, "1-1-1-1-1")) {
                assertEquals(400, append(cluster, wrong).statusCode(), wrong);
            }
            assertEquals("{\"log\":\"xx\"}", cluster.read("n1", "/key/log").body());
            assertQuotesAreNoPartOfASequence(cluster);
        }
    }

    private static void assertQuotesAreNoPartOfASequence(TestCluster cluster) throws Exception {
        HttpResponse<String> quoted = append(cluster, "\"c1:1\"");
        assertEquals(200, quoted.statusCode(), quoted.body());
        assertEquals(quoted.body(), append(cluster, "c1:1").body());
        for (String wrong : List.of("\"c1:2", "c1:2\"", "\"\"c1:2\"\"", "\"", "\"\"")) {
            assertEquals(400, append(cluster, wrong).statusCode(), wrong);
        }
        assertEquals("{\"log\":\"xxx\"}", cluster.read("n1", "/key/log").body());
    }

    private static HttpResponse<String> append(TestCluster cluster, String key) throws Exception {
        return cluster.send("n1", "POST", "/txn", APPEND, "Idempotency-Key", key);
    }

    @Test
    void aDurationMayHaveSeveralUnits() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            for (var ttl : Map.of("1h30m", 5_400_000, "1m1.5s20ms", 61_520).entrySet()) {
                String granted = cluster.send("n1", "POST", "/lease?ttl=" + ttl.getKey(), "")
                        .body();
                assertTrue(granted.contains("\"ttlMillis\":" + ttl.getValue() + "}"), granted);
            }
            assertEquals(200, cluster.send("n1", "PUT", "/key/k?ttl=1h30m", "v").statusCode());
            for (String wrong : List.of("1h30", "h30m", "1h-30m", "0h0m", "1s".repeat(10_000))) {
                assertEquals(
                        400,
                        cluster.send("n1", "PUT", "/key/k?ttl=" + wrong, "v").statusCode());
            }
        }
    }
}
