package manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.Compare;
import dev.minos.kv.client.Entry;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.KvException;
import dev.minos.kv.client.Leadership;
import dev.minos.kv.client.Level;
import dev.minos.kv.client.Mirror;
import dev.minos.kv.client.Op;
import dev.minos.kv.client.Txn;
import dev.minos.kv.client.UnavailableException;
import dev.minos.kv.client.UnknownOutcomeException;
import dev.minos.kv.client.Watch;
import dev.minos.kv.client.WatchCompactedException;
import dev.minos.kv.client.WatchStatus;
import dev.minos.kv.client.Write;
import dev.minos.kv.client.WriteResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client's README, and the pages on leases and transactions, against a real node. */
class ClientTest {
    private static final Duration TTL = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    static Path directory;

    private static Process node;
    private static KvClient kv;

    @BeforeAll
    static void start() throws IOException {
        String http = Programs.freeAddress();
        List<String> command = Programs.java("dev.minos.cli.Main", "node", "--id", "n1", "--http", http);
        command.addAll(List.of(
                "--raft",
                Programs.freeAddress(),
                "--data",
                directory.resolve("data").toString()));
        node = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("node.log").toFile())
                .start();
        kv = KvClient.builder("http://" + http).deadline(PATIENCE).build();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        kv.close();
        node.destroyForcibly().waitFor();
    }

    @Test
    void keysAreWrittenAndRead() {
        kv.put("greeting", "hello");
        kv.compareAndSet("greeting", "hello", "bonjour");
        WriteResult result = kv.write(Write.put("greeting", "v2").ifValue("v1"));
        kv.txn(Txn.when(Compare.absent("to")).then(Op.put("to", "10")));

        Optional<Entry> older = kv.get("greeting", Level.STALE);
        assertEquals("bonjour", older.orElseThrow().value().toString());
        assertEquals(
                older.orElseThrow(),
                assertInstanceOf(WriteResult.Refused.class, result).actual());
        assertEquals("10", kv.get("to").orElseThrow().value().toString());
    }

    @Test
    void locksAndTermsHaveTokens() throws InterruptedException {
        try (var lock = kv.lock("jobs/nightly", "host-7", TTL, PATIENCE).orElseThrow();
                var lease = kv.holdLease(TTL);
                Leadership term = kv.election("scheduler")
                        .campaign("host-7", TTL, PATIENCE)
                        .orElseThrow()) {
            kv.txn(Txn.when(term.stillLeads()).then(Op.put("jobs/next", "42")));

            assertTrue(term.token() > lock.token());
            assertFalse(term.lost().isDone()
                    || lease.lost().isDone()
                    || term.remaining().isNegative());
            assertTrue(kv.get("jobs/next").isPresent());
        }
    }

    @Test
    void changesAreWatched() throws InterruptedException {
        List<Entry> listed = new ArrayList<>();
        kv.put("config/a", "v1");
        try (Watch watch = kv.watch("config/");
                Watch rest = kv.listAndWatch(Bytes.of("config/"), entry -> listed.add(entry))) {
            kv.async().put("config/b", "v3");

            assertEquals(1, listed.size());
            assertTrue(watch.next(PATIENCE).isPresent() && rest.next(PATIENCE).isPresent());
        } catch (WatchCompactedException | UnknownOutcomeException e) {
            throw new AssertionError("the node is healthy", e);
        }
    }

    @Test
    void aTransactionIsSeenWhole() throws InterruptedException {
        try (Mirror config = kv.mirror("db/");
                Watch watch = kv.watch("db/")) {
            Mirror.Snapshot before = config.snapshot();
            kv.txn(Txn.of(Op.put("db/host", "10.0.0.7"), Op.put("db/port", "5432")));

            assertEquals(2, config.awaitChange(before, PATIENCE).keys().size());
            assertEquals(2, watch.nextTransaction(PATIENCE).size());
            WatchStatus status = watch.status();
            assertTrue(status.connected() && config.status().connected());
            assertEquals(1, status.indexes().size());
        }
    }

    @Test
    void aBackupIsTaken() throws IOException {
        kv.put("kept", "1");

        kv.cluster().backup(directory.resolve("backup"), Level.STALE);

        assertTrue(Files.size(directory.resolve("backup")) > 0);
    }

    @Test
    void anAbsentClusterIsADefiniteFailure() throws IOException {
        String endpoint = "http://" + Programs.freeAddress();
        KvClient.connect(endpoint).close();
        try (KvClient absent =
                KvClient.builder(endpoint).deadline(Duration.ofMillis(200)).build()) {
            assertInstanceOf(UnavailableException.class, assertThrows(KvException.class, () -> absent.put("k", "v")));
        }
    }
}
