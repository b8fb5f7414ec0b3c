package dev.minos.drivers.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.drivers.maelstrom.NodeProgram.Latency;
import dev.minos.drivers.maelstrom.NodeProgram.Trace;
import dev.minos.drivers.message.Json;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.support.Threads;
import dev.minos.history.RecordedEvent;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.system.internal.spi.MessageSource;
import dev.minos.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a run records of its messages, and the limits on what a program can make it hold. */
final class JournalTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final long originNanos = System.nanoTime();
    private final List<String> traced = new CopyOnWriteArrayList<>();
    private final Journal journal =
            new Journal(new Trace(Set.of(Trace.Topic.SEND, Trace.Topic.RECEIVE), traced::add), 20_000);
    private final MessageNetwork network =
            new MessageNetwork(new Latency(Duration.ZERO, Latency.Distribution.CONSTANT), new SplittableRandom(1));
    private final Router router = new Router(List.of("n0", "n1"), network, new SplittableRandom(2), journal);
    private final AtomicInteger arrived = new AtomicInteger();
    private MessageSource.Recording recording = () -> {};

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void record() throws IOException {
        recording = journal.record(directory, () -> System.nanoTime() - originNanos);
        router.attach("n1", message -> {
            journal.delivered(message, System.nanoTime());
            arrived.incrementAndGet();
        });
    }

    @AfterEach
    void close() {
        recording.close();
        network.close();
    }

    private void send(String line) {
        assertNull(router.fromNode("n0", line.replace('\'', '"'), System.nanoTime()));
    }

    private void sendUnder(Trouble trouble, String body, int arrivals) throws IOException {
        Network.Rule rule = new Network.Rule(Set.of(new Link("n0", "n1")), trouble);
        network.impose(rule);
        int expected = arrived.get() + arrivals;
        send("{'dest': 'n1', 'body': '" + body + "'}");
        Await.until(() -> body, LONG, () -> arrived.get() == expected);
        network.lift(rule);
    }

    private List<JsonNode> recorded(int arrivals) throws IOException {
        Await.until(() -> arrivals + " messages", LONG, () -> arrived.get() == arrivals);
        recording.close();
        return RunFiles.lines(directory.resolve(MessageSource.MESSAGES));
    }

    @Test
    void eachMessageIsRecordedWithWhatBecameOfIt() throws IOException {
        sendUnder(new Trouble.Cut(), "cut", 0);
        sendUnder(new Trouble.Packets(Trouble.Mishap.LOSE, 10_000), "lost", 0);
        sendUnder(new Trouble.Delay(Duration.ofMillis(20), Duration.ZERO), "slow", 1);
        sendUnder(new Trouble.Packets(Trouble.Mishap.DUPLICATE, 10_000), "twice", 2);
        send("{'dest': 'c9', 'body': 'late'}");
        send("{'src': 'c9', 'dest': 'n1', 'body': 'forwarded'}");

        List<JsonNode> lines = recorded(4);
        assertEquals(
                List.of(
                        "cut partition",
                        "lost loss",
                        "slow",
                        "twice",
                        "twice true",
                        "late no receiver",
                        "forwarded n0"),
                lines.stream()
                        .map(line -> (line.path("body").asText() + " "
                                        + line.path("dropped").asText()
                                        + line.path("duplicate").asText()
                                        + line.path("sender").asText())
                                .strip())
                        .toList());
        JsonNode slow = lines.get(2);
        assertEquals(20_000_000, slow.path("delayed").asLong());
        assertTrue(slow.path("time").asLong() - slow.path("sent").asLong() >= 20_000_000);
        assertEquals(6, traced.stream().filter(line -> line.startsWith("send ")).count());
        assertEquals(4, traced.stream().filter(line -> line.startsWith("recv ")).count());
    }

    @Test
    void aRequestNamesTheOperationOfItsThread() throws IOException {
        for (RecordedEvent.Type type :
                List.of(RecordedEvent.Type.INVOKED, RecordedEvent.Type.OK, RecordedEvent.Type.INVOKED)) {
            recording.follow(new RecordedEvent(type, 0, "read", null, null, null));
            router.fromClient("c1", "n1", Json.body("read"));
        }
        assertEquals(
                List.of(0, -1, 2),
                recorded(3).stream()
                        .map(line -> line.path("operation").asInt(-1))
                        .toList());
    }

    @Test
    void aLongBodyIsShortenedAndAFullFileCountsWhatItLacks() throws IOException {
        send("{'dest': 'n1', 'body': {'state': '" + "x".repeat(100_000) + "', 'type': 'gossip', 'msg_id': 4}}");
        IntStream.range(0, 999).forEach(i -> send("{'dest': 'n1', 'body': " + i + "}"));

        List<JsonNode> lines = recorded(1000);
        assertEquals("gossip", lines.get(0).at("/body/type").asText());
        assertTrue(lines.get(0).path("shortened").asInt() > 100_000);
        assertTrue(Files.size(directory.resolve(MessageSource.MESSAGES)) < 21_000);
        JsonNode summary = RunFiles.object(directory.resolve(MessageSource.SUMMARY));
        assertEquals(1000 - lines.size(), summary.path("omitted").asInt());
        assertEquals(1000, summary.at("/addedDelay/messages").asInt());
    }

    @Test
    void lateMessagesGiveAWarningButAFewAtTheStartDoNot() {
        router.fromNode("n0", "{\"dest\": \"n1\", \"body\": 1}", System.nanoTime() - 50_000_000);
        Await.until(() -> "the message", LONG, () -> arrived.get() == 1);
        assertTrue(journal.delay().medianMillis() >= 50, journal.delay()::toString);
        assertNotNull(journal.delay().warning());
        assertNull(new AddedDelay(100, 0.1, 40, 40).warning());
        assertNotNull(new AddedDelay(5000, 0.1, 40, 40).warning());
    }

    @Test
    void aFullOrClosedInboxDrops() throws IOException {
        Inbox inbox = new Inbox(journal, 1);
        inbox.add(router.direct("c1", "n1", Json.body("first")));
        inbox.add(router.direct("c1", "n1", Json.body("second")));
        inbox.close();
        inbox.add(router.direct("c1", "n1", Json.body("third")));
        ByteArrayOutputStream stdin = new ByteArrayOutputStream();
        inbox.writeTo(stdin);

        assertEquals(
                "{\"id\":0,\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"first\"}}\n",
                stdin.toString(StandardCharsets.UTF_8));
        assertEquals(
                List.of("input full", "node down", ""),
                recorded(0).stream().map(line -> line.path("dropped").asText()).toList());
    }

    @Test
    void deliveriesOfManyThreadsRunOneAtATimeAndInEachThreadsOrder() {
        List<Integer> order = new ArrayList<>();
        try (Courier courier = new Courier()) {
            for (int thread = 0; thread < 4; thread++) {
                int first = thread * 5000;
                long latency = thread * 300_000L;
                Threads.start(
                        "sender",
                        () -> IntStream.range(first, first + 5000).forEach(number -> {
                            courier.at(System.nanoTime() + latency, 1, () -> {
                                order.add(number);
                                arrived.incrementAndGet();
                            });
                            courier.runDue();
                        }));
            }
            Await.until(() -> arrived + " deliveries", Duration.ofSeconds(8), () -> arrived.get() == 20_000);
        }
        int[] next = {0, 5000, 10_000, 15_000};
        order.forEach(number -> assertEquals(next[number / 5000]++, number));
        assertEquals(20_000, order.size());
    }

    @Test
    void aSenderWaitsWhileTooMuchIsInFlight() {
        try (Courier courier = new Courier()) {
            long due = System.nanoTime() + 50_000_000;
            courier.at(due, 65 << 20, () -> {});
            courier.runDue();
            assertTimeoutPreemptively(LONG, courier::awaitRoom);
            assertTrue(System.nanoTime() - due >= 0);
        }
    }

    @Test
    void aLogBeyondItsLimitStartsAnew() throws IOException {
        Path file = Files.writeString(directory.resolve("node.log"), "x".repeat(2 << 20));
        NodeLog log = new NodeLog(file);
        log.limit(2 << 20);
        assertEquals(2 << 20, Files.size(file));
        log.limit(1 << 20);
        assertEquals(
                "minos: this log exceeded 1 MiB, so its earlier lines were deleted.",
                Files.readString(file).strip());
    }
}
