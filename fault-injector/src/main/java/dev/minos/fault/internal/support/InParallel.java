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

/** Applies an action to several nodes in parallel, with a thread for each. */
public final class InParallel {

    private InParallel() {}

    /** Returns when all is done. */
    public static <T> void forEach(Collection<T> all, ForEach.Work<T> work) throws IOException {
        forEach(all, all.size(), work);
    }

    /** Applies the action with a limited number of threads, and returns when all items are done. */
    public static <T> void forEach(Collection<T> all, int threads, ForEach.Work<T> work) throws IOException {
        List<Callable<Boolean>> tasks = all.stream()
                .<Callable<Boolean>>map(one -> () -> {
                    work.on(one);
                    return true;
                })
                .toList();
        ExecutorService hands = Executors.newFixedThreadPool(Math.max(1, threads));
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
