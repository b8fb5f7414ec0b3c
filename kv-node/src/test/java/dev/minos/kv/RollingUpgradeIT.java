package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.cluster.BuildVersion;
import dev.minos.kv.fixture.FreePorts;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.fixture.TestNode;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Upgrades from the previous release, and from the last ones with formats 1 to 3. {@code compat/build} builds them. */
@Execution(ExecutionMode.CONCURRENT)
final class RollingUpgradeIT {
    @TempDir
    Path directory;

    @Test
    @TakesLong
    void aClusterOfThePreviousReleaseKeepsItsWritesAndItsIdentity() throws Exception {
        upgradeWithSharedEntries(build("minos.old.classpath", "MINOS_OLD_CLASSPATH", "the previous release"));
    }

    @Test
    @TakesLong
    void format4BeginsWithTheLastMemberOfFormat3AndNoWriteIsLost() throws Exception {
        upgradeWithSharedEntries(format3());
    }

    @Test
    @TakesLong
    void eventIdsAndRetriesWorkAtEveryMemberDuringAnUpgrade() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 3)) {
            start(cluster, build("minos.old.classpath", "MINOS_OLD_CLASSPATH", "the previous release"));
            Map<String, String> written = new HashMap<>();
            for (String upgraded : cluster.ids()) {
                upgradeEmbedded(cluster, upgraded);
                for (String leader : cluster.ids()) {
                    cluster.makeLeader(leader);
                    written.put("client:" + (written.size() + 1), "");
                    written.replaceAll((retry, first) -> {
                        String body = cluster.acknowledged("PUT", "/key/k?ttl=1h", "v", "Idempotency-Key", retry)
                                .body();
                        assertTrue(first.isEmpty() || first.equals(body), first + " and " + body);
                        return body;
                    });
                }
                String id = firstEventId(cluster, upgraded);
                for (String other : cluster.ids()) {
                    assertEquals(
                            "open",
                            cluster.watchUntilItEnds(other, "", "Last-Event-ID", id)
                                    .poll(30, TimeUnit.SECONDS));
                }
            }
            cluster.await(
                    "ids that name the cluster",
                    () -> firstEventId(cluster, "n1").contains(":"));
        }
    }

    private static String firstEventId(TestCluster cluster, String id) throws InterruptedException {
        return String.valueOf(cluster.watch(id, "after=0").poll(30, TimeUnit.SECONDS))
                .split(" ", -1)[0];
    }

    private void upgradeWithSharedEntries(String previous) throws Exception {
        ExecutorService writers = Executors.newCachedThreadPool();
        AtomicBoolean isDone = new AtomicBoolean();
        try (TestCluster cluster = TestCluster.prepare(directory, 3)) {
            start(cluster, previous);
            cluster.await("an identity", () -> !cluster.clusterId("n1").isEmpty());
            String identity = cluster.clusterId("n1");
            String format = format(cluster, "n1");
            // Several at a time, so that members of the previous release apply entries that writes share.
            List<Future<Integer>> written = Stream.of(
                            "/key/load/a",
                            "/v1/kv/load/b",
                            "/v1/kv/load/c",
                            "/v1/kv/load/d",
                            "load/e",
                            "load/f",
                            "load/g")
                    .map(path -> writers.submit(() -> writeUntil(isDone, cluster, path)))
                    .toList();
            List<Future<List<String>>> granted = Stream.of("a", "b", "c")
                    .map(client -> writers.submit(() -> grantUntil(isDone, cluster, client)))
                    .toList();
            for (String id : cluster.ids()) {
                cluster.put("before-" + id, id);
                upgrade(cluster, id);
                cluster.makeLeader(id);
                assertReplicasAgree(cluster, id);
                if (!id.equals("n3")) {
                    assertEquals(format, format(cluster, id));
                }
            }
            cluster.await("the newest format", () -> format(cluster, "n1").equals("" + BuildVersion.FORMAT));
            assertReplicasAgree(cluster, "n3");
            restart(cluster, "n1");
            isDone.set(true);
            int count = 0;
            for (Future<Integer> each : written) {
                count += each.get();
            }
            List<String> leases = new ArrayList<>();
            for (Future<List<String>> each : granted) {
                leases.addAll(each.get());
            }
            assertEquals(leases.size(), Set.copyOf(leases).size(), "a lease was granted twice");

            for (String id : cluster.ids()) {
                cluster.await(
                        "the identity on " + id, () -> cluster.clusterId(id).equals(identity));
                for (String writer : cluster.ids()) {
                    assertEquals(
                            "{\"before-" + writer + "\":\"" + writer + "\"}",
                            cluster.read(id, "/key/before-" + writer).body());
                }
                String keys = cluster.get(id, "/v1/kv/load/?keys&stale").body();
                assertEquals(count, new ObjectMapper().readTree(keys).size(), id);
            }
        } finally {
            isDone.set(true);
            writers.shutdownNow();
        }
    }

    @Test
    @TakesLong
    void aMoveDuringTheUpgradeIsRecordedOnceTheLeaderIsUpgraded() throws Exception {
        String previous = format3();
        try (TestCluster cluster = TestCluster.prepare(directory, 3)) {
            cluster.ids().forEach(id -> cluster.node(id).runBuild(previous));
            cluster.launchAlone("n1");
            cluster.join("n2", "n1");
            cluster.join("n3", "n1");
            List.of("n2", "n3").forEach(cluster::awaitJoined);

            cluster.node("n3").http = "127.0.0.1:" + FreePorts.next();
            for (String id : List.of("n3", "n2", "n1")) {
                cluster.stop(id);
                cluster.node(id).runEmbedded();
                if (id.equals("n1")) {
                    cluster.launchAlone(id);
                } else {
                    cluster.join(id, "n1");
                }
                cluster.awaitReady(id);
            }
            for (String id : cluster.ids()) {
                cluster.awaitHealthy(id);
                cluster.await(
                        id + " to know the address", () -> cluster.status(id).contains(cluster.node("n3").http));
            }
        }
    }

    private static String format(TestCluster cluster, String id) {
        return cluster.status(id).replaceAll("(?s).*\"format\":(\\d+).*", "$1");
    }

    /** Returns the responses to grants. Each is sent twice, and must name the same lease both times. */
    private static List<String> grantUntil(AtomicBoolean isDone, TestCluster cluster, String client) {
        List<String> leases = new ArrayList<>();
        while (!isDone.get()) {
            String retry = client + ":" + (leases.size() + 1);
            String first = cluster.acknowledged("POST", "/lease?ttl=1h", "", "Idempotency-Key", retry)
                    .body();
            assertEquals(
                    first,
                    cluster.acknowledged("POST", "/lease?ttl=1h", "", "Idempotency-Key", retry)
                            .body());
            leases.add(first);
        }
        return leases;
    }

    /** Returns the number of acknowledged writes, each of a new key. A key in place of a path is written by transactions. */
    private static int writeUntil(AtomicBoolean isDone, TestCluster cluster, String path) {
        int count = 0;
        for (; !isDone.get(); count++) {
            if (path.startsWith("/")) {
                cluster.acknowledged("PUT", path + count, "1");
            } else {
                cluster.acknowledged(
                        "POST",
                        "/txn",
                        "{\"success\":[{\"op\":\"put\",\"key\":\"" + path + count + "\",\"value\":\"1\"}]}");
            }
        }
        return count;
    }

    @Test
    @TakesLong
    void format3BeginsWithTheLastMemberOfFormat2AndNoWriteIsLost() throws Exception {
        upgradeUnderLoad(format2());
    }

    @Test
    @TakesLong
    void format3BeginsWithTheLastMemberOfFormat1AndNoWriteIsLost() throws Exception {
        upgradeUnderLoad(format1());
    }

    private void upgradeUnderLoad(String old) throws Exception {
        ExecutorService writer = Executors.newSingleThreadExecutor();
        try (TestCluster cluster = TestCluster.prepare(directory, 3)) {
            start(cluster, old);
            AtomicBoolean isDone = new AtomicBoolean();
            Future<Integer> written = writer.submit(() -> writeUntil(isDone, cluster, "/key/load/"));
            upgradeEmbedded(cluster, "n1");
            upgradeEmbedded(cluster, "n2");
            cluster.await("n1 to lead and wait for n3", () -> {
                cluster.makeLeader("n1");
                return cluster.status("n1").contains("\"awaitingUpgrade\":[\"n3\"]");
            });
            for (String path : List.of("/v1/kv/early", "/v1/session/create", "/key/early?flags=1")) {
                cluster.await(
                        path, () -> cluster.send("n2", "PUT", path, "").body().contains("supports format 3"));
            }
            assertEquals(404, cluster.read("n3", "/key/early").statusCode());

            upgradeEmbedded(cluster, "n3");

            cluster.acknowledged("PUT", "/v1/kv/late?flags=7", "1");
            isDone.set(true);
            int count = written.get();
            assertTrue(count > 0);
            for (String id : cluster.ids()) {
                assertEquals(
                        List.of("7"), cluster.read(id, "/key/late").headers().allValues("Minos-Flags"));
                // That consistent read has brought the node up to date.
                String keys = cluster.get(id, "/v1/kv/load/?keys&stale").body();
                assertEquals(count, new ObjectMapper().readTree(keys).size(), id);
            }
            cluster.add("n4").runBuild(old);
            cluster.join("n4", "n1");
            assertEquals(69, cluster.awaitExit("n4"));
            assertTrue(cluster.log("n4").contains("n4 runs an older build"), cluster.log("n4"));
        } finally {
            writer.shutdownNow();
        }
    }

    /** It must not receive what it cannot read, although the cluster did not wait for it. */
    @Test
    @TakesLong
    void aLateFounderOfFormat2IsShutOutUntilItIsUpgraded() throws Exception {
        String previous = format2();
        try (TestCluster cluster = TestCluster.prepare(directory, 3)) {
            cluster.launch("n1");
            cluster.launch("n2");
            cluster.acknowledged("PUT", "/v1/kv/k?flags=7", "1");

            cluster.node("n3").runBuild(previous);
            cluster.launch("n3");
            cluster.await(
                    "n3 to hear of the cluster", () -> !cluster.clusterId("n3").isEmpty());
            cluster.acknowledged("PUT", "/v1/kv/k?flags=8", "2");
            assertEquals(-1, cluster.applied("n3"));

            upgradeEmbedded(cluster, "n3");
            assertEquals(List.of("8"), cluster.read("n3", "/key/k").headers().allValues("Minos-Flags"));
        }
    }

    @Test
    @TakesLong
    void aClusterKeepsItsWritesAndGetsAnIdentityWhenItsLastMemberIsUpgraded() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 3, "--groups", "2", "--listeners", "n3")) {
            start(cluster, format1());
            for (String id : List.of("n1", "n2")) {
                cluster.put("before-" + id, id);
                upgrade(cluster, id);
            }

            // The listener still runs format 1, and holds the gate also while it is down.
            cluster.put("mixed", "1");
            awaitTransaction(cluster, "\"error\":\"upgrade_pending\"");
            assertEquals("{\"mixed\":\"1\"}", cluster.read("n3", "/key/mixed").body());
            cluster.kill("n3");
            cluster.await(
                    "the leader to wait for n3",
                    () -> cluster.ids().stream()
                            .anyMatch(id -> cluster.status(id).contains("\"format\":1,\"awaitingUpgrade\":[\"n3\"]")));
            cluster.put("before-n3", "n3");
            assertEquals("", cluster.clusterId("n1") + cluster.clusterId("n2"));

            upgrade(cluster, "n3");
            cluster.await(
                    "one identity",
                    () -> !cluster.clusterId("n1").isEmpty()
                            && cluster.ids().stream()
                                            .map(cluster::clusterId)
                                            .distinct()
                                            .count()
                                    == 1);
            for (String id : cluster.ids()) {
                for (String writer : cluster.ids()) {
                    assertEquals(200, cluster.read(id, "/key/before-" + writer).statusCode());
                }
            }

            assertEquals(404, cluster.read("n3", "/key/t").statusCode());
            awaitTransaction(cluster, "\"succeeded\":true");

            cluster.kill("n3");
            cluster.node("n3").runBuild(format1());
            cluster.launch("n3");
            assertEquals(65, cluster.awaitExit("n3"));
            assertTrue(
                    cluster.log("n3").contains("has format " + BuildVersion.FORMAT + ", this release knows format 1"),
                    cluster.log("n3"));

            cluster.add("n4").runBuild(format1());
            cluster.join("n4", "n1");
            assertEquals(69, cluster.awaitExit("n4"));
            assertTrue(cluster.log("n4").contains("n4 runs an older build"), cluster.log("n4"));
        }
    }

    @Test
    @TakesLong
    void aMigratedNodeWithoutAnIdentityYetIsNotTakenOverByAnotherCluster() throws Exception {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        try (TestCluster mixed = TestCluster.prepare(directory, 2);
                TestCluster other = TestCluster.prepare(elsewhere, 1)) {
            start(mixed, format1());
            mixed.put("k", "mixed");
            mixed.read("n2", "/key/k");
            upgrade(mixed, "n2");
            mixed.kill("n1");
            String join = "{\"id\":\"n2\",\"addr\":\"" + mixed.node("n2").raft + "\"}";

            // The other cluster's leader is an n1 too, first of the old build and then of this one.
            start(other, format1());
            other.put("k", "other");
            // On a loaded machine the old leader may give up before it has sent anything.
            other.await("n2 to refuse", () -> {
                assertNotEquals(200, other.send("n1", "POST", "/join", join).statusCode());
                return mixed.log("n2").contains("refused a Raft request");
            });
            upgrade(other, "n1");
            assertFalse(other.clusterId("n1").isEmpty());
            assertEquals(409, other.send("n1", "POST", "/join", join).statusCode());

            assertEquals("", mixed.clusterId("n2"));
            upgrade(mixed, "n1");
            mixed.await("an identity", () -> !mixed.clusterId("n2").isEmpty());
            assertNotEquals(other.clusterId("n1"), mixed.clusterId("n2"));
            assertEquals("{\"k\":\"mixed\"}", mixed.read("n2", "/key/k").body());
        }
    }

    @Test
    @TakesLong
    void anUpgradedLeaderDoesNotAddAForeignOldNodeWhoseHttpAddressIsWrong() throws Exception {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        try (TestCluster cluster = TestCluster.prepare(directory, 2, "--listeners", "n2");
                TestCluster other = TestCluster.prepare(elsewhere, 0)) {
            start(cluster, format1());
            cluster.kill("n2");
            upgrade(cluster, "n1");
            TestNode foreign = other.add("n3");
            foreign.runBuild(format1());
            other.launchAlone("n3");
            other.awaitHealthy("n3");
            assertEquals(200, other.send("n3", "PUT", "/key/k", "own").statusCode());

            String join =
                    "{\"id\":\"n3\",\"addr\":\"" + foreign.raft + "\",\"http\":\"127.0.0.1:" + FreePorts.next() + "\"}";
            String refused = cluster.send("n1", "POST", "/join", join).body();
            assertTrue(refused.contains("n3 was not added: it must be reachable at"), refused);
            assertEquals("{\"k\":\"own\"}", other.read("n3", "/key/k").body());
        }
    }

    /** Runs commands whose implementation differs between the builds, and compares what each node then holds. */
    private static void assertReplicasAgree(TestCluster cluster, String round) {
        String lease =
                cluster.acknowledged("POST", "/lease?ttl=1h", "").body().replaceAll(".*\"lease\":(\\d+).*", "$1");
        cluster.acknowledged("PUT", "/key/t/leased?lease=" + lease, "1");
        cluster.acknowledged("PUT", "/key/t/deleted/1?ttl=1h", "1");
        cluster.change("/txn", """
                {"success": [{"op": "append", "key": "t/log", "value": "%s;"},
                             {"op": "append", "key": "t/leased", "value": "2"}]}
                """.formatted(round));
        cluster.acknowledged("DELETE", "/key?prefix=t/deleted/", "");
        cluster.acknowledged("DELETE", "/lease/" + lease, "");

        String log = cluster.read(round, "/key/t/log").body();
        assertTrue(log.endsWith(round + ";\"}"), log);
        for (String id : cluster.ids()) {
            assertEquals(log, cluster.read(id, "/key/t/log").body(), id);
            assertEquals(404, cluster.read(id, "/key/t/leased").statusCode(), id);
            assertEquals(404, cluster.read(id, "/key/t/deleted/1").statusCode(), id);
        }
    }

    /** Only n1 and n2 may lead. */
    private static void awaitTransaction(TestCluster cluster, String answer) throws Exception {
        String put = "{\"success\":[{\"op\":\"put\",\"key\":\"t\",\"value\":\"1\"}]}";
        cluster.await(
                answer,
                () -> cluster.send("n1", "POST", "/txn", put).body().contains(answer)
                        || cluster.send("n2", "POST", "/txn", put).body().contains(answer));
    }

    /** The class path of a release; the test is skipped without it. */
    private static String build(String property, String variable, String release) {
        String classPath = System.getProperty(property, Objects.requireNonNullElse(System.getenv(variable), ""));
        assumeTrue(!classPath.isBlank(), "set " + variable + " or -D" + property + " to the jars of " + release);
        return classPath;
    }

    private static String format3() {
        return build("minos.format3.classpath", "MINOS_FORMAT_3_CLASSPATH", "release 0.4.0");
    }

    private static String format2() {
        return build("minos.format2.classpath", "MINOS_FORMAT_2_CLASSPATH", "release 0.2.0");
    }

    private static String format1() {
        return build("minos.format1.classpath", "MINOS_FORMAT_1_CLASSPATH", "release 0.1.0");
    }

    private static void start(TestCluster cluster, String classPath) throws Exception {
        for (String id : cluster.ids()) {
            cluster.node(id).runBuild(classPath);
            cluster.launch(id);
        }
        for (String id : cluster.ids()) {
            cluster.awaitHealthy(id);
        }
    }

    private static void upgrade(TestCluster cluster, String id) throws Exception {
        cluster.node(id).runAsProcess();
        restart(cluster, id);
    }

    private static void upgradeEmbedded(TestCluster cluster, String id) throws Exception {
        cluster.node(id).runEmbedded();
        restart(cluster, id);
    }

    private static void restart(TestCluster cluster, String id) throws Exception {
        cluster.stop(id);
        cluster.launch(id);
        cluster.awaitHealthy(id);
    }
}
