package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.DataFiles;
import dev.minos.kv.fixture.TestCluster;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens a data directory of format 1. Unlike {@link RollingUpgradeIT} it needs no old build: {@code format-1-data.zip} is
 * the directory of a lone node of commit 47b6fc6, killed after the writes in {@link #HISTORY}, with a snapshot after the
 * third.
 */
final class MigrationIT {
    private static final List<String> HISTORY = List.of(
            "put {\"key\":\"early\",\"value\":\"in the snapshot\",\"version\":1",
            "put {\"key\":\"once\",\"value\":\"first\",\"version\":2", // Idempotency-Key: old:1
            "put {\"key\":\"gone\",\"value\":\"x\",\"version\":3",
            "put {\"key\":\"once\",\"value\":\"second\",\"version\":4",
            "delete {\"key\":\"gone\",\"version\":5",
            "put {\"key\":\"batch/a\",\"value\":\"1\",\"version\":6",
            "put {\"key\":\"batch/b\",\"value\":\"2\",\"version\":6",
            "put {\"key\":\"expired\",\"value\":\"x\",\"version\":7", // ttl=5s
            "put {\"key\":\"late\",\"value\":\"in the log\",\"version\":8");

    private static final String KEYS = "{\"keys\":["
            + "{\"key\":\"batch/a\",\"value\":\"1\",\"version\":6},"
            + "{\"key\":\"batch/b\",\"value\":\"2\",\"version\":6},"
            + "{\"key\":\"early\",\"value\":\"in the snapshot\",\"version\":1},"
            + "{\"key\":\"late\",\"value\":\"in the log\",\"version\":8},"
            + "{\"key\":\"once\",\"value\":\"second\",\"version\":4}";

    @TempDir
    Path directory;

    @Test
    void keysVersionsHistoryAndSessionsSurviveTheMigration() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 1).withProcesses("n1")) {
            unpack(cluster.data("n1"));
            cluster.start();
            holdsTheOldData(cluster, "]");

            // A transaction is a log command of format 2.
            cluster.acknowledged("POST", "/txn", "{\"success\":[{\"op\":\"put\",\"key\":\"txn\",\"value\":\"1\"}]}");
            String identity = cluster.clusterId("n1");
            assertFalse(identity.isEmpty());
            assertTrue(Files.readAllLines(cluster.data("n1").resolve("node.properties"))
                    .contains("format=5"));

            cluster.kill("n1");
            cluster.node("n1").runEmbedded();
            cluster.start();
            holdsTheOldData(cluster, ",{\"key\":\"txn\",\"value\":\"1\",");
            assertEquals(identity, cluster.clusterId("n1"));
        }
    }

    private static void holdsTheOldData(TestCluster cluster, String afterOldKeys) throws Exception {
        cluster.await(
                "the key to expire", () -> cluster.get("n1", "/key/expired").statusCode() == 404);
        HttpResponse<String> again = cluster.acknowledged("PUT", "/key/once", "first", "Idempotency-Key", "old:1");
        assertEquals("{\"version\":2,\"created\":true}", again.body());
        assertEquals("true", again.headers().firstValue("Minos-Repeated").orElseThrow());

        String keys = cluster.read("n1", "/key").body();
        assertTrue(keys.startsWith(KEYS + afterOldKeys), keys);
        BlockingQueue<String> events = cluster.watch("n1", "after=0");
        for (String expected : HISTORY) {
            String event = events.poll(60, TimeUnit.SECONDS);
            assertTrue(event != null && event.contains(expected), expected + " expected: " + event);
        }
    }

    private void unpack(Path data) throws Exception {
        Path zip = directory.resolve("data.zip");
        try (InputStream in = MigrationIT.class.getResourceAsStream("format-1-data.zip")) {
            Files.copy(Objects.requireNonNull(in), zip);
        }
        try (FileSystem files = FileSystems.newFileSystem(zip)) {
            DataFiles.copy(files.getPath("/"), data);
        }
    }
}
