package dev.minos.kv.server;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.xnio.XnioExecutor;
import org.xnio.XnioIoThread;

/**
 * Hands the requests that an I/O thread has read in one pass over its sockets to a single worker, because waking a
 * worker costs more than handling a small request. A request may block, so those that have not begun after a short
 * time get a worker each. Thread-safe.
 */
public final class RequestBatches {
    private final Duration longestWait;

    /** The requests that each I/O thread has read in its current pass. */
    @SuppressWarnings("ThreadLocalUsage") // The threads end with the server that owns this object.
    private final ThreadLocal<Queue<Runnable>> open = ThreadLocal.withInitial(ConcurrentLinkedQueue::new);

    /** @param longestWait how long a request waits for the earlier ones of its batch */
    public RequestBatches(Duration longestWait) {
        this.longestWait = longestWait;
    }

    /** Returns the executor for the requests of an I/O thread's connections. */
    public Executor executor(XnioIoThread thread) {
        return request -> add(thread, request);
    }

    private void add(XnioIoThread thread, Runnable request) {
        if (!thread.equals(Thread.currentThread())) {
            thread.getWorker().execute(request);
            return;
        }
        Queue<Runnable> batch = open.get();
        if (batch.isEmpty()) {
            // An I/O thread runs its tasks after it has served all sockets that are ready.
            thread.execute(() -> handOver(thread, batch));
        }
        batch.add(request);
    }

    private void handOver(XnioIoThread thread, Queue<Runnable> batch) {
        if (batch.size() == 1) {
            spread(thread, batch);
            return;
        }
        open.set(new ConcurrentLinkedQueue<>());
        unlessStopping(() -> {
            XnioExecutor.Key timer =
                    thread.executeAfter(() -> spread(thread, batch), longestWait.toMillis(), TimeUnit.MILLISECONDS);
            thread.getWorker().execute(() -> {
                drain(batch, Runnable::run);
                timer.remove();
            });
        });
    }

    private static void spread(XnioIoThread thread, Queue<Runnable> batch) {
        unlessStopping(() -> drain(batch, thread.getWorker()));
    }

    private static void drain(Queue<Runnable> batch, Executor executor) {
        for (Runnable request = batch.poll(); request != null; request = batch.poll()) {
            executor.execute(request);
        }
    }

    private static void unlessStopping(Runnable submission) {
        try {
            submission.run();
        } catch (RejectedExecutionException stopping) {
            // A server that stops closes every connection itself.
        }
    }
}
