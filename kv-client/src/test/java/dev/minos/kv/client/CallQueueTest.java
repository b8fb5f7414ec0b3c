package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Any number of calls share a bounded number of connections. */
@Execution(ExecutionMode.CONCURRENT) // waits for deadlines
final class CallQueueTest {
    private static final FakeNode.Reply DONE = FakeNode.json(200, "{\"version\":7,\"lease\":3,\"ttlMillis\":900}");
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final int CALLS = 600;

    private final CompletableFuture<Boolean> woken = new CompletableFuture<>();

    @AfterEach
    void wake() {
        woken.complete(true);
    }

    private FakeNode nodeThatHoldsPuts() throws IOException {
        return new FakeNode().then(exchange -> {
            if (exchange.getRequestURI().getPath().startsWith("/key/held")) {
                woken.join();
            }
            DONE.to(exchange);
        });
    }

    private static List<CompletableFuture<Long>> puts(KvClient client) {
        return IntStream.range(0, CALLS)
                .mapToObj(i -> client.async().put("held" + i, "v"))
                .toList();
    }

    private static long count(FakeNode node, String start) {
        return node.asked.stream()
                .filter(asked -> asked.line().startsWith(start))
                .count();
    }

    @Test
    void renewalsAndSynchronousCallsPassTheQueue() throws Exception {
        try (FakeNode node = nodeThatHoldsPuts();
                KvClient client = KvClient.builder(node.address())
                        .deadline(LONG)
                        .attemptTimeout(LONG)
                        .build();
                SharedLease lease = client.holdLease(Duration.ofSeconds(4))) {
            List<CompletableFuture<Long>> puts = puts(client);
            Await.until("two renewals", () -> count(node, "PUT /lease/") >= 2);
            assertTrue(client.async().keepAlive(3).get(30, TimeUnit.SECONDS).isPresent());
            assertEquals(7, client.put("other", "v"));
            assertTrue(lease.isHeld());

            woken.complete(true);
            puts.forEach(put -> assertEquals(7, put.join()));
            assertEquals(CALLS, count(node, "PUT /key/held"));
            assertTrue(node.clientPorts.size() < CALLS / 3, node.clientPorts.size() + " connections");
        }
    }

    @Test
    void exactlyTheWritesThatNeverLeftTheQueueFailDefinitely() throws Exception {
        try (FakeNode node = nodeThatHoldsPuts();
                KvClient client = KvClient.builder(node.address())
                        .deadline(Duration.ofSeconds(3))
                        .build()) {
            List<Throwable> failures = puts(client).stream()
                    .map(put -> put.handle((version, failure) -> failure).join())
                    .toList();
            Set<String> sent = node.asked.stream().map(FakeNode.Asked::line).collect(Collectors.toSet());
            assertTrue(sent.size() < CALLS / 2, sent.size() + " were sent");
            for (int i = 0; i < CALLS; i++) {
                KvException failure = assertInstanceOf(KvException.class, failures.get(i));
                assertEquals(!sent.contains("PUT /key/held" + i), failure.isDefinite(), failure::getMessage);
            }
        }
    }

    @Test
    void aCallThatWasNeverSentBlamesNoCluster() throws Exception {
        try (FakeNode node = new FakeNode().then(200, "{\"version\":1}", "Minos-Cluster", "only");
                KvClient client = KvClient.connect(node.address())) {
            client.put("sent", "v");
            Thread.currentThread().interrupt();
            KvException failure = assertThrows(UnavailableException.class, () -> client.put("unsent", "v"));

            assertTrue(Thread.interrupted());
            assertFalse(String.valueOf(failure.getMessage()).contains("cluster"), failure::getMessage);
        }
    }

    @Test
    void anInterruptEndsACallAtOnce() throws Exception {
        try (FakeNode node = nodeThatHoldsPuts();
                KvClient client = KvClient.builder(node.address())
                        .deadline(LONG)
                        .attemptTimeout(LONG)
                        .build()) {
            FutureTask<Boolean> call = new FutureTask<>(() -> {
                assertThrows(UnknownOutcomeException.class, () -> client.put("held", "v"));
                assertThrows(UnavailableException.class, () -> client.put("unsent", "v"));
                return Thread.currentThread().isInterrupted();
            });
            Thread caller = new Thread(call, "caller");
            caller.start();
            Await.until("the request", () -> !node.asked.isEmpty());
            caller.interrupt();
            assertTrue(call.get(30, TimeUnit.SECONDS));
            assertEquals(7, client.put("other", "v"));
            assertEquals(0, count(node, "PUT /key/unsent"));
        }
    }
}
