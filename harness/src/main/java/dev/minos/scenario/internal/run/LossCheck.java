package dev.minos.scenario.internal.run;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.ClientLog;
import dev.minos.scenario.internal.verdict.LossProof;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks for lost writes after the final reads ({@link LossProof}). A key that seems to have lost writes is read again
 * from every node in every mode for a while, because all nodes may lag at once. Its loss is claimed only if every node
 * responds in the last round. Belongs to one thread.
 */
final class LossCheck {
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** Limits for the write-once keys of a long run; the count of lost writes is a lower bound anyway. */
    private static final Duration SEARCH_PATIENCE = Duration.ofSeconds(30);

    private static final int MAX_MISSING = 500;

    private final ClientContext shift;
    private final ClientLog log;
    private final History history;
    private final LossProof proof;
    private final Duration searchPatience;
    private final int readers;
    private long undecided;

    LossCheck(ClientContext shift) {
        this(shift, shift.recorder().snapshot(), shift.closingLog(), Duration.ZERO, 1);
    }

    /**
     * For a history other than the workload's.
     *
     * @param log records the reads that prove a loss
     * @param moreSearch how much longer than usual the write-once keys may be read
     * @param readers how many clients read them at once
     */
    LossCheck(ClientContext shift, History history, ClientLog log, Duration moreSearch, int readers) {
        this.shift = shift;
        this.log = log;
        this.history = history;
        this.proof = new LossProof(history);
        this.searchPatience = SEARCH_PATIENCE.plus(moreSearch);
        this.readers = readers;
    }

    /** How many keys {@link #run} could not read, or missed at some nodes while others did not respond. */
    long undecided() {
        return undecided;
    }

    /**
     * @param finalFromNanos when the final reads began; no client may have run since
     * @param patience how long a write may take to reappear
     */
    LostWrites run(long finalFromNanos, Duration patience) throws InterruptedException {
        Map<String, Set<@Nullable Object>> finalValues = finalValues(finalFromNanos);
        missingWriteOnceKeys().forEach(key -> finalValues.put(key, Collections.singleton(null)));
        Map<String, LostWrites.Key> lost = losses(finalValues);
        Set<String> suspects = new TreeSet<>(lost.keySet());
        long deadline = System.nanoTime() + patience.toNanos();
        while (!suspects.isEmpty() && !shift.state().interrupted()) {
            // Only the round that proves the loss is recorded; the others would inflate the count of stale reads.
            boolean isLast = System.nanoTime() - deadline >= 0;
            Map<String, Set<@Nullable Object>> values =
                    readAgain(suspects, isLast ? this::recorded : (client, node, request) -> client.execute(request));
            lost = losses(values);
            if (isLast) {
                suspects.removeAll(values.keySet());
                break;
            }
            Set<String> still = lost.keySet();
            suspects.removeIf(key -> values.containsKey(key) && !still.contains(key));
            if (!suspects.isEmpty()) {
                Thread.sleep(PAUSE.toMillis());
            }
        }
        undecided += suspects.size();
        return shift.state().interrupted()
                ? LostWrites.NONE
                : new LostWrites(lost.values().stream()
                        .sorted(Comparator.comparingInt(key -> -key.operations().size()))
                        .toList());
    }

