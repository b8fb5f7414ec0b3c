package dev.minos.drivers.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.maelstrom.NodeProgram.Latency;
import dev.minos.drivers.maelstrom.NodeProgram.Trace;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.language.Trouble.Mishap;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

final class RouterTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Link LINK = new Link("n0", "n1");

    private final MessageNetwork network =
            new MessageNetwork(new Latency(Duration.ZERO, Latency.Distribution.CONSTANT), new SplittableRandom(1));
    private final Router router =
            new Router(List.of("n0", "n1"), network, new SplittableRandom(2), new Journal(Trace.NONE, 0));
    private final BlockingQueue<Message> atN1 = new LinkedBlockingQueue<>();

    RouterTest() {
        router.attach("n1", atN1::add);
    }

    @AfterEach
    void close() {
        network.close();
    }

    private @Nullable String send(String node, String line) {
        return router.fromNode(node, line.replace('\'', '"'), System.nanoTime());
    }

    private String next() {
        return Await.value(() -> "a message", LONG, atN1::poll)
                .line()
                .replaceFirst("\"id\":\\d+,", "")
                .replace('"', '\'');
    }

    private Network.Rule impose(Trouble trouble) throws IOException {
        Network.Rule rule = new Network.Rule(Set.of(LINK), trouble);
        network.impose(rule);
        return rule;
    }

    private Network.Probe probe(Duration patience) throws IOException {
        return Objects.requireNonNull(network.probe(Set.of(LINK), patience).get(LINK));
    }

    @Test
    void aCutDropsWhatItsSenderSendsUnderAnyName() throws IOException {
        Network.Rule cut = impose(new Trouble.Cut());
        assertNull(send("n0", "{'src': 'c7', 'dest': 'n1', 'body': 'lost'}"));
        assertEquals(Network.Reach.SILENT, probe(Duration.ZERO).reach());
        network.lift(cut);
        send("n0", "{'src': 'c7', 'dest': 'n1', 'body': 'forwarded'}");
        send("n0", "{'dest': 'n1', 'body': {}}");

        assertEquals("{'src':'c7','dest':'n1','body':'forwarded'}", next());
        assertEquals("{'src':'n0','dest':'n1','body':{}}", next());
        assertEquals("2 messages delivered and 1 dropped so far", network.counters(LINK));
    }

    @Test
    void aServiceRespondsToTheSender() {
        send("n1", "{'src': 'n1', 'dest': 'lin-tso', 'body': {'type': 'ts', 'msg_id': 9}}");
        assertEquals("{'src':'lin-tso','dest':'n1','body':{'type':'ts_ok','ts':0,'in_reply_to':9}}", next());
    }

    @Test
    void messagesAreCountedOnceByTheirSrcAndDest() throws IOException {
        Network.Rule cut = impose(new Trouble.Cut());
        send("n0", "{'dest': 'n1', 'body': 'dropped'}");
        send("n0", "{'src': 'c7', 'dest': 'n1', 'body': 'forwarded'}");
        network.lift(cut);
        assertEquals(Network.Reach.OPEN, probe(LONG).reach());
        send("n0", "{'dest': 'c7', 'body': 'response'}");
        send("n0", "not a message");
        send("n1", "{'dest': 'lin-tso', 'body': {'type': 'ts', 'msg_id': 9}}");
        next();

        assertEquals(new MessageCounts(2, 3), router.counts());
    }

    @Test
    void linesThatAreNoMessagesAreNamed() {
        assertTrue(String.valueOf(send("n0", "elected!")).contains("not a JSON object"));
        assertTrue(String.valueOf(send("n0", "{'dest': 'n1', 'body': {}}  {}"))
                .contains("a message and more on one line"));
        assertTrue(String.valueOf(send("n0", "{'dest': null, 'body': {}}")).contains("'dest'"));
        assertTrue(String.valueOf(send("n0", "{'dest': 'n2', 'body': {}}")).contains("no node, client or service"));
        assertTrue(String.valueOf(send("n0", "{'dest': 'n1'}")).contains("'body'"));
        assertNull(send("n0", "{'dest': 'c99', 'body': {}}"));
    }

    @Test
    void aSlowLinkDelaysProbesAndKeepsTheOrder() throws IOException {
        impose(new Trouble.Delay(Duration.ofMillis(40), Duration.ofMillis(20)));
        assertTrue(probe(LONG).after().toMillis() >= 20);
        assertEquals(new Network.Sample(LINK, 100, 100, 0, 0), sample());
    }

    @Test
    void eachMishapShowsInASampleAndNoOtherDoes() throws IOException {
        for (Mishap mishap : List.of(Mishap.LOSE, Mishap.DUPLICATE, Mishap.REORDER)) {
            Network.Rule rule = impose(new Trouble.Packets(mishap, 3000));
            Network.Sample sample = sample();
            assertEquals(
                    List.of(mishap == Mishap.LOSE, mishap == Mishap.DUPLICATE, mishap == Mishap.REORDER),
                    List.of(sample.missing() > 0, sample.repeated() > 0, sample.late() > 0),
                    sample::toString);
            network.lift(rule);
        }
        assertEquals(new Network.Sample(LINK, 100, 100, 0, 0), sample());
    }

    private Network.Sample sample() throws IOException {
        return Objects.requireNonNull(network.sample(Set.of(LINK), 100, LONG).get(LINK));
    }

    @Test
    void aClientSendsIntegersAndTakesOnlyItsOwnResponseFromAnyNode() {
        router.attach("n0", request -> {
            JsonNode body = request.body();
            long id = body.path("msg_id").asLong();
            String start = "{'src': 'n1', 'dest': '" + request.src() + "', 'body': {'type': 'read_ok', ";
            send("n1", start + "'value': -1, 'in_reply_to': " + (id - 1) + "}}");
            send("n1", start + "'value': -2}}");
            send("n1", start + "'value': " + body.path("key") + ", 'in_reply_to': " + id + "}}");
        });
        UnexplainedTally tally = new UnexplainedTally();
        try (MaelstromClient client = new MaelstromClient(router, "n0", LONG, tally, () -> null, Assertions::fail)) {
            assertEquals(Reply.ok("7", -1, "n0"), client.execute(new Request.Read("k7", "client")));
            assertEquals(Reply.ok("8", -1, "n0"), client.execute(new Request.Read("k8", "client")));
            assertTrue(client.execute(new Request.Write("final-1", "written")).isUnsupported());
        }
        assertEquals(2, tally.list().get(0).count());
        try (MaelstromClient client =
                new MaelstromClient(router, "n1", Duration.ofMillis(1), tally, () -> null, Assertions::fail)) {
            assertEquals(Reply.info("timeout", null), client.execute(new Request.Cas("k1", "2", "3")));
        }
        assertEquals("{'src':'c2','dest':'n1','body':{'type':'cas','key':1,'from':2,'to':3,'msg_id':1}}", next());
    }

    private List<String> mistakes(Request request, String fields) {
        router.attach(
                "n0",
                message -> send("n0", "{'dest': '" + message.src() + "', 'body': {'in_reply_to': 1, " + fields + "}}"));
        List<String> mistakes = new ArrayList<>();
        try (MaelstromClient client =
                new MaelstromClient(router, "n0", LONG, new UnexplainedTally(), () -> null, mistakes::add)) {
            Outcome outcome = client.execute(request).outcome();
            assertTrue(mistakes.isEmpty() || outcome != Outcome.OK);
        }
        return mistakes;
    }

    @Test
    void aResponseOrAValueOfTheWrongTypeBreaksTheProtocol() {
        assertEquals(
                List.of(
                        "responded to cas with {\"in_reply_to\":1,\"type\":\"write_ok\"}, a malformed response: its type must be cas_ok or error"),
                mistakes(new Request.Cas("k1", "2", "3"), "'type': 'write_ok'"));
        Request read = new Request.Read("k1", "client");
        assertTrue(mistakes(read, "'type': 'read_ok', 'value': '3'").get(0).endsWith("an integer or null, not \"3\""));
        assertEquals(List.of(), mistakes(read, "'type': 'read_ok', 'value': 3.0"));
        assertEquals(List.of(), mistakes(read, "'type': 'error', 'text': 'timeout'"));

        Request list = new Transaction(List.of(Transaction.Step.readList("k1")), "client");
        assertTrue(mistakes(list, "'type': 'txn_ok', 'txn': []").get(0).contains("must repeat the steps"));
        for (String value : List.of("'[1]'", "['1']", "1", "[1.5]", "[null]")) {
            assertEquals(
                    1,
                    mistakes(list, "'type': 'txn_ok', 'txn': [['r', 1, " + value + "]]")
                            .size(),
                    value);
        }
        for (String value : List.of("[1, 2.0]", "[]", "null")) {
            assertEquals(List.of(), mistakes(list, "'type': 'txn_ok', 'txn': [['r', 1, " + value + "]]"));
        }
    }
}
