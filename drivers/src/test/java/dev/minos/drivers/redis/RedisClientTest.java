package dev.minos.drivers.redis;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.DriverClient;
import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.driver.Endpoints;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.history.Outcome;
import dev.minos.system.NodeStatus;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Step;
import dev.minos.testing.Await;
import dev.minos.testing.RefusingPort;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RedisClientTest {
    private static final Duration PATIENT = Duration.ofSeconds(20);
    private static final String PRIMARY = "*3|+master|:7|*0|";
    private static final String REQUESTS = """
            errors: [{contains: quota, means: fail}, {contains: 'BUSY but', means: unknown}]
            requests:
              read:
                default: {commands: 'GET {key}'}
                stale: {commands: 'GET {key}'}
                replica: {commands: [READONLY, 'GET {key}'], guarantee: none}
              write: {commands: ['SET {key} {value}', WAIT 1 100]}
              delete: {commands: 'EVAL "return {x}" 1 {key}'}
              cas: {commands: ['WATCH {key}', 'GET {key}', MULTI, 'SET {key} {value}', EXEC]}
              range: {commands: 'FCALL_RO scan 0 {prefix}'}
              acquire: {commands: 'FCALL lock 1 {key} {value} {ttl-ms}'}
              release: {commands: 'FCALL unlock 1 {key} {version}'}
              transaction: {}
            """;
    private static final Map<String, Request> SAMPLES = Map.of(
            "read", new Request.Read("k", "default"),
            "write", new Request.Write("k", "v"),
            "script", new Request.Delete("k"),
            "cas", new Request.Cas("k", "old", "new"),
            "create", new Request.Cas("k", null, "new"),
            "acquire", new Request.Acquire("k", "me", Duration.ofSeconds(1)),
            "release", new Request.Release("k", 3),
            "txn", new Transaction(List.of(Step.write("a", 1), Step.read("b")), "default"),
            "transfer", new Transaction(List.of(Step.add("a", -2)), "default"));

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final UnexplainedTally unexplained = new UnexplainedTally();

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '^', textBlock = """
                    read     ^ $1|v|                                            ^ OK
                    read     ^ -ERR anything|                                   ^ FAIL
                    read     ^ *1|+v|                                           ^ FAIL
                    read     ^ hang up                                          ^ FAIL
                    write    ^ +OK|, :1|                                        ^ OK
                    write    ^ +OK|, :0|                                        ^ INFO
                    write    ^ $-1|, :1|                                        ^ INFO
                    write    ^ -READONLY replica|                               ^ FAIL
                    write    ^ -OOM full|                                       ^ FAIL
                    write    ^ -MOVED 1 127.0.0.1:1|                            ^ FAIL
                    write    ^ -ASK 1 127.0.0.1:99999|                          ^ FAIL
                    write    ^ -CLUSTERDOWN The cluster is down|                ^ FAIL
                    script   ^ -TRYAGAIN Multiple keys|                         ^ FAIL
                    write    ^ -WRONGTYPE list|                                 ^ FAIL
                    write    ^ -ERR over quota|                                 ^ FAIL
                    write    ^ -BUSY but applied|                               ^ INFO
                    write    ^ -BUSYKEY exists|                                 ^ INFO
                    write    ^ -ERR anything|                                   ^ INFO
                    write    ^ +OK|, -READONLY replica|                         ^ INFO
                    write    ^ +OK|, hang up                                    ^ INFO
                    write    ^ hang up                                          ^ INFO
                    write    ^ HTTP/1.1 400|                                    ^ INFO
                    script   ^ -READONLY replica|                               ^ FAIL
                    script   ^ -WRONGTYPE list|                                 ^ INFO
                    cas      ^ +OK|, +old|, +OK|, +QUEUED|, *1|+OK|             ^ OK
                    cas      ^ +OK|, +other|, +OK|                              ^ MISMATCH
                    cas      ^ +OK|, $-1|, +OK|                                 ^ MISMATCH
                    cas      ^ +OK|, +old|, +OK|, +QUEUED|, *-1|                ^ FAIL
                    cas      ^ +OK|, +old|, +OK|, -ERR anything|, +OK|          ^ FAIL
                    cas      ^ +OK|, +old|, +OK|, hang up                       ^ FAIL
                    cas      ^ +OK|, +old|, +OK|, +QUEUED|, hang up             ^ INFO
                    cas      ^ +OK|, +old|, +OK|, +QUEUED|, -EXECABORT no|, +OK| ^ FAIL
                    create   ^ +OK|, $-1|, +OK|, +QUEUED|, *1|+OK|              ^ OK
                    acquire  ^ :4|                                              ^ OK
                    acquire  ^ $-1|                                             ^ MISMATCH
                    acquire  ^ +OK|                                             ^ INFO
                    release  ^ :0|                                              ^ MISMATCH
                    release  ^ :2|                                              ^ INFO
                    txn      ^ +OK|, +QUEUED|, +QUEUED|, *2|+OK|+5|             ^ OK
                    txn      ^ +OK|, +QUEUED|, +QUEUED|, *2|+OK|-WRONGTYPE x|   ^ INFO
                    txn      ^ +OK|, +QUEUED|, +QUEUED|, *1|+OK|                ^ INFO
                    transfer ^ +OK|, +1|, +OK|                                  ^ MISMATCH
                    transfer ^ +OK|, +2|, +OK|, +QUEUED|, *-1|                  ^ MISMATCH
                    transfer ^ +OK|, +2|, +OK|, +QUEUED|, *1|:0|                ^ OK
                    """)
    void eachSequenceOfResponsesHasOneOutcome(String request, String responses, String expected) throws IOException {
        String[] all = responses.split(", ", -1);
        ScriptedServer server = responding(all);
        Reply reply = single(server).execute(Objects.requireNonNull(SAMPLES.get(request)));
        assertEquals(
                expected,
                Reply.MISMATCH.equals(reply.error())
                        ? "MISMATCH"
                        : reply.outcome().name(),
                "" + reply);
        assertEquals(all.length, server.commands.size(), "nothing is sent again: " + server.commands);
    }

    @Test
    void keysAndValuesStayOneArgumentEach() throws IOException {
        ScriptedServer server = responding("+OK|", ":1|", ":1|");
        DriverClient client = single(server);
        client.execute(new Request.Write("a b\r\n{value}", "\"x\" NX é"));
        client.execute(new Request.Delete("k"));
        assertEquals(List.of("SET", "p-a b\r\n{value}", "\"x\" NX é"), server.commands.get(0));
        assertEquals(List.of("EVAL", "return {x}", "1", "p-k"), server.commands.get(2));
    }

    @Test
    void aLateResponseIsNotTakenForTheNextOne() throws IOException {
        // On the old connection, the first response would come before the second.
        ThreadLocal<String> owed = ThreadLocal.withInitial(() -> "");
        ScriptedServer server = server(command -> {
            if (command.contains("p-slow")) {
                owed.set("$4|late|");
                return "";
            }
            return owed.get() + "$3|new|";
        });
        Connector connector = connector("primary: none\n", server);
        try (DriverClient client = connector.client("n1", Duration.ofMillis(500), unexplained)) {
            assertEquals(
                    "timeout",
                    client.execute(new Request.Read("slow", "default")).error());
            Reply next = Await.value(() -> "a response in time", PATIENT, () -> {
                Reply reply = client.execute(new Request.Read("k", "default"));
                return "timeout".equals(reply.error()) ? null : reply;
            });
            assertEquals("new", next.value());
        }
    }

    @Test
    void aWatchOrMultiDoesNotOutliveItsRequest() throws IOException {
        ScriptedServer server = responding("+OK|", "+other|", "+OK|", "+OK|", "-OOM full|", "+OK|");
        DriverClient client = single(server);
        assertEquals(
                new Reply.Actual("other"),
                client.execute(new Request.Cas("k", "a", "b")).refusal());
        client.execute(new Transaction(List.of(Step.append("a", 1)), "default"));
        assertEquals(List.of("WATCH", "GET", "UNWATCH", "MULTI", "APPEND", "DISCARD"), server.names());
    }

    @Test
    void aTransactionReturnsOneResultForEachStep() throws IOException {
        ScriptedServer server =
                responding("+OK|", "+QUEUED|", "+QUEUED|", "+QUEUED|", "+QUEUED|", "*4|:4|+1 2 |$-1|+junk|");
        List<Step> steps = List.of(Step.append("a", 2), Step.readList("a"), Step.read("b"), Step.read("c"));
        assertEquals(
                Arrays.asList(null, List.of(1L, 2L), null, "junk"),
                single(server).execute(new Transaction(steps, "default")).data());
    }

    @Test
    void aPageIsSortedAndCut() throws IOException {
        ScriptedServer server = responding("*8|+p-k4|+d|+p-k1|+a|+p-k3|+c|+p-k2|+b|");
        assertEquals(
                new Reply.Page(List.of(new Reply.Item("k2", "b", -1), new Reply.Item("k3", "c", -1)), true),
                single(server)
                        .execute(new Request.Page("k", "k1", 2, "default"))
                        .page());
    }

    @Test
    void onlyResponsesWithoutARuleAreCountedAsUnexplained() throws IOException {
        DriverClient client = single(responding("-READONLY no|", ScriptedServer.HANG_UP, "-ERR odd|"));
        for (int i = 0; i < 3; i++) {
            client.execute(new Request.Write("k", "v"));
        }
        assertEquals(1, unexplained.list().size());
        assertEquals(1, unexplained.list().get(0).count());
        assertEquals("(error) ERR odd", unexplained.list().get(0).example());
    }

    @Test
    void aServerWithoutUsersGetsOnlyThePassword() throws IOException {
        ScriptedServer server = server(command -> command.contains("default")
                ? "-ERR wrong number of arguments for 'auth' command|"
                : command.get(0).equals("ROLE") ? PRIMARY : "+OK|");
        assertTrue(
                connector("connect: AUTH default word\n", server).status("n1").ready());
        assertEquals(List.of("AUTH", "word"), server.commands.get(1));
    }

    @Test
    void aRejectedPasswordIsReportedAndNotShown() throws IOException {
        ScriptedServer server = server(command -> "-WRONGPASS near 's3{cret}'|");
        Connector connector = connector("connect: 'AUTH s3{cret}'\n", server);
        Reply reply = client(connector, "n1").execute(new Request.Write("k", "v"));
        assertEquals(Reply.fail("not sent: AUTH *** was rejected: WRONGPASS near ***", null), reply);
        assertEquals(List.of(List.of("AUTH", "s3{cret}")), server.commands);
        assertThrows(IOException.class, () -> connector.status("n1"));
        assertEquals(
                "t.yaml:1: Node n1 cannot become ready: AUTH *** was rejected: WRONGPASS near ***."
                        + " Check the AUTH command under 'connect'.",
                assertThrows(DescriptionMismatchException.class, () -> connector.requireFit(List.of("n1")))
                        .getMessage());
    }

    @ParameterizedTest
    @CsvSource({
        "PING, -NOAUTH Authentication required.|, Add 'AUTH PASSWORD'",
        "PING, -DENIED Redis is running in protected mode|, Set a password",
        "PING, HTTP/1.1 400 Bad Request|, Check that the port",
        "AUTH, -ERR AUTH called without any password configured|, Remove the AUTH command",
        "ROLE, -ERR unknown command 'ROLE'|, Use 'primary: none'",
        "SENTINEL, -NOAUTH Authentication required.|, Add 'AUTH PASSWORD'",
        "SENTINEL, HTTP/1.1 400 Bad Request|, Check that the port"
    })
    void aFailureThatWaitingDoesNotEndComesWithAdvice(String failing, String response, String advice)
            throws IOException {
        Connector connector = failingAt(failing, response);
        String message = assertThrows(DescriptionMismatchException.class, () -> connector.requireFit(List.of("n1")))
                .getMessage();
        assertTrue(String.valueOf(message).contains(". " + advice), message);
    }

    @ParameterizedTest
    @CsvSource({
        "PING, -LOADING Redis is loading the dataset in memory|",
        "PING, -ERR unknown command 'PING'|",
        "ROLE, +not a RESP response|"
    })
    void anyOtherFailureIsWaitedOut(String failing, String response) throws IOException {
        Connector connector = failingAt(failing, response);
        assertDoesNotThrow(() -> connector.requireFit(List.of("n1")));
    }

    /** Returns a connector whose latest status failed because one command got this response. */
    private Connector failingAt(String failing, String response) throws IOException {
        ScriptedServer server = server(command ->
                command.get(0).equals(failing) ? response : command.get(0).equals("ROLE") ? PRIMARY : "+OK|");
        String at = "'127.0.0.1:" + server.address().getPort() + "'";
        Connector connector = connector(
                "connect: AUTH word\nendpoints: {n1: a}\nsentinel: {name: m, endpoints: {n1: " + at + "}}\n", server);
        assertThrows(IOException.class, () -> connector.status("n1"));
        return connector;
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void writesGoToThePrimaryAndLocalReadsStay(boolean announcesItsAddress) throws IOException {
        ScriptedServer primary = server(command -> command.get(0).equals("ROLE") ? PRIMARY : ":1|");
        ScriptedServer elsewhere = server(command -> PRIMARY);
        String role = replicaOf(announcesItsAddress ? primary : elsewhere, "connected");
        ScriptedServer replica = server(command -> command.get(0).equals("ROLE") ? role : "+old|");
        DriverClient client = client(connector("", primary, replica), "n2");
        assertEquals(Reply.ok(null, -1, "n1"), client.execute(new Request.Write("k", "v")));
        assertEquals(Reply.ok("old", -1, "n2"), client.execute(new Request.Read("k", "stale")));
        assertEquals(List.of(), elsewhere.commands);
    }

    @Test
    void anOldPrimaryIsNotReadyOnceItsSentinelNamesAnother() throws IOException {
        ScriptedServer old = server(command -> command.get(0).equals("ROLE") ? PRIMARY : "+PONG|");
        AtomicReference<String> role = new AtomicReference<>(replicaOf(old, "connected"));
        ScriptedServer next = server(command -> command.get(0).equals("ROLE") ? role.get() : "+PONG|");
        ScriptedServer sentinel = server(command -> command.get(1).equals("MASTER")
                ? "*4|+flags|+master|+config-epoch|+3|"
                : "*2|+127.0.0.1|+" + next.address().getPort() + "|");
        String at = "'127.0.0.1:" + sentinel.address().getPort() + "'";
        Connector connector = connector(
                "endpoints: {n1: a, n2: b}\nsentinel: {name: m, endpoints: {n1: " + at + ", n2: " + at + "}}\n",
                old,
                next);
        Reply early = client(connector, "n1").execute(new Request.Write("k", "v"));
        assertEquals(Reply.fail("not sent: no primary: n1 names n2, which is a replica", null), early);
        role.set(PRIMARY);
        assertEquals(new NodeStatus("n1", "leader", "n1", 0, 7, 7, false), connector.status("n1"));
        assertEquals(new NodeStatus("n2", "leader", "n2", 3, 7, 7, true), connector.status("n2"));
        assertTrue(connector.explain(List.of("n1")).endsWith("primary, but its Sentinel names n2 as the primary"));
    }

    @Test
    void aReplicaIsNotReadyWhileItSynchronizes() throws IOException {
        ScriptedServer primary = server(command -> PRIMARY);
        ScriptedServer replica = server(command -> replicaOf(primary, "sync"));
        NodeStatus status = connector("", primary, replica).status("n2");
        assertEquals("n1", status.leader());
        assertFalse(status.ready());
    }

    @Test
    void nothingIsSentToAServerThatIsDown() throws IOException {
        try (RefusingPort nobody = new RefusingPort()) {
            Connector connector = connector("", Map.of("n1", nobody.address()));
            Reply reply = client(connector, "n1").execute(new Request.Write("k", "v"));
            assertEquals(Outcome.FAIL, reply.outcome());
            assertNull(reply.node());
            assertTrue(client(connector, "n1")
                    .execute(new Request.Read("k", "other"))
                    .isUnsupported());
        }
    }

    @Test
    void aRedirectIsFollowedAndNotRemembered() throws IOException {
        ScriptedServer owner = responding("+OK|", ":1|");
        DriverClient client = inCluster(responding(redirect("MOVED", owner), "+OK|", ":1|"), owner);

        assertEquals(Reply.ok(null, -1, "n2"), client.execute(new Request.Write("k", "1")));
        assertEquals(Reply.ok(null, -1, "n1"), client.execute(new Request.Write("k", "2")));
    }

    @Test
    void askingPrecedesEachCommandOutsideABlock() throws IOException {
        ScriptedServer next = responding("+OK|", "+OK|", "+OK|", "+old|", "+OK|", "+OK|", "+QUEUED|", "*1|+OK|");
        ScriptedServer home = responding("+OK|", redirect("ASK", next), "+OK|");

        assertEquals(Reply.ok(null, -1, "n2"), inCluster(home, next).execute(new Request.Cas("k", "old", "new")));
        assertEquals(List.of("WATCH", "GET", "UNWATCH"), home.names());
        assertEquals(List.of("ASKING", "WATCH", "ASKING", "GET", "ASKING", "MULTI", "SET", "EXEC"), next.names());
    }

    @ParameterizedTest
    @CsvSource({"MOVED, INFO", "ASK, FAIL"})
    void aRedirectedWriteIsIndeterminateOnceItIsSent(String kind, Outcome expected) throws IOException {
        ScriptedServer silent = responding();
        DriverClient client = inCluster(responding(redirect(kind, silent)), silent);

        assertEquals(expected, client.execute(new Request.Write("k", "v")).outcome());
    }

    @Test
    void aRequestThatHasWrittenIsNotSentAgain() throws IOException {
        ScriptedServer other = responding();
        DriverClient client = inCluster(responding("+OK|", redirect("MOVED", other)), other);

        assertEquals(Outcome.INFO, client.execute(new Request.Write("k", "v")).outcome());
        assertEquals(List.of(), other.names());
    }

    @Test
    void aRedirectOutOfTheClusterIsNotFollowed() throws IOException {
        ScriptedServer stranger = responding();
        DriverClient client = inCluster(responding(redirect("MOVED", stranger)));

        assertEquals(Outcome.FAIL, client.execute(new Request.Write("k", "v")).outcome());
        assertEquals(List.of(), stranger.names());
    }

    @Test
    void aCircleOfRedirectsEndsInAFailure() throws IOException {
        AtomicReference<String> response = new AtomicReference<>("");
        ScriptedServer server = server(command -> String.valueOf(response.get()));
        response.set("-MOVED 1 :" + server.address().getPort() + "|");

        assertEquals(
                Outcome.FAIL,
                inCluster(server).execute(new Request.Write("k", "v")).outcome());
        assertEquals(6, server.names().size());
    }

    @Test
    void readOnlyEndsWithItsRequest() throws IOException {
        ScriptedServer server = responding("+OK|", "-CLUSTERDOWN down|", "+OK|");

        inCluster(server).execute(new Request.Read("k", "replica"));

        assertEquals(List.of("READONLY", "GET", "READWRITE"), server.names());
    }

    @ParameterizedTest
    @CsvSource({"connected 0-9, ok, true", "connected 0-9, fail, false", "connected, ok, false"})
    void aPrimaryOfAClusterNeedsSlotsAndItsPeers(String slots, String state, boolean isReady) throws IOException {
        ScriptedServer server = responding(
                "+PONG|", PRIMARY, "+id :1@2 myself,master - 0 0 1 " + slots + "|", "+cluster_state:" + state + "|");

        assertEquals(
                isReady, connector("primary: cluster\n", server).status("n1").ready());
    }

    private DriverClient inCluster(ScriptedServer... servers) {
        return client(connector("primary: cluster\n", servers), "n1");
    }

    private static String redirect(String kind, ScriptedServer to) {
        return "-" + kind + " 1 127.0.0.1:" + to.address().getPort() + "|";
    }

    private static String replicaOf(ScriptedServer primary, String state) {
        return "*5|+slave|+127.0.0.1|:" + primary.address().getPort() + "|+" + state + "|:5|";
    }

    private ScriptedServer responding(String... responses) throws IOException {
        Deque<String> left = new ConcurrentLinkedDeque<>(List.of(responses));
        return server(command -> left.isEmpty() ? ScriptedServer.HANG_UP : left.remove());
    }

    private ScriptedServer server(Function<List<String>, String> script) throws IOException {
        ScriptedServer server = new ScriptedServer(script);
        opened.push(server);
        return server;
    }

    private DriverClient single(ScriptedServer server) {
        return client(connector("primary: none\n", server), "n1");
    }

    private DriverClient client(Connector connector, String node) {
        DriverClient client = connector.client(node, PATIENT, unexplained);
        opened.push(client);
        return client;
    }

    private static Connector connector(String keys, ScriptedServer... servers) {
        Map<String, InetSocketAddress> addresses = new LinkedHashMap<>();
        for (ScriptedServer server : servers) {
            addresses.put("n" + (addresses.size() + 1), server.address());
        }
        return connector(keys, addresses);
    }

    private static Connector connector(String keys, Map<String, InetSocketAddress> addresses) {
        DriverKind kind = RedisKind.KIND;
        return kind.read(YamlMap.parse("t.yaml", keys + REQUESTS), new NodeShape(kind.ports(), List.of()))
                .connect(new Endpoints(addresses, "redis", "p-"));
    }
}
