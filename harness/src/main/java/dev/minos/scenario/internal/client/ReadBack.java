package dev.minos.scenario.internal.client;

import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads registers after the clients have stopped, and keeps each node's latest response. Every read is
 * recorded, so a later response cannot undo what an earlier one proved. The tasks of
 * {@link #inParallel} may call {@link #drain}; everything else belongs to one thread.
 */
public final class ReadBack {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ClientContext context;
    private final List<ClientLog> logs = new ArrayList<>();
    private final Map<Request.Read, Map<String, @Nullable Object>> latest = new ConcurrentHashMap<>();
    private final Set<Failed> failed = ConcurrentHashMap.newKeySet();

    private record Failed(String key, String mode, String node) {}

    public ReadBack(ClientContext context, ClientLog log) {
        this.context = context;
        logs.add(log);
    }

    /** By node, what it last returned; null for absent. The caller may change the map. */
    public Map<String, @Nullable Object> latest(String key, String mode) {
        return latest.computeIfAbsent(
                new Request.Read(key, mode), read -> Collections.synchronizedMap(new HashMap<>()));
    }

    /** Whether such a read has ever failed. */
    public boolean hasFailed(String key, String mode, String node) {
        return failed.contains(new Failed(key, mode, node));
    }

    /**
     * Reads the keys that it takes from the queue, and puts back those that fail. Gives up at two failures in a row; one may
     * be a dead connection.
     *
     * @return the last reply if it is a failure
     */
    public @Nullable Reply drain(Queue<String> keys, String node, String mode, ClientLog log, BooleanSupplier goesOn) {
        if (keys.isEmpty()) {
            return null;
        }
        boolean isInHistory = context.isInHistory(mode);
        Reply failure = null;
        try (SystemClient client = context.system().client(node, TIMEOUT)) {
            for (int failures = 0; failures < 2 && goesOn.getAsBoolean() && !context.isInterrupted(); ) {
                String key = keys.poll();
                if (key == null) {
                    break;
                }
                Request read = new Request.Read(key, mode);
                Reply reply = isInHistory
                        ? log.record(read, node, () -> client.execute(read))
                        : context.otherReads().execute(read, node, client);
                failure = reply.outcome() == Outcome.OK ? null : reply;
                if (failure == null) {
                    failures = 0;
                    latest(key, mode).put(node, reply.value());
                } else {
                    failures++;
                    failed.add(new Failed(key, mode, node));
                    keys.add(key);
                }
            }
        }
        return failure;
    }

    /** Runs the task for every item at once, each as a process of its own in the history. */
    public <T> void inParallel(List<T> items, BiConsumer<T, ClientLog> task) throws InterruptedException {
        while (logs.size() < items.size()) {
            logs.add(logs.get(0).newProcess());
        }
        List<Callable<Object>> calls = new ArrayList<>();
        for (T item : items) {
            ClientLog log = logs.get(calls.size());
            calls.add(Executors.callable(() -> task.accept(item, log)));
        }
        ExecutorService threads = Executors.newCachedThreadPool(work -> new Thread(work, "read-back"));
        try {
            for (Future<?> done : threads.invokeAll(calls)) {
                done.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
        } finally {
            threads.shutdownNow();
        }
    }
}
