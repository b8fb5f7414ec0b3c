package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.language.Trouble;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WatchStatusIT {
    private static final Duration SOON = Duration.ofSeconds(12);

    @Test
    @TakesLong
    void aQuietStoreIsToldFromABlackHoleAndFromANodeWithoutALeader(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 3);
                ProxiedCluster network = new ProxiedCluster(cluster)) {
            network.launchAll();
            String leader = cluster.leader();
            String follower = cluster.follower();
            try (KvClient first = network.client(List.of(leader));
                    KvClient second = network.client(List.of(follower));
                    Watch atLeader = first.watch("quiet/");
                    Watch atFollower = second.watch("quiet/")) {
                long version = first.put("other", "v");
                for (int tenth = 0; tenth < 130; tenth++) {
                    assertEquals(List.of(), atLeader.nextTransaction(Duration.ofMillis(100)));
                    assertTrue(atLeader.status().connected(), "a quiet store");
                }
                assertTrue(
                        atFollower.status().indexes().get(0) >= version,
                        atFollower.status().toString());

                network.separate(ProxiedCluster.CLIENT, new Trouble.Cut());
                cluster.await(
                        "the black hole to show", SOON, () -> !atLeader.status().connected());
                Duration silence = atLeader.status().silence();
                assertTrue(silence.toSeconds() >= 3 && silence.toSeconds() < 5, silence::toString);
                network.heal();
                cluster.await(
                        "both to connect",
                        () -> atLeader.status().connected()
                                && atFollower.status().connected());

                network.separate(leader, new Trouble.Cut());
                network.separate(follower, new Trouble.Cut());
                cluster.await(
                        "both to notice",
                        SOON,
                        () -> !atLeader.status().connected()
                                && !atFollower.status().connected());
                for (int tenth = 0; tenth < 30; tenth++) {
                    assertEquals(List.of(), atLeader.nextTransaction(Duration.ofMillis(100)));
                    assertFalse(
                            atLeader.status().connected() || atFollower.status().connected(), "a declined watch");
                }
                network.heal();
                cluster.put("quiet/k", "v");
                Event event = atFollower.nextTransaction(Duration.ofSeconds(30)).get(0);
                assertTrue(atFollower.status().connected());
                assertTrue(atFollower.status().indexes().get(0) >= event.version());
            }
        }
    }
}
