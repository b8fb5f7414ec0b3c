package dev.minos.kv.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.Compare;
import dev.minos.kv.client.Entry;
import dev.minos.kv.client.Event;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Leadership;
import dev.minos.kv.client.LeaseInfo;
import dev.minos.kv.client.Level;
import dev.minos.kv.client.Op;
import dev.minos.kv.client.RequestRefusedException;
import dev.minos.kv.client.SharedLease;
import dev.minos.kv.client.Txn;
import dev.minos.kv.client.TxnResult;
import dev.minos.kv.client.Watch;
import dev.minos.kv.client.Write;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.security.Tokens;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Transactions, prefix deletes, leases, elections and the quota, at one node with two Raft groups and tokens. */
final class TransactionsIT {
    private static final String OPERATOR = Tokens.random();
    private static final String APP = Tokens.random();
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final int MIB = 1 << 20;

    private static TestCluster cluster;
    private static KvClient kv;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path tokens = Files.write(
                directory.resolve("tokens"),
                List.of(line("operator", OPERATOR, "read,write,admin"), line("app", APP, "write {t}app/")));
        cluster = TestCluster.prepare(directory, 1, "--groups", "2", "--quota", "8MiB", "--tokens", tokens.toString());
        cluster.withProcesses("n1").launch("n1");
        cluster.awaitHealthy("n1");
        kv = client(OPERATOR);
    }

    @AfterAll
    static void stop() throws Exception {
        kv.close();
        cluster.close();
    }

    private static String line(String name, String token, String rights) {
        return name + " " + HexFormat.of().formatHex(Tokens.hash(token)) + " " + rights;
    }

    private static KvClient client(String token) {
        return KvClient.builder(cluster.node("n1").http)
                .token(token)
                .deadline(LONG)
                .attemptTimeout(LONG)
                .build();
    }

    private static HttpResponse<String> send(String method, String path, @Nullable String body, String... headers)
            throws IOException {
        List<String> all = new ArrayList<>(List.of(headers));
        all.addAll(List.of("Authorization", "Bearer " + OPERATOR));
        return cluster.send(
                "n1", method, path, body == null ? null : body.replace('\'', '"'), all.toArray(String[]::new));
    }

    private static String value(String key) {
        return kv.get(key).map(entry -> entry.value().text()).orElse("absent");
    }

    private static void assertRefused(int status, String words, Runnable request) {
        RequestRefusedException refused = assertThrows(RequestRefusedException.class, request::run);
        assertEquals(status, refused.status(), refused.getMessage());
        assertTrue(String.valueOf(refused.getMessage()).contains(words), refused.getMessage());
    }

    private static String next(Watch watch) throws InterruptedException {
        Event event = watch.next(LONG).orElseThrow();
        return event.kind() + " " + event.key() + " " + event.value() + " @" + event.version();
    }

    @Test
    void oneBranchRunsAndWatchersSeeItsNetChangesAtOneVersion() throws Exception {
        long version = kv.put("{a}from", "10");
        Txn move = Txn.when(
                        Compare.value("{a}from", "10"), Compare.version("{a}from", version), Compare.absent("{a}to"))
                .then(Op.delete("{a}from"), Op.put("{a}to", "1"), Op.append("{a}to", "0"), Op.get("{a}to"))
                .otherwise(Op.get("{a}from"));
        try (Watch watch = kv.watch("{a}")) {
            TxnResult first = kv.txn(move);
            TxnResult second = kv.txn(move);

            assertTrue(first.succeeded());
            assertEquals(
                    List.of(true, false, true, true),
                    first.results().stream().map(TxnResult.OpResult::existed).toList());
            assertEquals(
                    new Entry(Bytes.of("{a}to"), Bytes.of("10"), first.version(), null),
                    first.results().get(3).entry());
            assertFalse(second.succeeded());
            assertEquals(
                    List.of(new TxnResult.OpResult(Op.Kind.GET, Bytes.of("{a}from"), false, null)), second.results());
            assertEquals("DELETE {a}from null @" + first.version(), next(watch));
            assertEquals("PUT {a}to 10 @" + first.version(), next(watch));
        }
    }

    @Test
    void aRepeatedTransactionHappensOnceAndReturnsWhatItReadThen() throws Exception {
        String body = "{'success':[{'op':'append','key':'log','value':'x'},{'op':'get','key':'log'}]}";
        HttpResponse<String> first = send("POST", "/txn", body, "Idempotency-Key", "c:1");
        kv.txn(Txn.of(Op.append("log", "y")));
        HttpResponse<String> again = send("POST", "/txn", body, "Idempotency-Key", "c:1");

        assertTrue(first.body().contains("\"value\":\"x\""), first.body());
        assertEquals(first.body(), again.body());
        assertEquals(Optional.of("true"), again.headers().firstValue("Minos-Repeated"));
        assertEquals("xy", value("log"));
        assertEquals(
                422,
                send("POST", "/txn", body.replace("'x'", "'z'"), "Idempotency-Key", "c:1")
                        .statusCode());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'sucess':[]}                                             | success
            {}                                                        | neither compares nor operations
            []                                                        | must be a JSON object
            {'success':{}}                                            | must be a list
            {'success':[{'op':'set','key':'a'}]}                      | must be one of get, put
            {'success':[{'op':'put','key':'a'}]}                      | put needs a
            {'success':[{'op':'put','key':'a','value':1}]}            | must be a string
            {'success':[{'op':'get','key':'a','ttl':'1s'}]}           | only put takes
            {'success':[{'op':'append','key':'a','value':'','expires':'2030-01-01T00:00:00Z'}]} | only a put without
            {'success':[{'op':'put','key':'a','value':'','expires':'soon'}]} | must be a time
            {'success':[{'op':'put','key':'a','value':'','expires':'9999-01-01T00:00:00Z'}]} | ten years
            {'success':[{'op':'get','keyBase64':'!'}]}                | is not Base64
            {'compare':[{'key':'a'}]}                                 | exactly one of
            {'compare':[{'key':'a','version':0}]}                     | absent
            {'compare':[{'key':'a','key':'b','absent':true}]}         | given twice
            {'success':[{'op':'get','key':'a'}                        | not valid JSON
            """)
    void aMalformedTransactionIsRefusedWithItsLine(String body, String words) throws Exception {
        HttpResponse<String> reply = send("POST", "/txn", "\n" + body);
        assertEquals(400, reply.statusCode());
        assertTrue(reply.body().contains("line 2: ") && reply.body().contains(words), reply.body());
    }

    @Test
    void nothingSpansRaftGroups() {
        Op[] many =
                IntStream.range(0, 20).mapToObj(i -> Op.put("spread" + i, "v")).toArray(Op[]::new);
        assertRefused(400, "different Raft groups", () -> kv.txn(Txn.of(many)));
        assertRefused(400, "different Raft groups", () -> kv.deletePrefix("spread"));
        long lease = kv.grantLease(LONG, null);
        assertRefused(
                400,
                "another Raft group",
                () -> IntStream.range(0, 20)
                        .forEach(i -> kv.write(Write.put("leased" + i, "v").withLease(lease))));
        assertFalse(kv.list("spread").iterator().hasNext());
    }

    @Test
    void aPrefixIsDeletedInOneStepAndAnEmptyOneNeedsItsFlag() throws Exception {
        kv.txn(Txn.of(Op.put("{d}/1", "a"), Op.put("{d}/2", "b"), Op.put("{d}0", "stays")));
        assertEquals(400, send("DELETE", "/key?prefix=", null).statusCode());
        assertEquals(400, send("DELETE", "/key", null).statusCode());
        assertEquals(400, send("DELETE", "/key?prefix=%7Bd%7D&all=true", null).statusCode());

        assertEquals(2, kv.deletePrefix("{d}/"));

        assertEquals(List.of("absent", "absent", "stays"), List.of(value("{d}/1"), value("{d}/2"), value("{d}0")));
    }

    @Test
    void theKeysOfALeaseExpireTogether() throws Exception {
        try (Watch watch = kv.watch("{e}")) {
            SharedLease held = kv.holdLease(Duration.ofSeconds(6), Bytes.of("{e}"));
            long left = kv.grantLease(Duration.ofSeconds(7), Bytes.of("{e}"));
            long version = kv.txn(Txn.of(
                            Op.put("{e}1", "a").withLease(left),
                            Op.put("{e}2", "b").withLease(left),
                            Op.put("{e}3", "c").withLease(held.id())))
                    .version();
            assertEquals(
                    List.of(Bytes.of("{e}1"), Bytes.of("{e}2")),
                    kv.leaseInfo(left).orElseThrow().keys());
            assertEquals(left, kv.get("{e}1").orElseThrow().lease());
            for (int i = 0; i < 3; i++) {
                assertTrue(next(watch).endsWith("@" + version));
            }

            String first = next(watch);

            assertTrue(first.startsWith("EXPIRE {e}1"), first);
            assertEquals(first.replace("{e}1", "{e}2"), next(watch));
            assertEquals(Optional.empty(), kv.keepAlive(left));
            assertEquals(Optional.empty(), kv.leaseInfo(left));
            assertFalse(kv.revokeLease(left));
            assertRefused(
                    404, "has expired", () -> kv.write(Write.put("{e}1", "late").withLease(left)));
            assertEquals("c", value("{e}3"));
            held.close();
            assertTrue(next(watch).startsWith("DELETE {e}3"));
        }
    }

    @Test
    void theNextCandidateLeadsAfterTheFirstResigns() throws Exception {
        Leadership first = kv.election("boss").campaign("one", LONG, LONG).orElseThrow();
        assertEquals(Optional.empty(), kv.election("boss").campaign("two", LONG, Duration.ofMillis(100)));
        assertEquals(first.token(), kv.election("boss").leader().orElseThrow().version());
        FutureTask<Optional<Leadership>> waiting =
                new FutureTask<>(() -> kv.election("boss").campaign("two", Duration.ofSeconds(6), LONG));
        new Thread(waiting, "candidate").start();

        first.close();

        try (Leadership second = waiting.get(1, TimeUnit.MINUTES).orElseThrow()) {
            assertTrue(second.token() > first.token() && second.isLeader() && !first.isLeader());
            assertFalse(kv.txn(Txn.when(first.stillLeads())).succeeded());
            assertTrue(kv.txn(Txn.when(second.stillLeads())).succeeded());
            kv.delete("boss");
            second.lost().get(1, TimeUnit.MINUTES);
            assertFalse(second.isLeader());
        }
    }

    @Test
    void aTokenReachesOnlyItsPrefixesAndItsOwnLeases() {
        long foreign = kv.grantLease(LONG, Bytes.of("{t}"));
        kv.write(Write.put("{t}secret", "s").withLease(foreign));
        try (KvClient app = client(APP)) {
            assertRefused(403, "every key", () -> app.txn(Txn.when(Compare.value("{t}secret", "s"))));
            assertRefused(
                    403, "every key", () -> app.txn(Txn.of(Op.get("{t}app/a")).otherwise(Op.get("{t}secret"))));
            assertRefused(403, "this prefix", () -> app.deletePrefix("{t}app"));
            assertRefused(403, "this prefix", app::deleteAll);
            assertRefused(403, "another token", () -> app.revokeLease(foreign));
            assertRefused(403, "another token", () -> app.keepAlive(foreign));
            assertRefused(403, "another token", () -> app.leaseInfo(foreign));
            assertRefused(
                    403,
                    "another token",
                    () -> app.txn(Txn.of(Op.put("{t}app/a", "1").withLease(foreign))));

            long own = app.grantLease(LONG, Bytes.of("{t}"));
            app.write(Write.put("{t}app/a", "1").withLease(own));
            kv.write(Write.put("{t}hidden", "h").withLease(own));
            assertEquals(
                    List.of(Bytes.of("{t}app/a")),
                    app.leaseInfo(own).orElseThrow().keys());
            assertRefused(403, "every key of lease", () -> app.keepAlive(own));
            assertRefused(403, "every key of lease", () -> app.revokeLease(own));
            assertEquals("h", value("{t}hidden"));
            assertEquals(1, app.deletePrefix("{t}app/"));

            kv.put("{t}hidden", "detached");
            app.write(Write.put("{t}app/a", "1").withLease(own));
            assertTrue(app.keepAlive(own).isPresent());
            assertTrue(app.revokeLease(own));
            assertEquals("absent", value("{t}app/a"));
        }
        assertEquals("s", value("{t}secret"));
    }

    @Test
    @TakesLong
    void aRevocationNeverDeletesAKeyOutsideThePrefixesThatIsAttachedAtTheSameTime() {
        try (KvClient app = client(APP)) {
            for (int round = 0; round < 100; round++) {
                long lease = app.grantLease(LONG, Bytes.of("{t}"));
                String key = "{t}raced" + round;
                CompletableFuture<Boolean> revoked =
                        app.async().revokeLease(lease).exceptionally(refused -> false);
                boolean attached = kv.async()
                        .write(Write.put(key, "v").withLease(lease))
                        .handle((done, leaseNotFound) -> done != null)
                        .join();

                assertEquals(!attached, revoked.join());
                assertEquals(attached ? "v" : "absent", value(key));
            }
        }
    }

    @Test
    void aFullStoreRejectsGrowthAndServesReadsAndDeletes() throws Exception {
        Bytes large = Bytes.of(new byte[MIB]);
        for (int i = 0; i < 3; i++) {
            kv.write(Write.put(Bytes.of("{q}" + i), large));
        }
        try {
            assertRefused(507, "quota", () -> kv.write(Write.put(Bytes.of("{q}3"), large)));
            assertRefused(507, "quota", () -> kv.txn(Txn.of(Op.put("{q}small", "v"), Op.put(Bytes.of("{q}3"), large))));
            assertEquals("absent", value("{q}small"));
            assertEquals(
                    large,
                    kv.get(Bytes.of("{q}0"), Level.CONSISTENT).orElseThrow().value());
            assertTrue(kv.write(Write.put(Bytes.of("{q}1"), large)).isDone());
            assertTrue(kv.delete("{q}0"));
            assertTrue(kv.write(Write.put(Bytes.of("{q}3"), large)).isDone());
            assertRefused(413, "append", () -> kv.txn(Txn.of(Op.append("{q}3", "x"))));
        } finally {
            kv.deletePrefix("{q}");
        }
    }

    @Test
    void aLeaseSaysWhenItListsOnlySomeOfItsKeys() {
        try (SharedLease lease = kv.holdLease(LONG, Bytes.of("{m}"))) {
            kv.txn(Txn.of(IntStream.range(0, 300)
                    .mapToObj(i -> Op.put("{m}" + "k".repeat(1000) + i, "").withLease(lease.id()))
                    .toArray(Op[]::new)));

            LeaseInfo info = kv.leaseInfo(lease.id()).orElseThrow();

            assertTrue(info.keys().size() < 300);
            assertTrue(info.more());
        }
    }

    @Test
    @TakesLong
    void manyTransactionsReadAValueThatGrowsSixfoldAsJson() throws Exception {
        assertAllRead(Bytes.of(new byte[MIB]), 50);
    }

    @Test
    @TakesLong
    void transactionsThatTogetherReadMoreThanTheStoreKeepsGetTheirResults() throws Exception {
        assertAllRead(Bytes.of("a".repeat(MIB)), 150);
    }

    private static void assertAllRead(Bytes value, int transactions) throws Exception {
        kv.write(Write.put(Bytes.of("{z}"), value));
        try {
            List<CompletableFuture<TxnResult>> all = IntStream.range(0, transactions)
                    .mapToObj(i -> kv.async().txn(Txn.of(Op.get("{z}"))))
                    .toList();
            for (CompletableFuture<TxnResult> one : all) {
                assertEquals(
                        value,
                        Objects.requireNonNull(one.get().results().get(0).entry())
                                .value());
            }
        } finally {
            kv.delete("{z}");
        }
    }
}
