package dev.minos.drivers.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.drivers.DescribedSystem;
import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.Endpoints;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Rig;
import dev.minos.system.SystemClient;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against one standalone server, which needs no namespaces. */
@TakesLong
final class ZooKeeperIT {
    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final String READS = "requests: {read: {stale: {before: nothing}}}\n";

    private static DescribedSystem standalone(Path directory) throws IOException {
        String shipped = Files.readString(Path.of("../systems/zookeeper.yaml"));
        String text = shipped.replace("network: namespace\n", "").replace("    {peers}\n", "");
        SystemDescription description = SystemFile.read(Files.writeString(directory.resolve("one.yaml"), text));
        assumeTrue(description.isInstalled(), description::obstacle);
        return new DescribedSystem(description, 1, directory, Map.of(), 1, Rig.plain());
    }

    private static Calls calls(ZooKeeperSession session) throws IOException {
        long deadline = System.nanoTime() + PATIENT.toNanos();
        return new Calls(session.await(deadline), new ZooKeeperErrors(Map.of()), deadline);
    }

    @Test
    void aCommitNoticesThatItsKeyWasDeletedAndCreatedAgain(@TempDir Path directory) throws Exception {
        try (DescribedSystem system = standalone(directory)) {
            system.start(PATIENT);
            ZooKeeperSession session = new ZooKeeperSession(system.httpOf("n1"), Map.of());
            try (SystemClient client = system.client("n1", PATIENT)) {
                assertEquals(
                        Outcome.OK,
                        client.execute(new Request.Cas("a/b", null, "first")).outcome());
                Snapshot before = new Snapshot(calls(session), Layout.under("/", ""), List.of("a/b"));
                assertEquals("first", before.value("a/b"));
                client.execute(new Request.Delete("a/b"));
                client.execute(new Request.Write("a/b", "second"));
                // Both znodes have version 0.
                assertEquals(
                        Code.BADVERSION,
                        calls(session)
                                .change(before.commit(Map.of("a/b", "lost")))
                                .code());
                assertEquals(
                        new Reply.Actual("second"),
                        client.execute(new Request.Cas("a/b", "first", "x")).refusal());
                assertEquals(
                        new Reply.Actual(null),
                        client.execute(new Request.Cas("c", "first", "x")).refusal());
                assertNull(client.execute(new Request.Read("c", "plain")).value());
            } finally {
                session.close();
            }
        }
    }

    @Test
    void aClientOutlivesAPauseAndAKillAndLeavesNoThread(@TempDir Path directory) throws Exception {
        try (DescribedSystem system = standalone(directory)) {
            system.start(PATIENT);
            try (SystemClient client = system.client("n1", Duration.ofSeconds(1))) {
                awaitOk(client, new Request.Write("a", "1"));
                system.process("n1").pause();
                assertEquals(Reply.fail("timeout", null), client.execute(new Request.Read("a", "plain")));
                assertEquals(Reply.info("timeout", null), client.execute(new Request.Write("a", "2")));
                assertEquals(Reply.fail("timeout", null), client.execute(new Request.Cas("a", "1", "3")));
                system.process("n1").resume();
                assertNull(awaitOk(client, new Request.Read("b", "plain")).value());
                system.process("n1").kill();
                Await.until(
                        "a request that is not sent",
                        () -> String.valueOf(client.execute(new Request.Read("a", "plain"))
                                        .error())
                                .startsWith("not sent"));
                assertEquals(
                        Outcome.FAIL,
                        client.execute(new Request.Write("a", "4")).outcome());
                system.process("n1").start();
                assertEquals(
                        "2", awaitOk(client, new Request.Read("a", "quorum")).value());
            }
        }
        Await.until(
                "the end of the library's threads",
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().matches(".*(SendThread|EventThread|zookeeper-).*")));
    }

    @Test
    void aRunRemovesItsZnodesAndSessionsFromAnExternalCluster(@TempDir Path directory) throws Exception {
        try (DescribedSystem system = standalone(directory)) {
            system.start(PATIENT);
            Endpoints nodes = new Endpoints(Map.of("n1", system.httpOf("n1")), "client", "minos-x-");
            ZooKeeperSession session = new ZooKeeperSession(system.httpOf("n1"), Map.of());
            try {
                try (Connector connector = ZooKeeperDriverTest.read(READS).connect(nodes)) {
                    // Left open on purpose.
                    SystemClient client = connector.client("n1", PATIENT, new UnexplainedTally());
                    assertEquals(
                            Outcome.OK,
                            client.execute(new Request.Write("k", "v")).outcome());
                    assertEquals(Set.of("zookeeper", "minos-x-data"), topLevel(session));
                }
                assertEquals(Set.of("zookeeper"), topLevel(session));
                try (Connector connector =
                        ZooKeeperDriverTest.read(READS + "parent: /no").connect(nodes)) {
                    assertEquals(
                            Reply.fail("the parent of /no/minos-x-data does not exist", "n1"),
                            connector
                                    .client("n1", PATIENT, new UnexplainedTally())
                                    .execute(new Request.Write("k", "v")));
                }
                // The test's own session, and the connection that asks.
                Await.until("the end of the run's sessions", () -> srvr(system).contains("Connections: 2\n"));
            } finally {
                session.close();
            }
        }
    }

    private static String srvr(DescribedSystem system) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(system.httpOf("n1"));
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Set<String> topLevel(ZooKeeperSession session) throws IOException, Calls.Stop {
        OpResult listing = calls(session).read(List.of(Op.getChildren("/"))).get(0);
        return Set.copyOf(((OpResult.GetChildrenResult) listing).getChildren());
    }

    private static Reply awaitOk(SystemClient client, Request request) {
        return Await.value(request::toString, PATIENT, () -> {
            Reply reply = client.execute(request);
            return reply.outcome() == Outcome.OK ? reply : null;
        });
    }
}
