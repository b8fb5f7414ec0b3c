package dev.minos.kv.raft;

import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.failpoint.Point;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.fixture.TestNode;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Delays each failpoint by half, just over, and three times each timeout, under writes that do not wait for each other.
 * With each delay, a node joins, and where it concerns elections, the leadership moves.
 *
 * <p>{@code -Dminos.delayed=REGEX} selects cases by names such as {@code log-sync 2000}.
 */
final class DelayedFailpointsIT {
    /** The least election timeout, the silence after which a connection is replaced, and the write timeout. */
    private static final List<Long> TIMEOUTS_MILLIS = List.of(500L, 2000L, 5000L);

    private static final List<Double> FACTORS = List.of(0.5, 1.15, 3.0);

    @TempDir
    Path directory;

    static Stream<Arguments> cases() {
        String selected = System.getProperty("minos.delayed", ".*");
        return Stream.of(Point.values())
                .flatMap(point -> TIMEOUTS_MILLIS.stream()
                        .filter(timeout -> (point.text() + " " + timeout).matches(selected))
                        .map(timeout -> Arguments.of(point, timeout)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    @TakesLong
    void commitsAdvanceJoinsEndAndLeasesHold(Point point, long timeoutMillis) throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 3)) {
            cluster.ids().forEach(id -> cluster.node(id).runWithFailpoints());
            cluster.start();
            List<String> founders = cluster.ids();
            for (String id : founders) {
                // A joiner is then sent a snapshot.
                cluster.await(
                        "a snapshot",
                        () -> cluster.send(id, "POST", "/snapshot", "").statusCode() == 200);
            }
            try (SteadyClients clients = new SteadyClients(cluster)) {
                for (double factor : FACTORS) {
                    new Trial(cluster, founders, point, Duration.ofMillis(Math.round(factor * timeoutMillis))).run();
                    clients.assertLeaseHolds();
                }
            }
        }
    }

    private record Trial(TestCluster cluster, List<String> founders, Point point, Duration delay) {
        void run() throws Exception {
            String leader = cluster.leader();
            String joiner = launchJoiner();
            List<String> followers =
                    founders.stream().filter(id -> !id.equals(leader)).toList();
            // No leader can hold a majority whose messages take longer than an election. Disks and snapshots may all be
            // slow.
            boolean slowsMajority = point == Point.LOG_SYNC || point == Point.SNAPSHOT_CHUNKS;
            List<String> slowed = new ArrayList<>(slowsMajority ? followers : followers.subList(0, 1));
            slowed.add(joiner);
            for (String id : slowed) {
                cluster.rules(
                        id,
                        "PUT",
                        "/slow",
                        "{\"point\":\"%s\",\"action\":\"delay\",\"millis\":%d}"
                                .formatted(point.text(), delay.toMillis()));
            }

            awaitCommits(founders);
            if (point == Point.VOTES || point == Point.ELECTIONS) {
                followers.forEach(this::provokeElection);
            }
            boolean isAdded = join(joiner);
            // A learner may be given up if it is silent for three election timeouts, or if a few syncs take it 15 s.
            assertTrue(
                    isAdded || delay.compareTo(Duration.ofSeconds(point == Point.APPENDS ? 1 : 5)) >= 0,
                    describe(joiner + " is added"));
            awaitCommits(founders);

            for (String id : slowed) {
                cluster.rules(id, "DELETE", "", null);
            }
            cluster.change("/remove", "{\"id\":\"" + joiner + "\"}");
            cluster.kill(joiner);
            // The next trial must not begin with the backlog of this one.
            long newest = founders.stream().mapToLong(cluster::applied).max().orElseThrow();
            cluster.await(
                    describe("the founders catch up afterwards"),
                    patience(),
                    () -> founders.stream().allMatch(id -> cluster.applied(id) >= newest));
        }

        private String launchJoiner() throws IOException {
            String id = "n" + (cluster.ids().size() + 1);
            cluster.add(id).runWithFailpoints();
            cluster.launchAmong(
                    id,
                    Stream.concat(founders.stream(), Stream.of(id))
                            .map(cluster::node)
                            .toArray(TestNode[]::new));
            cluster.await(id + " to wait for its join", () -> cluster.status(id).contains("\"members\":[]"));
            return id;
        }

        /** The slowed nodes must get further too. One that takes a batch in 15 s is slower than the writers, and stays behind. */
        private void awaitCommits(List<String> nodes) {
            long newest = nodes.stream().mapToLong(cluster::applied).max().orElseThrow();
            long mostAhead = isSlowerThanWriters() ? 200 : Integer.MAX_VALUE;
            Map<String, Long> goals = nodes.stream()
                    .collect(toMap(id -> id, id -> Math.min(newest + 15, cluster.applied(id) + mostAhead)));
            cluster.await(
                    describe("commits advance"),
                    patience(),
                    () -> nodes.stream().allMatch(id -> cluster.applied(id) >= goals.getOrDefault(id, newest)));
        }

        private boolean isSlowerThanWriters() {
            return point == Point.APPENDS && delay.toSeconds() >= 15;
        }

        /** A transfer to a slowed node may fail, but the cluster must go on. */
        private void provokeElection(String candidate) {
            cluster.await(
                    describe("a transfer ends"),
                    () -> cluster.send(cluster.leader(), "POST", "/transfer", "{\"to\":\"" + candidate + "\"}")
                                    .statusCode()
                            != 409);
            awaitCommits(founders);
        }

        /** Returns whether the join has ended with a new member. An election on a busy machine ends one too, so it is repeated. */
        private boolean join(String id) throws IOException {
            String request = "{\"id\":\"" + id + "\",\"raft\":\"" + cluster.node(id).raft + "\"}";
            for (int attempt = 0; attempt < 2; attempt++) {
                cluster.await(describe("a join begins"), patience(), () -> {
                    for (String founder : founders) {
                        String reply =
                                cluster.send(founder, "POST", "/join", request).body();
                        if (reply.contains("\"members\"")
                                || reply.contains("join_failed")
                                || reply.contains("unknown_outcome")) {
                            return true;
                        }
                    }
                    return false;
                });
                cluster.await(
                        describe("the join ends"),
                        patience().multipliedBy(3),
                        () -> founders.stream()
                                .allMatch(founder -> cluster.status(founder).contains("\"joins\":[]")));
                // A leader whose commits are slow is not ready, so TestCluster would not find it.
                if (founders.stream()
                        .anyMatch(founder -> cluster.status(founder).contains("{\"id\":\"" + id + "\""))) {
                    return true;
                }
            }
            return false;
        }

        private Duration patience() {
            return delay.multipliedBy(6).plusSeconds(30);
        }

        private String describe(String expectation) {
            return expectation + " while " + point.text() + " takes " + delay.toMillis() + " ms";
        }
    }
}