    /** By key, what the last final read at each node in each mode returned. */
    private Map<String, Set<@Nullable Object>> finalValues(long fromNanos) {
        Map<String, Map<String, @Nullable Object>> byReader = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            if (history.invokedNanos(i) >= fromNanos && history.outcome(i) == Outcome.OK && history.mode(i) != null) {
                Operation read = history.operation(i);
                byReader.computeIfAbsent(String.valueOf(read.key()), key -> new HashMap<>())
                        .put(read.node() + " " + read.mode(), read.result());
            }
        }
        Map<String, Set<@Nullable Object>> values = new HashMap<>();
        byReader.forEach((key, results) -> values.put(key, new HashSet<>(results.values())));
        return values;
    }

    /** The write-once keys that one node lacks. */
    private Collection<String> missingWriteOnceKeys() throws InterruptedException {
        Queue<String> unread = new ConcurrentLinkedQueue<>(WriteOnceKeys.acknowledged(history));
        Set<String> missing = ConcurrentHashMap.newKeySet();
        long deadline = System.nanoTime() + searchPatience.toNanos();
        Runnable reader = () -> search(unread, missing, deadline);
        ExecutorService threads = Executors.newFixedThreadPool(readers);
        try {
            for (Future<?> done : threads.invokeAll(Collections.nCopies(readers, Executors.callable(reader)))) {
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
        undecided += unread.size();
        return missing;
    }

    /** One reader; the next node takes over when two reads in a row fail, since one may only reveal a dead connection. */
    private void search(Queue<String> unread, Set<String> missing, long deadlineNanos) {
        for (String node : shift.system().members()) {
            if (unread.isEmpty()) {
                return;
            }
            try (SystemClient client = shift.system().client(node, TIMEOUT)) {
                int failures = 0;
                while (failures < 2
                        && missing.size() < MAX_MISSING
                        && System.nanoTime() - deadlineNanos < 0
                        && !shift.state().interrupted()) {
                    String key = unread.poll();
                    if (key == null) {
                        return;
                    }
                    Reply reply = client.execute(new Request.Read(key, modes().first()));
                    failures = reply.outcome() == Outcome.OK ? 0 : failures + 1;
                    if (failures > 0) {
                        unread.add(key);
                    } else if (reply.value() == null) {
                        missing.add(key);
                    }
                }
            }
        }
    }

    /** The values of those keys that every node returned in at least one mode. */
    private Map<String, Set<@Nullable Object>> readAgain(Set<String> keys, Reader reader) {
        Map<String, Set<@Nullable Object>> values = new TreeMap<>();
        keys.forEach(key -> values.put(key, new LinkedHashSet<>()));
        for (String node : shift.system().members()) {
            Set<String> returned = new HashSet<>();
            try (SystemClient client = shift.system().client(node, TIMEOUT)) {
                for (String mode : modes()) {
                    for (Map.Entry<String, Set<@Nullable Object>> key : values.entrySet()) {
                        if (shift.state().interrupted()) {
                            break;
                        }
                        Reply reply = reader.read(client, node, new Request.Read(key.getKey(), mode));
                        if (reply.outcome() != Outcome.OK) {
                            break; // Every further failure may take a whole timeout.
                        }
                        key.getValue().add(reply.value());
                        returned.add(key.getKey());
                    }
                }
            }
            values.keySet().retainAll(returned);
        }
        return values;
    }

    /** A replica may hold a write that the modes of the workload do not show. */
    private SortedSet<String> modes() {
        SortedSet<String> modes = new TreeSet<>(shift.workload().readModes());
        String local = shift.workload().nodeLocalMode();
        if (local != null && shift.system().showsReplicas()) {
            modes.add(local);
        }
        return modes;
    }

    private interface Reader {
        Reply read(SystemClient client, String node, Request.Read request);
    }

    private Reply recorded(SystemClient client, String node, Request.Read request) {
        return shift.workload().readModes().contains(request.mode())
                ? log.record(request, node, () -> client.execute(request))
                : client.execute(request);
    }

    private Map<String, LostWrites.Key> losses(Map<String, Set<@Nullable Object>> finalValues) {
        Map<String, LostWrites.Key> losses = new TreeMap<>();
        finalValues.forEach((key, values) -> {
            List<Operation> lost = proof.lost(key, values);
            if (!lost.isEmpty()) {
                List<Integer> indexes = lost.stream().map(Operation::index).toList();
                losses.put(key, new LostWrites.Key(key, indexes, sentence(lost.get(lost.size() - 1), values)));
            }
        });
        return losses;
    }

    private static String sentence(Operation last, Set<@Nullable Object> values) {
        String what = last.f().equals(Operation.DELETE)
                ? "delete of " + last.key()
                : last.f() + " of \"" + last.argument() + "\" to " + last.key();
        String instead = values.stream()
                .map(value -> value == null ? "no value" : "the older value \"" + value + "\"")
                .collect(Collectors.joining(" or "));
        return "The " + what + " was acknowledged" + (last.node() == null ? "" : " by " + last.node())
                + ", but in the final reads every node has " + instead + ".";
    }
}
