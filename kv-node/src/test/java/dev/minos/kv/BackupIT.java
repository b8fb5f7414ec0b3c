package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.client.Backup;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.ClusterStatus;
import dev.minos.kv.client.Entry;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Level;
import dev.minos.kv.client.Write;
import dev.minos.kv.fixture.DataFiles;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup under load, and the clusters that are restored from it. */
final class BackupIT {
    private static final int WRITERS = 4;

    @TempDir
    Path directory;

    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private Map<String, Long> beforeBackup = Map.of();
    private long lease;
    private long highestRestored;
    private long highestRestoredLease;
    private String oldIdentity = "";

    @Test
    void everyWriteAcknowledgedBeforeTheBackupIsRestored() throws Exception {
        Path file = directory.resolve("under-load.backup");
        Path later = directory.resolve("later.backup");
        try (TestCluster source =
                TestCluster.embedded(folder("source"), 2, "--groups", "2", "--election-timeout", "2s..4s")) {
            backUpUnderLoad(source, file);
            try (KvClient kv = client(source, "n1")) {
                kv.cluster().backup(later);
                ClusterStatus status = kv.cluster().status();
                assertEquals(
                        List.of("n1", "n2"),
                        status.members().stream().map(ClusterStatus.Member::id).toList());
                oldIdentity = source.clusterId("n1");
                assertEquals(oldIdentity, status.cluster());
            }
            source.await("the frozen stores to be deleted", () -> !hasFrozenStore(source));
        }

        String first;
        try (TestCluster restored = TestCluster.prepare(folder("three"), 3)) {
            restore(file, restored, "n1");
            restore(file, restored, "n2");
            restore(later, restored, "n3");
            restored.launch("n1");
            restored.launch("n2");
            assertRestored(restored, "n2");
            first = restored.clusterId("n2");

            restored.launch("n3");
            assertEquals(65, restored.awaitExit("n3"));
            assertTrue(restored.output("n3").contains("restore the same backup on every node"), restored.output("n3"));

            DataFiles.delete(restored.data("n3"));
            restore(file, restored, "n3");
            restored.launch("n3");
            restored.put("late", "founder");
            restored.awaitStale("n3", "late", "founder");
        }

        try (TestCluster restored = TestCluster.prepare(folder("one"), 1)) {
            restore(file, restored, "n1");
            restored.launchAlone("n1");
            restored.awaitHealthy("n1");
            assertNotEquals(first, restored.clusterId("n1"));
            restored.join("n2", "n1", "--groups", "2");
            assertRestored(restored, "n2");
        }
    }

    @Test
    @TakesLong
    void aBackupReplacesOnlyOneOfTheSameCluster() throws Exception {
        Path file = Files.createFile(directory.resolve("nightly"));
        Path notes = Files.writeString(directory.resolve("notes"), "no backup");
        try (TestCluster real = TestCluster.embedded(folder("real"), 1);
                KvClient kv = client(real, "n1")) {
            kv.cluster().backup(file);
            kv.put("k", "precious");
            long bytes = kv.cluster().backup(file).bytes();
            assertEquals(bytes, Files.size(file));
            assertThrows(IOException.class, () -> kv.cluster().backup(notes));
        }
        byte[] good = Files.readAllBytes(file);
        try (TestCluster empty = TestCluster.embedded(folder("empty"), 1);
                KvClient kv = client(empty, "n1")) {
            assertThrows(IOException.class, () -> kv.cluster().backup(file));
        }
        assertArrayEquals(good, Files.readAllBytes(file));
        assertEquals("no backup", Files.readString(notes));
    }

    @Test
    @TakesLong
    void aRestoredClusterThatStoppedBeforeItsFirstElectionNeedsNoListOfMembers() throws Exception {
        Path file = directory.resolve("small.backup");
        try (TestCluster source = TestCluster.embedded(folder("source"), 1, "--groups", "2");
                KvClient kv = client(source, "n1")) {
            kv.put("k", "1");
            kv.cluster().backup(file);
        }
        try (TestCluster restored = TestCluster.prepare(folder("two"), 2);
                TestCluster unreachable = TestCluster.prepare(folder("unreachable"), 2)) {
            for (String id : restored.ids()) {
                restore(file, restored, id);
                // The nodes meet over HTTP, but cannot ask each other for votes.
                String other = restored.allBut(id).get(0);
                unreachable.node(other).http = restored.node(other).http;
                restored.launchAmong(id, restored.node(id), unreachable.node(other));
            }
            for (String id : restored.ids()) {
                restored.await(id + " to start", () -> restored.status(id).contains("\"role\""));
            }
            restored.stop(restored.ids());

            DataFiles.makeAsOlderBuild(restored.data("n1"));
            // 0.5.0 stored no members before the first election, and no copy of them.
            try (Stream<Path> groups = Files.list(restored.data("n1").resolve("raft"))) {
                for (Path group : groups.toList()) {
                    Files.delete(group.resolve("current/raft-meta.conf"));
                    Files.delete(group.resolve("current/raft-meta.tmp"));
                }
            }
            restored.start().put("later", "2");
            restored.awaitStale("n1", "k", "1");
        }
    }

