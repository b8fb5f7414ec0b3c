package dev.minos.drivers.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.drivers.DescribedSystem;
import dev.minos.fault.Fault;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Rig;
import dev.minos.system.SystemClient;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Step;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@TakesLong
final class RedisIT {
    private static final Duration PATIENT = Duration.ofSeconds(30);
    private static final String REPLICATED = """
            name: replicated
            description: A primary and a replica behind proxies, with a password.
            driver: redis
            command: [redis-server, --bind, '{host}', --port, '{redis-port}', --dir, '{data}', --requirepass, secret,
                      --masterauth, secret, --repl-diskless-sync-delay, 0]
            connect: AUTH secret
            join: REPLICAOF {first-host} {first-peer-redis-port}
            requests:
              read: {default: {commands: 'GET {key}'}, stale: {commands: 'GET {key}'}}
              write: {commands: ['SET {key} {value}', WAIT 1 2000]}
            """;

    private static DescribedSystem cluster(Path file, int nodes, Path directory) throws IOException {
        SystemDescription description = SystemFile.read(file);
        assumeTrue(description.isInstalled(), description::obstacle);
        return new DescribedSystem(description, nodes, directory, Map.of(), 1, Rig.plain());
    }

    private static DescribedSystem single(Path directory) throws IOException {
        return cluster(Path.of("../systems/redis.yaml"), 1, directory);
    }

    @Test
    void aPausedServerTimesOutAndItsLateResponseIsDropped(@TempDir Path directory) throws Exception {
        try (DescribedSystem system = single(directory)) {
            system.start(PATIENT);
            try (SystemClient client = system.client("n1", Duration.ofSeconds(1))) {
                Await.until(
                        "a write",
                        () -> client.execute(new Request.Write("a", "1")).outcome() == Outcome.OK);
                system.process("n1").pause();
                assertTrue(String.valueOf(
                                client.execute(new Request.Read("a", "get")).error())
                        .endsWith("timeout"));
                system.process("n1").resume();
                Reply other = Await.value(() -> "a read", PATIENT, () -> {
                    Reply reply = client.execute(new Request.Read("b", "get"));
                    return reply.outcome() == Outcome.OK ? reply : null;
                });
                assertNull(other.value());
            }
        }
    }

    @Test
    void anErrorInsideExecLeavesTheOtherWritesAndIsIndeterminate(@TempDir Path directory) throws Exception {
        try (DescribedSystem system = single(directory)) {
            system.start(PATIENT);
            try (SystemClient client = system.client("n1", PATIENT)) {
                List<Step> steps = List.of(Step.append("a", 1), Step.add("a", 1), Step.write("b", 2));
                assertEquals(
                        Outcome.INFO,
                        client.execute(new Transaction(steps, "get")).outcome());
                assertEquals("2", client.execute(new Request.Read("b", "get")).value());
            }
        }
    }

    @Test
    void theShippedScriptsTakeKeysAsText(@TempDir Path directory) throws Exception {
        try (DescribedSystem system = single(directory)) {
            system.start(PATIENT);
            try (SystemClient client = system.client("n1", PATIENT)) {
                List.of("a*[\\1", "ab[\\2", "a*[\\3").forEach(key -> client.execute(new Request.Write(key, "' \"")));
                assertEquals(
                        new Reply.Page(List.of(new Reply.Item("a*[\\3", "' \"", -1)), false),
                        client.execute(new Request.Page("a*[\\", "a*[\\1", 5, "get"))
                                .page());
                Request acquire = new Request.Acquire("a lock", "me", Duration.ofMinutes(5));
                assertEquals(1, client.execute(acquire).version());
                assertEquals(Reply.MISMATCH, client.execute(acquire).error());
                assertEquals(
                        Outcome.OK,
                        client.execute(new Request.Release("a lock", 1)).outcome());
                assertEquals(2, client.execute(acquire).version());
                assertEquals(
                        Reply.MISMATCH,
                        client.execute(new Request.Release("a lock", 1)).error());
            }
        }
    }

    @Test
    void aKeyOfAClusterIsFollowedThroughAMoveAndAFailover(@TempDir Path directory) throws Exception {
        try (DescribedSystem system = cluster(Path.of("../systems/redis-cluster.yaml"), 6, directory)) {
            system.start(PATIENT);
            try (SystemClient client = system.client("n5", PATIENT)) {
                // The slot of "b" is 3300.
                assertEquals(Reply.ok(null, -1, "n1"), client.execute(new Request.Write("b", "0")));
                FutureTask<Boolean> move = new FutureTask<>(() -> {
                    system.effect(Fault.parse("admin move-slots n1")).install();
                    return true;
                });
                new Thread(move, "move-slots").start();
                int count = 0;
                for (; !move.isDone(); count++) {
                    Reply reply = client.execute(new Request.Cas("b", "" + count, "" + (count + 1)));
                    assertEquals(Outcome.OK, reply.outcome(), reply::toString);
                }
                move.get();
                Reply atReplica = Reply.ok("" + count, -1, "n5");
                Await.until(
                        "the replica's copy", () -> atReplica.equals(client.execute(new Request.Read("b", "replica"))));
                Request read = new Request.Read("b", "primary");
                assertEquals(Reply.ok("" + count, -1, "n2"), client.execute(read));

                system.process("n2").kill();
                Await.until("the replica's promotion", () -> atReplica.equals(client.execute(read)));
            }
        }
    }

    @Test
    void aWriteThatNoReplicaAcknowledgesIsIndeterminate(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("replicated.yaml"), REPLICATED);
        try (DescribedSystem system = cluster(file, 2, directory)) {
            system.start(PATIENT);
            assertEquals("n1", system.leader());
            try (SystemClient atReplica = system.client("n2", PATIENT);
                    SystemClient atPrimary = system.client("n1", PATIENT)) {
                Await.until(
                        "a replicated write",
                        () -> atReplica.execute(new Request.Write("k", "1")).decided());
                assertEquals(Reply.ok("1", -1, "n2"), atReplica.execute(new Request.Read("k", "stale")));
                system.process("n2").pause();
                assertEquals(
                        Reply.info("WAIT got 0 of 1 acknowledgements", "n1"),
                        atPrimary.execute(new Request.Write("k", "2")));
                assertEquals(
                        "2", atPrimary.execute(new Request.Read("k", "default")).value());
            }
        }
    }
}
