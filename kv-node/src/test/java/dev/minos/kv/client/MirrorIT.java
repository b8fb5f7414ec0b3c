package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MirrorIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void aMirrorFollowsItsPrefixAndBeginsAgainAfterACompaction(String groups, @TempDir Path directory)
            throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1, "--groups", groups, "--watch-history", "20");
                KvClient kv = KvClient.builder(cluster.node("n1").http)
                        .deadline(PATIENCE)
                        .build()) {
            long version = kv.put("{a}/kept", "1");
            Mirror mirror = kv.mirror("{a}/");
            try (mirror) {
                Mirror.Snapshot first = mirror.snapshot();
                assertEquals(
                        new Mirror.Value(Bytes.of("1"), version), first.keys().get(Bytes.of("{a}/kept")));
                assertTrue(mirror.status().connected());
                kv.put("other", "v");
                assertSame(first, mirror.awaitChange(first, Duration.ofMillis(50)));

                for (int i = 0; i < 15; i++) {
                    Mirror.Snapshot before = mirror.snapshot();
                    kv.txn(Txn.of(Op.put("{a}/x/" + i, "v"), Op.put("{a}/x/twin" + i, "v")));
                    assertEquals(
                            3 + 2 * i,
                            mirror.awaitChange(before, PATIENCE).keys().size());
                }
                assertEquals(1, first.keys().size());

                // The history cannot hold these deletions, so the watch ends as compacted.
                Mirror.Snapshot full = mirror.snapshot();
                assertEquals(30, kv.deletePrefix("{a}/x/"));
                assertEquals(
                        first.keys(),
                        mirror.awaitChange(full, ChronoUnit.FOREVER.getDuration())
                                .keys());

                long last = kv.put("{a}/kept", "2");
                cluster.await(
                        "its own write",
                        () -> mirror.status().indexes().stream().anyMatch(at -> at >= last));
                assertEquals(Optional.of(Bytes.of("2")), mirror.snapshot().value("{a}/kept"));
                assertEquals(Integer.parseInt(groups), mirror.status().indexes().size());
            }
            assertThrows(IllegalStateException.class, mirror::snapshot);
            assertFalse(mirror.status().connected());
        }
    }
}