    private void backUpUnderLoad(TestCluster source, Path file) throws Exception {
        AtomicBoolean stop = new AtomicBoolean();
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        try (KvClient kv = client(source, "n1");
                KvClient follower = client(source, source.follower())) {
            lease = kv.grantLease(Duration.ofHours(1), Bytes.of("leased"));
            kv.write(Write.put("leased", "held").withLease(lease));
            List<Future<?>> writers = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                String prefix = "{w" + i + "}/";
                writers.add(threads.submit(() -> {
                    for (int n = 0; !stop.get(); n++) {
                        acknowledged.put(prefix + n, kv.put(prefix + n, valueOf(prefix + n)));
                    }
                }));
            }
            source.await("writes", () -> acknowledged.size() >= 200);
            beforeBackup = Map.copyOf(acknowledged);
            Backup backup = follower.cluster().backup(file);
            assertEquals(Files.size(file), backup.bytes());
            int then = acknowledged.size();
            source.await("writes after the backup", () -> acknowledged.size() >= then + 4 * WRITERS);
            stop.set(true);
            for (Future<?> writer : writers) {
                writer.get();
            }
        } finally {
            stop.set(true);
            threads.shutdownNow();
        }
    }

    private void assertRestored(TestCluster restored, String id) throws Exception {
        restored.awaitHealthy(id);
        try (KvClient kv = client(restored, id)) {
            Map<String, Long> found = new HashMap<>();
            for (Entry entry : kv.list(Bytes.of("{w"), Level.CONSISTENT)) {
                assertEquals(valueOf(entry.key().text()), entry.value().text());
                found.put(entry.key().text(), entry.version());
            }
            beforeBackup.forEach((key, version) -> assertEquals(version, found.get(key), key));
            // A writer's keys are in one group and written in order, so one moment holds a prefix of them.
            for (String key : found.keySet()) {
                int slash = key.indexOf('/') + 1;
                int n = Integer.parseInt(key.substring(slash));
                assertTrue(n == 0 || found.containsKey(key.substring(0, slash) + (n - 1)), key);
            }
            assertTrue(kv.get("leased").isPresent());
            assertTrue(kv.revokeLease(lease));
            assertTrue(kv.get("leased").isEmpty(), "the key was still attached to its lease");

            long highest = Math.max(highestRestored, Collections.max(acknowledged.values()));
            for (int i = 0; i < WRITERS; i++) {
                long version = kv.put("{w" + i + "}/0", "new");
                assertTrue(
                        version > highest, "versions exceed those issued after the backup and after earlier restores");
                highestRestored = Math.max(highestRestored, version);
            }
            long granted = kv.grantLease(Duration.ofHours(1), Bytes.of("leased"));
            assertTrue(granted > lease && granted > highestRestoredLease);
            highestRestoredLease = granted;
        }
        assertFalse(restored.clusterId(id).isEmpty());
        assertNotEquals(oldIdentity, restored.clusterId(id));
    }

    private static String valueOf(String key) {
        return key.repeat(100);
    }

    private static boolean hasFrozenStore(TestCluster cluster) throws IOException {
        for (String id : cluster.ids()) {
            try (Stream<Path> files = Files.walk(cluster.data(id).resolve("raft"), 3)) {
                if (files.anyMatch(path -> String.valueOf(path.getFileName()).startsWith("backup-"))) {
                    return true;
                }
            } catch (java.io.UncheckedIOException beingDeleted) {
                return true;
            }
        }
        return false;
    }

    private static void restore(Path file, TestCluster cluster, String id) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            assertEquals(2, Restore.run(in, "the backup", cluster.data(id), id).groups());
        }
    }

    private static KvClient client(TestCluster cluster, String id) {
        return KvClient.builder(cluster.node(id).http)
                .deadline(Duration.ofSeconds(60))
                .build();
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectory(directory.resolve(name));
    }
}
