package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.clock.ClockControl;
import dev.minos.fault.internal.process.LocalClock;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What has a time to live, while the wall clocks of the nodes jump by more than that. */
final class ClockJumpIT {
    private static final Duration TTL = Duration.ofHours(1);

    private final Map<String, ClockControl> clocks = new HashMap<>();
    private final List<Long> pids = new ArrayList<>();

    @Test
    @TakesLong
    void keysLeasesAndSessionsOutlastJumpsElectionsAndRestarts(@TempDir Path directory) throws Exception {
        assumeTrue(LocalClock.obstacle() == null, LocalClock::obstacle);
        try (TestCluster cluster = TestCluster.prepare(directory, 2)) {
            for (String id : cluster.ids()) {
                ClockControl clock = new ClockControl(LocalClock.at(directory.resolve(id + ".clock")));
                clock.set(Duration.ZERO);
                clocks.put(id, clock);
                List<String> command = new ArrayList<>(List.of("env"));
                clock.environment().forEach((name, value) -> command.add(name + "=" + value));
                cluster.node(id).runUnder(command);
            }
            start(cluster);
            cluster.acknowledged("PUT", "/key/own?ttl=1h", "v");
            String lease = field(cluster.acknowledged("POST", "/lease?ttl=1h", ""), "lease");
            cluster.acknowledged("PUT", "/key/leased?lease=" + lease, "v");
            String session = field(
                    cluster.acknowledged("PUT", "/v1/session/create", "{\"TTL\":\"30m\",\"Behavior\":\"delete\"}"),
                    "ID");
            cluster.acknowledged("PUT", "/v1/kv/locked?acquire=" + session, "v");

            jump(cluster, cluster.leader(), Duration.ofDays(1));
            String next = cluster.follower();
            clock(next).set(Duration.ofDays(2));
            cluster.makeLeader(next);
            jump(cluster, next, Duration.ofDays(2));
            jump(cluster, next, Duration.ofDays(-1));

            for (String id : cluster.ids()) {
                cluster.kill(id);
                clock(id).set(Duration.ofDays(3));
            }
            start(cluster);
            jump(cluster, cluster.leader(), Duration.ofDays(3));
        } finally {
            for (long pid : pids) {
                LocalClock.sweep(pid, null);
            }
        }
    }

    private ClockControl clock(String node) {
        return Objects.requireNonNull(clocks.get(node));
    }

    private void start(TestCluster cluster) throws Exception {
        cluster.start();
        cluster.ids().forEach(id -> pids.add(cluster.node(id).process().pid()));
    }

    /** A key that expires after the jump shows that the leader has looked for what is due. */
    private void jump(TestCluster cluster, String node, Duration ahead) throws IOException {
        clock(node).set(ahead);
        cluster.acknowledged("PUT", "/key/brief?ttl=100ms", "v");
        cluster.await(
                "a brief key to expire", () -> cluster.read(node, "/key/brief").statusCode() == 404);
        for (String key : List.of("own", "leased", "locked")) {
            assertEquals(200, cluster.read(node, "/key/" + key).statusCode(), key + " at " + ahead);
        }
        Instant expires = Instant.parse(cluster.read(node, "/key/own")
                .headers()
                .firstValue("Minos-Expires")
                .orElseThrow());
        Duration left = Duration.between(Instant.now().plus(ahead), expires);
        assertTrue(!left.isNegative() && left.compareTo(TTL.plusSeconds(1)) <= 0, left + " left at " + ahead);
    }

    private static String field(HttpResponse<String> response, String name) {
        return response.body().replaceAll(".*\"" + name + "\":\"?([\\w-]+).*", "$1");
    }
}
