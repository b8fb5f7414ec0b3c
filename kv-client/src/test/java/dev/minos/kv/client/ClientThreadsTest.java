package dev.minos.kv.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests on which threads the client completes its calls. */
@Isolated
final class ClientThreadsTest {
    private static final String DONE = "{\"version\":7,\"created\":true}";

    @Test
    void aRequestStartsNoThreadOfItsOwn() throws Exception {
        int requests = 50;
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        try (FakeNode node = new FakeNode().then(200, DONE);
                KvClient client = KvClient.connect(node.address())) {
            long before = threads.getTotalStartedThreadCount();
            for (int i = 0; i < requests; i++) {
                assertEquals(7, client.put("a", "1"));
            }
            long started = threads.getTotalStartedThreadCount() - before;
            assertTrue(started < requests / 2, started + " threads were started");
        }
    }

    @Test
    void aContinuationRunsOnAThreadOfTheClientAndMayCallIt() throws Exception {
        CompletableFuture<Void> attached = new CompletableFuture<>();
        try (FakeNode node = new FakeNode();
                KvClient client = KvClient.connect(node.address())) {
            node.then(exchange -> {
                        attached.join();
                        exchange.getResponseHeaders().set("Content-Type", "application/json");
                        exchange.sendResponseHeaders(200, DONE.length());
                        exchange.getResponseBody().write(DONE.getBytes(UTF_8));
                    })
                    .then(200, DONE);
            CompletableFuture<String> continued = client.async()
                    .put("a", "0")
                    .thenApply(version -> Thread.currentThread().getName() + " " + client.put("a", "1"));
            attached.complete(null);
            assertEquals("minos-kv 7", continued.get(30, TimeUnit.SECONDS));
        }
    }
}
