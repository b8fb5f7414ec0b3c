package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.kv.client.internal.call.ConnectQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ConnectQueueTest {
    @Test
    void aResponseStartsTheNextAttemptAndAFailureSkipsAllQueuedOnes() {
        ConnectQueue queue = new ConnectQueue(Runnable::run);
        List<CompletableFuture<Boolean>> started = new ArrayList<>();
        AtomicInteger skipped = new AtomicInteger();
        ConnectQueue.Attempt attempt = new ConnectQueue.Attempt(
                () -> {
                    started.add(new CompletableFuture<>());
                    return started.get(started.size() - 1);
                },
                skipped::incrementAndGet);
        for (int i = 0; i < 100; i++) {
            queue.addLast(attempt);
        }
        assertEquals(16, started.size());

        started.get(0).complete(true);
        assertEquals(List.of(17, 0), List.of(started.size(), skipped.get()));

        started.get(1).complete(false);
        assertEquals(List.of(17, 83), List.of(started.size(), skipped.get()));

        queue.addLast(attempt);
        assertEquals(18, started.size());
    }
}
