package dev.minos.kv.client.internal.call;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.hc.core5.io.Closer;
import org.jspecify.annotations.Nullable;

/** The threads of one client, which start on demand: workers, a timer, and a selector for all watches. Any thread. */
public final class ClientThreads implements Executor {
    private static final long IDLE_SECONDS = 10;

    /** After {@link #close}, a task runs on its caller's thread. It then fails at once, and so completes its future. */
    private final ThreadPoolExecutor workers = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            named("minos-kv"),
            (task, closed) -> task.run());

    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, named("minos-kv-timer"), new ThreadPoolExecutor.DiscardPolicy());
    private @Nullable Selector selector;

    public ClientThreads() {
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    private static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Starts a task that may block. The callers bound the number of such tasks. */
    @Override
    public void execute(Runnable task) {
        workers.execute(task);
    }

    /** Runs a task that does not block, unless the client is closed by then. */
    public Future<?> after(Duration pause, Runnable task) {
        return timer.schedule(task, TimeUnit.NANOSECONDS.convert(pause), TimeUnit.NANOSECONDS);
    }

    /** Makes the channel non-blocking. The listener must neither block nor throw. */
    synchronized SelectionKey register(SocketChannel channel, Runnable listener) throws IOException {
        if (workers.isShutdown()) {
            throw new IOException("the client is closed");
        }
        if (selector == null) {
            Selector opened = Selector.open();
            named("minos-kv-watches").newThread(() -> select(opened)).start();
            selector = opened;
        }
        return channel.configureBlocking(false).register(selector, 0, listener);
    }

    private static void select(Selector selector) {
        try {
            while (selector.isOpen()) {
                selector.select(ready -> ((Runnable) ready.attachment()).run());
            }
        } catch (ClosedSelectorException closed) {
            // The client was closed.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each thread ends with its present task. */
    public void close() {
        Selector opened;
        synchronized (this) {
            workers.shutdown();
            opened = selector;
        }
        timer.shutdownNow();
        Closer.closeQuietly(opened);
    }
}
