package dev.minos.kv.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The streams are those of nodes up to 0.8.0, which mark no ends, and break where a test needs it. */
final class WholeTransactionsTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final String COMPACTED = "{\"error\":\"compacted\",\"message\":\"gone\",\"definite\":true}";

    @Test
    void aTransactionIsHeldBackAcrossConnectionsUntilALaterIdShowsItsEnd() throws Exception {
        try (FakeNode node = new FakeNode();
                KvClient client = KvClient.connect(node.address())) {
            node.then(stream("id:4\n\n" + put("5.0", "a", 5, 0)))
                    .then(stream("id:5.0\n\n" + put("5.1", "b", 5, 0) + put("7.0", "c", 7, 0)))
                    .then(stream("id:7.0\n\n:\nid:9\n\n" + put("10.0", "half", 10, 0)))
                    .then(410, COMPACTED);
            try (Watch watch = client.watch("")) {
                assertEquals("a b", keys(watch));
                assertEquals(List.of(6L), watch.status().indexes());
                assertEquals("c", keys(watch));
                assertEquals(List.of(9L), watch.status().indexes());
                assertThrows(WatchCompactedException.class, () -> watch.nextTransaction(LONG));
                assertTrue(List.of("7.0", "9").contains(watch.cursor()), "the withheld change is not consumed");
                assertFalse(watch.status().connected());
            }
        }
    }

    @Test
    void interleavedTransactionsOfTwoGroupsComeTogether() throws Exception {
        try (FakeNode node = new FakeNode();
                KvClient client = KvClient.connect(node.address())) {
            node.then(stream("id:4,1\n\n" + put("5.0,1", "a", 5, 0) + put("5.0,2.0", "x", 2, 1)
                            + put("5.1,2", "b", 5, 0) + put("5,3.0", "y", 3, 1) + "id:5,3:5f3a9c1e\n\n"))
                    .then(410, COMPACTED);
            try (Watch watch = client.watch("")) {
                assertEquals("a x b", keys(watch));
                assertEquals("y", keys(watch));
                assertEquals(List.of(5L, 3L), watch.status().indexes());
            }
        }
    }

    @Test
    void aTransactionMayExceedWhatAWatchUsuallyHolds() throws Exception {
        String events = IntStream.range(0, 20_000)
                .mapToObj(i -> put("5." + i, "k" + i, 5, 0))
                .collect(joining());
        try (FakeNode node = new FakeNode();
                KvClient client = KvClient.connect(node.address())) {
            node.then(stream("id:4\n\n" + events + "id:5\n\n")).then(410, COMPACTED);
            try (Watch watch = client.watch("")) {
                assertEquals("k0", watch.next(LONG).orElseThrow().key().text());
                assertEquals(List.of(4L), watch.status().indexes());
                assertEquals(19_999, watch.nextTransaction(LONG).size());
            }
        }
    }

    private static String keys(Watch watch) throws InterruptedException {
        return watch.nextTransaction(LONG).stream()
                .map(event -> event.key().text())
                .collect(joining(" "));
    }

    private static String put(String id, String key, long version, int group) {
        return "id:%s\nevent:put\ndata:{\"key\":\"%s\",\"value\":\"v\",\"version\":%d%s}\n\n"
                .formatted(id, key, version, id.contains(",") ? ",\"group\":" + group : "");
    }

    private static FakeNode.Reply stream(String text) {
        return exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(text.getBytes(UTF_8));
        };
    }
}
