package dev.minos.kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.xnio.OptionMap;
import org.xnio.Options;
import org.xnio.Xnio;
import org.xnio.XnioIoThread;
import org.xnio.XnioWorker;

final class RequestBatchesTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final int WORKERS = 4;

    private final XnioWorker workers = Xnio.getInstance()
            .createWorker(OptionMap.builder()
                    .set(Options.WORKER_IO_THREADS, 1)
                    .set(Options.WORKER_TASK_CORE_THREADS, WORKERS)
                    .set(Options.WORKER_TASK_MAX_THREADS, WORKERS)
                    .getMap());
    private final XnioIoThread ioThread = workers.getIoThread();

    RequestBatchesTest() throws IOException {}

    @AfterEach
    void stop() throws InterruptedException {
        workers.shutdown();
        workers.awaitTermination();
    }

    @Test
    void oneWorkerHandlesTheRequestsOfEachPass() throws InterruptedException {
        RequestBatches batches = new RequestBatches(LONG);
        for (int requests : List.of(1, 50, 1, 2)) {
            List<Thread> threads = new CopyOnWriteArrayList<>();
            CountDownLatch handled = new CountDownLatch(requests);

            inOnePass(batches, Collections.nCopies(requests, () -> {
                threads.add(Thread.currentThread());
                handled.countDown();
            }));

            assertTrue(handled.await(10, TimeUnit.SECONDS));
            assertEquals(requests, threads.size());
            assertEquals(1, Set.copyOf(threads).size());
            assertFalse(threads.contains(ioThread));
        }
    }

    @Test
    void blockedRequestsDoNotHoldUpTheRestOfTheirBatch() throws InterruptedException {
        CompletableFuture<String> disk = new CompletableFuture<>();
        CountDownLatch handled = new CountDownLatch(1);
        try {
            inOnePass(
                    new RequestBatches(Duration.ofMillis(1)),
                    List.of(disk::join, disk::join, disk::join, handled::countDown));

            assertTrue(handled.await(10, TimeUnit.SECONDS));
        } finally {
            disk.complete("read");
        }
    }

    @Test
    void aRequestThatThrowsDoesNotLoseTheRestOfItsBatch() throws InterruptedException {
        CountDownLatch handled = new CountDownLatch(1);
        Runnable broken = () -> {
            throw new IllegalStateException("thrown by the test");
        };

        inOnePass(new RequestBatches(Duration.ofMillis(50)), List.of(broken, handled::countDown));

        assertTrue(handled.await(10, TimeUnit.SECONDS));
    }

    @Test
    void aRequestFromAnotherThreadGoesToAWorker() throws InterruptedException {
        CountDownLatch handled = new CountDownLatch(1);

        new RequestBatches(LONG).executor(ioThread).execute(handled::countDown);

        assertTrue(handled.await(10, TimeUnit.SECONDS));
    }

    private void inOnePass(RequestBatches batches, List<Runnable> requests) {
        Executor executor = batches.executor(ioThread);
        ioThread.execute(() -> requests.forEach(executor::execute));
    }
}
