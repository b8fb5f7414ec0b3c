package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import dev.minos.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT) // waits for silences
final class SilentWatchTest {
    private static final String PUT = "id:5.0\nevent:put\ndata:{\"key\":\"a\",\"value\":\"v\",\"version\":5}\n\n";

    private static void send(HttpExchange exchange, String text) throws IOException {
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
    }

    /** An older node promises no heartbeat, so the same silence is no failure there. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWatchLeavesANodeThatOwesItAHeartbeat(boolean hasHeartbeat) throws Exception {
        CompletableFuture<Boolean> woken = new CompletableFuture<>();
        try (FakeNode node = new FakeNode();
                KvClient client = KvClient.connect(node.address())) {
            node.then(exchange -> {
                        if (hasHeartbeat) {
                            exchange.getResponseHeaders().set("Minos-Heartbeat", "true");
                        }
                        exchange.sendResponseHeaders(200, 0);
                        // The event is split within a line, and between two chunks.
                        send(exchange, "id:4\n\n" + PUT.substring(0, 20));
                        woken.join();
                        send(exchange, PUT.substring(20));
                    })
                    .then(503, "{}");
            Watch watch = client.watch("a");

            assertEquals(Optional.empty(), watch.next(Duration.ofSeconds(5)));

            assertEquals(!hasHeartbeat, watch.status().connected());
            if (hasHeartbeat) {
                Await.until("another request", () -> node.asked.size() > 1);
                assertEquals("4", node.asked.get(1).header("Last-Event-ID"));
            } else {
                woken.complete(true);
                assertEquals(5, watch.next(Duration.ofSeconds(30)).orElseThrow().version());
            }
        } finally {
            woken.complete(true);
        }
    }
}
