package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.testing.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // counts the threads and sockets of the process
@Timeout(60)
final class CloseTest {
    private static final FakeNode.Reply DONE = FakeNode.json(200, "{\"version\":7}");

    private static Set<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches("minos-.*|HttpClient.*"))
                .collect(Collectors.toSet());
    }

    @Test
    void watchesNeedNoThreadsOfTheirOwnAndEndWithTheClient() throws Exception {
        Set<Thread> before = threads();
        AtomicInteger streams = new AtomicInteger();
        try (FakeNode node = new FakeNode().then(exchange -> {
            streams.incrementAndGet();
            try {
                exchange.sendResponseHeaders(200, 0);
                while (!Thread.currentThread().isInterrupted()) {
                    exchange.getResponseBody().write("id:1\n\n".getBytes(StandardCharsets.UTF_8));
                    exchange.getResponseBody().flush();
                    LockSupport.parkNanos(200_000_000);
                }
            } finally {
                streams.decrementAndGet();
            }
        })) {
            KvClient client = KvClient.connect(node.address());
            List<Watch> watches =
                    IntStream.range(0, 40).mapToObj(i -> client.watch("a")).toList();
            assertTrue(threads().size() - before.size() < 20, threads()::toString);

            client.close();

            Await.until("the threads to end", Duration.ofSeconds(5), () -> before.containsAll(threads()));
            Await.until("the sockets to close", () -> streams.get() == 0);
            assertThrows(IllegalStateException.class, () -> watches.get(0).next(Duration.ofMinutes(1)));
        }
    }

    @Test
    void acceptedCallsCompleteAndLaterOnesFail() throws Exception {
        try (FakeNode node = new FakeNode().then(DONE)) {
            KvClient client = KvClient.connect(node.address());
            List<CompletableFuture<Long>> puts = IntStream.range(0, 200)
                    .mapToObj(i -> client.async().put("a", "v"))
                    .toList();

            client.close();
            client.close();

            puts.forEach(put -> assertEquals(7, put.getNow(0L)));
            assertThrows(IllegalStateException.class, () -> client.put("a", "v"));
            assertThrows(IllegalStateException.class, () -> client.async().get("a"));
            assertThrows(IllegalStateException.class, () -> client.watch("a"));
            assertThrows(IllegalStateException.class, () -> client.cluster().status());
            assertThrows(IllegalStateException.class, () -> client.lease("a", "v", Duration.ofSeconds(5)));
            assertEquals(200, node.asked.size());
        }
    }

    @Test
    void aCallInProgressEndsWithWhatIsKnownOfIt() throws Exception {
        CompletableFuture<Boolean> woken = new CompletableFuture<>();
        try (FakeNode node = new FakeNode().then(exchange -> woken.join())) {
            Duration never = Duration.ofHours(1);
            KvClient client = KvClient.builder(node.address())
                    .deadline(never)
                    .attemptTimeout(never)
                    .build();
            FutureTask<Long> put = new FutureTask<>(() -> client.put("a", "v"));
            new Thread(put, "caller").start();
            Await.until("the request", () -> !node.asked.isEmpty());

            client.close();

            Exception failure = assertThrows(ExecutionException.class, () -> put.get(5, TimeUnit.SECONDS));
            assertInstanceOf(UnknownOutcomeException.class, failure.getCause());
        } finally {
            woken.complete(true);
        }
    }
}
