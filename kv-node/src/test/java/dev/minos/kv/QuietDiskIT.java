package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Write;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Large values go away, and nothing is written afterwards. */
@TakesLong
final class QuietDiskIT {
    private static final int VALUES = 80;
    private static final String SHORT_HISTORY = "--watch-history=10";

    @TempDir
    Path directory;

    @Test
    void everyMemberShrinksAlsoAfterAManualSnapshotOrAnAbsence() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 3, SHORT_HISTORY)) {
            fill(cluster);
            String away = cluster.follower();
            cluster.stop(away);
            cluster.acknowledged("DELETE", "/key?prefix=big", "");
            cluster.put("kept", "value");
            for (String id : cluster.allBut(away)) {
                cluster.awaitStale(id, "kept", "value");
                assertEquals(200, cluster.send(id, "POST", "/snapshot", "").statusCode());
            }
            awaitAtMost(cluster, cluster.allBut(away), 24);
            cluster.launch(away);
            cluster.awaitStale(away, "kept", "value");
            awaitAtMost(cluster, List.of(away), 24);
        }
    }

    @Test
    void severalGroupsShrinkAfterOverwritesAndSingleDeletes() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1, SHORT_HISTORY, "--groups=3")) {
            fill(cluster);
            for (int i = 0; i < VALUES; i++) {
                cluster.acknowledged(i % 2 == 0 ? "PUT" : "DELETE", "/key/big" + i, i % 2 == 0 ? "small" : "");
            }
            awaitAtMost(cluster, cluster.ids(), 24);
        }
    }

    @Test
    void aRestartForgetsNeitherTheGarbageNorTheWatchHistory() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            fill(cluster);
            cluster.acknowledged("DELETE", "/key?prefix=big", "");
            long forgotten = forgottenUpTo(cluster);
            for (int restart = 0; restart < 2; restart++) {
                cluster.stop("n1");
                cluster.launch("n1");
                cluster.awaitReady("n1");
                awaitAtMost(cluster, cluster.ids(), 90);
                assertEquals(forgotten, forgottenUpTo(cluster));
            }
        }
    }

    private static long forgottenUpTo(TestCluster cluster) {
        return Objects.requireNonNull(
                ((EmbeddedNode) cluster.node("n1").run()).firstGroup().read(store -> store.forgottenUpTo()));
    }

    private static void fill(TestCluster cluster) {
        Random random = new Random(1);
        byte[] value = new byte[1_000_000];
        try (KvClient kv = KvClient.builder(cluster.node("n1").http)
                .deadline(Duration.ofSeconds(30))
                .build()) {
            for (int i = 0; i < VALUES; i++) {
                random.nextBytes(value);
                assertTrue(kv.write(Write.put(Bytes.of("big" + i), Bytes.of(value)))
                        .isDone());
            }
        }
    }

    private static void awaitAtMost(TestCluster cluster, List<String> ids, long mib) {
        for (String id : ids) {
            cluster.await(id + " to shrink to " + mib + " MiB", Duration.ofSeconds(30), () -> mib(cluster, id) <= mib);
        }
    }

    private static long mib(TestCluster cluster, String id) throws IOException {
        return DiskUseIT.size(cluster.data(id).toFile(), "", new HashSet<>()) >> 20;
    }
}
