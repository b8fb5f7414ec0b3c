package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Level;
import dev.minos.kv.client.Write;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup of a node that has no quorum. */
final class StaleBackupIT {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int KEYS = 8;

    @TempDir
    Path directory;

    @Test
    @TakesLong
    void aSurvivorThatWasRestartedAloneKeepsLeasesAndTtlsOfEveryGroup() throws Exception {
        Path file = directory.resolve("stale.backup");
        long lease;
        try (TestCluster source =
                        TestCluster.embedded(Files.createDirectory(directory.resolve("source")), 2, "--groups", "2");
                KvClient kv = client(source)) {
            assertEquals(200, source.read("n1", "/key").statusCode());
            HttpResponse<String> empty = source.get("n1", "/backup?level=stale");
            assertTrue(empty.statusCode() == 503 && empty.body().contains("holds no keys"), empty.body());

            lease = kv.grantLease(HOUR, Bytes.of("leased"));
            kv.write(Write.put("leased", "v").withLease(lease));
            for (int i = 0; i < KEYS; i++) {
                kv.write(Write.put("k" + i, "v").expiringAfter(HOUR));
            }
            assertEquals(200, source.read("n1", "/key").statusCode());
            source.stop(source.ids());
            source.launch("n1");
            source.await("n1 to serve", () -> source.get("n1", "/status").statusCode() == 200);

            String refusal = source.get("n1", "/backup").body();
            assertTrue(refusal.contains("/backup?level=stale"), refusal);
            assertEquals(
                    Optional.of("true"),
                    source.get("n1", "/backup?level=stale").headers().firstValue("Minos-Possibly-Stale"));
            assertTrue(kv.cluster().backup(file, Level.STALE).possiblyStale());
        }
        try (TestCluster restored = TestCluster.prepare(Files.createDirectory(directory.resolve("restored")), 1);
                KvClient kv = client(restored);
                InputStream in = Files.newInputStream(file)) {
            assertTrue(Restore.run(in, "the backup", restored.data("n1"), "n1").possiblyStale());
            restored.start();
            for (int i = 0; i < KEYS; i++) {
                assertNotNull(kv.get("k" + i).orElseThrow().expires());
            }
            assertTrue(kv.get("leased").isPresent());
            assertTrue(kv.revokeLease(lease));
            assertEquals(Optional.empty(), kv.get("leased"));
        }
    }

    @Test
    void aNodeThatWaitsToBeAddedGivesNone() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            cluster.put("k", "v");
            cluster.add("n2");
            cluster.launch("n2");
            cluster.await("n2 to serve", () -> cluster.get("n2", "/status").statusCode() == 200);

            HttpResponse<String> refused = cluster.get("n2", "/backup?level=stale");

            assertTrue(refused.statusCode() == 503 && refused.body().contains("has not received"), refused.body());
        }
    }

    private static KvClient client(TestCluster cluster) {
        return KvClient.builder(cluster.node("n1").http)
                .deadline(Duration.ofSeconds(60))
                .build();
    }
}
