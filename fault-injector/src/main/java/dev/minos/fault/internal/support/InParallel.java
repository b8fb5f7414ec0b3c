package dev.minos.fault.internal.support;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The same done to several nodes at the same time, by a thread for each. */
public final class InParallel {
    public interface Work {
        void on(String node) throws IOException;
    }

    private InParallel() {}

    /** Returns when all is done. */
    public static void forEach(Collection<String> nodes, Work work) throws IOException {
        List<Callable<Boolean>> tasks = nodes.stream()
                .<Callable<Boolean>>map(node -> () -> {
                    work.on(node);
                    return true;
                })
                .toList();
        ExecutorService hands = Executors.newFixedThreadPool(Math.max(1, tasks.size()));
        try {
            for (Future<Boolean> done : hands.invokeAll(tasks)) {
                done.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(cause.getMessage(), cause);
        } finally {
            hands.shutdownNow();
        }
    }
}
