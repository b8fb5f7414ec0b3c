package dev.minos.testbed.log;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.record.log.FailureSource;
import dev.minos.system.internal.spi.Logs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/** The clients of Maelstrom's {@code kafka}, and their final polls. */
public final class KafkaClients implements WorkloadClients {
    public static final String COMMIT = "commit";
    public static final String ASSIGN = "assign";

    /** Maelstrom waits for 10 s and then polls for 10 s. */
    private static final Duration FINAL_POLLS = Duration.ofSeconds(20);

    private static final Duration BETWEEN_POLLS = Duration.ofMillis(200);

    private final WorkloadRun run;
    private final LogKeys keys;
    private final List<KafkaClient> clients = new ArrayList<>();
    private final Map<String, KafkaClient> firstOfNode = new LinkedHashMap<>();

    public KafkaClients(WorkloadRun run, int writesPerKey) {
        this.run = run;
        this.keys = new LogKeys(run.workload().keys(), writesPerKey);
    }

    @Override
    public Client client(ClientSession session) {
        KafkaClient client = new KafkaClient(session, keys, run.workload().strongestMode());
        clients.add(client);
        firstOfNode.putIfAbsent(session.node(), client);
        return client;
    }

    /**
     * Makes the final polls. All nodes are polled at once, so that one which does not respond takes no time from the
     * others.
     */
    @Override
    public List<String> finish(ClientSession session) throws InterruptedException {
        long deadline = System.nanoTime() + FINAL_POLLS.toNanos();
        Map<String, Long> ends = keys.highest();
        ExecutorService threads = Executors.newCachedThreadPool(task -> new Thread(task, "final-polls"));
        try {
            List<Future<?>> polls = new ArrayList<>();
            firstOfNode.values().forEach(client -> polls.add(threads.submit(() -> pollAll(client, ends, deadline))));
            for (Future<?> done : polls) {
                done.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the final polls failed: " + e.getCause(), e);
        } finally {
            threads.shutdownNow();
        }
        // In Maelstrom a poll counts only with its commit, so such a program fails there too.
        return clients.stream().anyMatch(KafkaClient::hasCommitted) || isCutShort()
                ? List.of()
                : clients.stream()
                        .map(KafkaClient::commitError)
                        .filter(Objects::nonNull)
                        .limit(1)
                        .map(error -> "no commit_offsets request succeeded: " + error)
                        .toList();
    }

    /**
     * Polls every key from 0 to its end. A node that returns nothing more is asked again only while a message is unseen,
     * because one poll of each message, at any node, is enough.
     */
    private void pollAll(KafkaClient client, Map<String, Long> ends, long deadline) {
        Map<String, Long> offsets = client.restart(ends.keySet());
        while (!offsets.isEmpty() && !isCutShort()) {
            if (System.nanoTime() - deadline >= 0) {
                client.poll(List.of(Logs.FINAL));
                return;
            }
            Map<String, Long> before = Map.copyOf(offsets);
            boolean isServed = client.poll(List.of()).outcome() == Outcome.OK;
            offsets.entrySet().removeIf(next -> next.getValue() > ends.getOrDefault(next.getKey(), Long.MIN_VALUE));
            if (offsets.equals(before)) {
                List<String> behind = keys.behind();
                if (!isServed || behind.isEmpty()) {
                    offsets.keySet().retainAll(Set.copyOf(behind));
                }
                LockSupport.parkNanos(offsets.isEmpty() ? 0 : BETWEEN_POLLS.toNanos());
            }
        }
    }

    private boolean isCutShort() {
        return run.isInterrupted()
                || Thread.currentThread().isInterrupted()
                || !FailureSource.failuresOf(run.system()).isEmpty();
    }
}
