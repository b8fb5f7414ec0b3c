package dev.minos.testbed.log;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.WorkloadState;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Logs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The logs that clients have sent to. The value of a key is its list of {@code [offset, message]}. */
final class LogState implements WorkloadState {
    /** Ends the read of a log that never ends. */
    private static final Duration LONGEST_READ = Duration.ofSeconds(60);

    /** Marks a final poll that is made again if it fails or lags, so that it proves nothing alone. */
    private static final String RETRIABLE = "retriable";

    /** By key and message. */
    private final Map<String, Map<Object, Operation>> sends = new TreeMap<>();

    LogState(History history) {
        for (int i = 0; i < history.size(); i++) {
            if (history.f(i).equals(Logs.SEND)
                    && history.values().get(history.argument(i)) instanceof List<?> steps
                    && steps.get(0) instanceof List<?> send) {
                sends.computeIfAbsent(String.valueOf(send.get(1)), key -> new LinkedHashMap<>())
                        .put(send.get(2), history.operation(i));
            }
        }
    }

    @Override
    public List<String> keys(String mode) {
        return List.copyOf(sends.keySet());
    }

    /** One poll in the history, which succeeds only if it has reached the end of the log. */
    @Override
    public Read read(WorkloadRun run, String key, String mode) {
        Invocation poll = new Invocation(
                Logs.POLL, null, List.of(List.of(Logs.POLL, Map.of(key, 0L), Logs.FINAL, RETRIABLE)), mode);
        return new Read(
                poll,
                session -> whole(session, key, mode),
                Logs::polled,
                reply -> reply.data() instanceof Map<?, ?> logs ? logs.get(key) : null);
    }

    private static Reply whole(ClientSession session, String key, String mode) {
        long deadline = System.nanoTime() + LONGEST_READ.toNanos();
        List<Object> log = new ArrayList<>();
        for (long from = -1, next = 0; next > from; ) {
            from = next;
            Reply page = System.nanoTime() - deadline < 0
                    ? session.send(new Logs.Poll(key, from, mode))
                    : Reply.fail("its end was not reached within " + LONGEST_READ.toSeconds() + " s", null);
            if (page.outcome() != Outcome.OK || !(page.data() instanceof List<?> entries)) {
                return Reply.fail(String.valueOf(page.error()), page.node());
            }
            for (Object entry : entries) {
                log.add(entry);
                next = Math.max(next, (Long) ((List<?>) entry).get(0) + 1);
            }
        }
        return Reply.data(Map.of(key, log), null);
    }

    @Override
    public List<Operation> lacks(String key, @Nullable Object value) {
        Set<@Nullable Object> present = Logs.messages(value);
        return sendsTo(key).entrySet().stream()
                .filter(send -> send.getValue().outcome() == Outcome.OK && !present.contains(send.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private Map<Object, Operation> sendsTo(Object key) {
        return sends.getOrDefault(String.valueOf(key), Collections.emptyMap());
    }

    @Override
    public Request write(String key, String mode) {
        return new Logs.Send(key, 1, null);
    }

    @Override
    public List<?> unwritten(Invocation operation, @Nullable Object result) {
        return result instanceof List<?> steps
                        && steps.get(0) instanceof List<?> poll
                        && poll.get(1) instanceof Map<?, ?> logs
                ? logs.entrySet().stream()
                        .flatMap(log -> Logs.messages(log.getValue()).stream()
                                .filter(message -> !sendsTo(log.getKey()).containsKey(message)))
                        .toList()
                : List.of();
    }

    @Override
    public String describe(String key, @Nullable Object value) {
        return "a log without that message";
    }

    @Override
    public List<Request> writeAgain(WorkloadRun run, Operation write, long number) {
        return write.argument() instanceof List<?> steps && steps.get(0) instanceof List<?> send
                ? List.of(new Logs.Send(String.valueOf(send.get(1)), number, null))
                : List.of();
    }
}
