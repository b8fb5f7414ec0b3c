package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Write;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.raft.KvGroup;
import dev.minos.testing.TakesLong;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The terms of the manual's bound, under overwrites. One client writes, so few entries wait to be applied. */
@TakesLong
final class DiskUseIT {
    private static final long MIB = 1 << 20;
    private static final long QUOTA = 16 * MIB;
    private static final long LOG = 2 * QUOTA + 32 * MIB;

    enum Course {
        ALONE,
        FOLLOWER_DOWN,
        MANUAL_SNAPSHOTS
    }

    private final Random random = new Random(1);

    @ParameterizedTest
    @CsvSource({
        "1000000, 100000, ALONE",
        "50000, 100, ALONE",
        "300000, 10, FOLLOWER_DOWN",
        "1000000, 10, MANUAL_SNAPSHOTS"
    })
    void overwritesStayWithinTheBound(int valueBytes, long history, Course course, @TempDir Path directory)
            throws Exception {
        long state = Math.max(32 * MIB, QUOTA + Math.min(64 * MIB, history * valueBytes));
        long copy = state * 3 / 2 + 32 * MIB;
        String[] flags = {"--quota=" + QUOTA, "--watch-history=" + history};
        try (TestCluster cluster = TestCluster.embedded(directory, course == Course.ALONE ? 1 : 3, flags);
                KvClient kv = KvClient.builder(cluster.node("n1").http)
                        .deadline(Duration.ofSeconds(30))
                        .build()) {
            if (course != Course.ALONE) {
                cluster.makeLeader("n1");
                cluster.stop("n3");
            }
            for (int i = 0; i < 160 * MIB / valueBytes; i++) {
                overwrite(kv, valueBytes);
                if (course == Course.MANUAL_SNAPSHOTS && i % 8 == 0) {
                    cluster.change("/snapshot", "");
                }
                assertWithin(cluster, LOG, 4 * copy);
            }
            if (course == Course.FOLLOWER_DOWN) {
                cluster.launch("n3");
                for (int i = 0; i < 64 * MIB / valueBytes; i++) {
                    overwrite(kv, valueBytes);
                    assertWithin(cluster, LOG + 14 * QUOTA + 2 * copy, 5 * copy);
                }
                cluster.put("last", "write");
                cluster.awaitStale("n3", "last", "write");
                assertTrue(cluster.firstLogIndex("n3") != 0, "it caught up by a snapshot");
            }
        }
    }

    @Test
    void aFollowerWhoseStoreHangsStopsTakingEntriesAndRecovers(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 3, "--quota=" + QUOTA, "--watch-history=10");
                KvClient kv = KvClient.connect(cluster.node(cluster.leader()).http)) {
            String follower = cluster.follower();
            KvGroup group = ((EmbeddedNode) cluster.node(follower).run()).firstGroup();
            CompletableFuture<Boolean> repaired = new CompletableFuture<>();
            long hangsAt = group.appliedIndex() + 10;
            // The applying thread completes this future.
            group.awaitApplied(hangsAt).thenRun(repaired::join);
            try {
                for (int i = 0; i < 160; i++) {
                    overwrite(kv, 1_000_000);
                    assertWithin(cluster, LOG + 64 * MIB, 5 * 80 * MIB);
                }
                assertTrue(group.appliedIndex() <= hangsAt, "the store hung");
            } finally {
                repaired.complete(true);
            }
            cluster.put("last", "write");
            cluster.awaitStale(follower, "last", "write");
        }
    }

    private void overwrite(KvClient kv, int valueBytes) {
        byte[] value = new byte[valueBytes];
        random.nextBytes(value);
        Bytes key = Bytes.of("k" + random.nextInt(1_000_000 / valueBytes));
        assertTrue(kv.write(Write.put(key, Bytes.of(value))).isDone());
    }

    private void assertWithin(TestCluster cluster, long logBound, long restBound) throws IOException {
        for (String id : cluster.ids()) {
            Set<Object> counted = new HashSet<>();
            long log = size(cluster.data(id).toFile(), "log_", counted);
            long rest = size(cluster.data(id).toFile(), "", counted);
            assertTrue(log <= logBound, id + " has " + log / MIB + " MiB of log");
            assertTrue(rest <= restBound, id + " has " + rest / MIB + " MiB besides its log");
        }
    }

    /** Counts a file once, however many hard links it has. */
    static long size(File file, String prefix, Set<Object> counted) throws IOException {
        File[] children = file.listFiles();
        if (children != null) {
            long sum = 0;
            for (File child : children) {
                sum += size(child, prefix, counted);
            }
            return sum;
        }
        try {
            BasicFileAttributes found = Files.readAttributes(file.toPath(), BasicFileAttributes.class);
            return file.getName().startsWith(prefix) && counted.add(found.fileKey()) ? found.size() : 0;
        } catch (NoSuchFileException deletedMeanwhile) {
            return 0;
        }
    }
}
