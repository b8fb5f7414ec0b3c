package dev.minos.scenario.internal.describe.workload.txn;

import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Step;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.testing.harness.FakeSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A transactional store in memory. Its time is the number of requests, so its anomalies do not depend on the machine.
 *
 * <ul>
 *   <li>{@code serial} runs on the current state. Some requests are indeterminate, the first among them.
 *   <li>{@code snapshot} runs on an older state and aborts on a write conflict.
 *   <li>{@code unchecked} runs on an older state and never aborts.
 *   <li>{@code read-only} rejects every write of the workload's clients.
 *   <li>{@code short} breaks the contract: its reply has no entries.
 *   <li>{@code zeroing} runs on the current state, and sets every key to 0 when the final checks begin.
 * </ul>
 */
final class ModelStore extends FakeSystem implements BoundedLag {
    private static final int LAG = 4;
    private static final int LEAST_REQUESTS = 30;

    private final List<Map<String, Object>> states = new ArrayList<>(List.of(Map.of()));
    private final Duration longestLag;
    private int serialRequests;

    ModelStore(Duration longestLag) {
        super("model", 1);
        this.longestLag = longestLag;
    }

    @Override
    public List<ReadMode> readModes() {
        return List.of(
                new ReadMode("serial", Guarantee.STRICT_SERIALIZABLE, ReadMode.Role.STRONGEST),
                new ReadMode("snapshot", Guarantee.SNAPSHOT_ISOLATION, ReadMode.Role.OTHER),
                new ReadMode("unchecked", Guarantee.NONE, ReadMode.Role.OTHER),
                new ReadMode("read-only", Guarantee.NONE, ReadMode.Role.OTHER),
                new ReadMode("zeroing", Guarantee.SERIALIZABLE, ReadMode.Role.OTHER),
                new ReadMode("short", Guarantee.NONE, ReadMode.Role.OTHER));
    }

    @Override
    public Duration longestLag() {
        return longestLag;
    }

    @Override
    public synchronized boolean needsTraffic() {
        return states.size() < LEAST_REQUESTS;
    }

    @Override
    protected Reply serve(String node, Request request) {
        return request instanceof Transaction transaction ? execute(transaction) : Reply.unsupported(request);
    }

    private synchronized Reply execute(Transaction transaction) {
        Map<String, Object> current = new HashMap<>(states.get(states.size() - 1));
        Map<String, Object> older = states.get(Math.max(0, states.size() - LAG));
        states.add(current);
        return switch (transaction.mode()) {
            case "serial" -> {
                int turn = serialRequests++ % 60;
                Reply reply = turn == 30 ? null : run(transaction, current, current);
                yield reply == null || turn == 0 ? Reply.info("timeout", null) : reply;
            }
            case "snapshot" ->
                transaction.steps().stream()
                                .allMatch(step ->
                                        step.isRead() || Objects.equals(older.get(step.key()), current.get(step.key())))
                        ? run(transaction, older, current)
                        : Reply.mismatch(null, -1, null);
            case "zeroing" -> {
                if (transaction.key().startsWith("final-")) {
                    current.replaceAll((key, value) -> 0L);
                }
                yield run(transaction, current, current);
            }
            case "unchecked" -> run(transaction, older, current);
            case "read-only" ->
                transaction.changes() && !transaction.key().startsWith("final-")
                        ? Reply.mismatch(null, -1, null)
                        : run(transaction, current, current);
            default -> Reply.data(List.of(), null);
        };
    }

    private static Reply run(Transaction transaction, Map<String, Object> snapshot, Map<String, Object> target) {
        Map<String, Object> writes = new HashMap<>();
        List<@Nullable Object> results = new ArrayList<>();
        for (Step step : transaction.steps()) {
            Object value = writes.getOrDefault(step.key(), snapshot.get(step.key()));
            results.add(step.isRead() ? value : null);
            switch (step.kind()) {
                case READ, READ_LIST -> {}
                case WRITE -> writes.put(step.key(), step.value());
                case APPEND -> {
                    Stream<?> before = value instanceof List<?> list ? list.stream() : Stream.empty();
                    writes.put(
                            step.key(),
                            Stream.concat(before, Stream.of(step.value())).toList());
                }
                case ADD -> {
                    long sum = (value instanceof Long before ? before : 0) + step.value();
                    if (sum < 0) {
                        return Reply.mismatch(null, -1, null);
                    }
                    writes.put(step.key(), sum);
                }
            }
        }
        target.putAll(writes);
        return Reply.data(results, null);
    }
}
