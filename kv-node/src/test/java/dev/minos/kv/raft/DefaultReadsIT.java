package dev.minos.kv.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader that no longer hears from its quorum. The longest election timeout keeps it from stepping down meanwhile. */
final class DefaultReadsIT {
    private static final Duration SHORTEST = Duration.ofMillis(300);
    private static final String ELECTION = "--election-timeout=" + SHORTEST.toMillis() + "ms..20s";

    @TempDir
    Path directory;

    @Test
    @TakesLong
    void itDoesNotAnswerAloneOnceAnotherCanHaveBeenElected() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 2, ELECTION)) {
            assertNotEquals(200, readAtTheLoneLeader(cluster));
        }
    }

    @Test
    @TakesLong
    void itDoesWithALongerLease() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 2, ELECTION, "--leader-lease=1m")) {
            assertEquals(200, readAtTheLoneLeader(cluster));
        }
    }

    @Test
    @TakesLong
    void aReadAfterTheLeaseIsConfirmedInsteadOfRefused() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 2, ELECTION, "--leader-lease=0ms")) {
            cluster.put("k", "1");
            assertEquals(200, cluster.get(cluster.leader(), "/key/k").statusCode());
            assertEquals(200, cluster.get(cluster.leader(), "/v1/kv/k").statusCode());
            assertEquals(200, cluster.get(cluster.leader(), "/health").statusCode());
        }
    }

    private static int readAtTheLoneLeader(TestCluster cluster) throws Exception {
        cluster.put("k", "1");
        String leader = cluster.leader();
        cluster.stop(cluster.allBut(leader));
        long stopped = System.nanoTime();
        cluster.await("an election timeout to pass", () -> System.nanoTime() - stopped > SHORTEST.toNanos());
        return cluster.get(leader, "/key/k").statusCode();
    }
}
