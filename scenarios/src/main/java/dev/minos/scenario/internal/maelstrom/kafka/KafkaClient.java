package dev.minos.scenario.internal.maelstrom.kafka;

import static dev.minos.scenario.internal.maelstrom.kafka.KafkaClients.ASSIGN;
import static dev.minos.scenario.internal.maelstrom.kafka.KafkaClients.COMMIT;
import static dev.minos.scenario.internal.maelstrom.kafka.KafkaClients.POLL;
import static dev.minos.scenario.internal.maelstrom.kafka.KafkaClients.SEND;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadClients;
import dev.minos.system.Reply;
import dev.minos.system.internal.maelstrom.Rpc;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A producer and consumer, which starts without keys. It records what the model {@code kafka} reads. One thread. */
final class KafkaClient implements WorkloadClients.Client {
    private static final Duration MEAN_LIFETIME = Duration.ofSeconds(30);
    private static final Rpc.Field OFFSET = new Rpc.Field("offset", "an integer", Long.class::isInstance);
    private static final Rpc.Field MESSAGES =
            new Rpc.Field("msgs", "an object of lists of [offset, message]", msgs -> isMapOf(msgs, KafkaClient::isLog));
    private static final Rpc.Field COMMITTED =
            new Rpc.Field("offsets", "an object of integers", listed -> isMapOf(listed, Long.class::isInstance));

    private final KafkaKeys keys;
    private final String mode;

    /** The assigned keys, each with the next offset to poll. */
    private final Map<String, Long> offsets = new LinkedHashMap<>();

    private ClientSession session;
    private long restartNanos;
    private boolean hasCommitted;
    private @Nullable String commitError;

    KafkaClient(ClientSession session, KafkaKeys keys, String mode) {
        this.mode = mode;
        this.session = session;
        this.keys = keys;
        this.restartNanos = nextRestart();
    }

    private long nextRestart() {
        return System.nanoTime() + session.random().nextLong(2 * MEAN_LIFETIME.toNanos());
    }

    /** Goes on as a new process that has these keys from offset 0. */
    void restart(Collection<String> assigned) {
        session = session.newProcess();
        restartNanos = nextRestart();
        offsets.clear();
        assigned.forEach(key -> offsets.put(key, 0L));
    }

    @Override
    public Reply perform(OperationKind operation) {
        if (System.nanoTime() - restartNanos > 0) {
            restart(List.of());
        }
        Reply reply = switch (operation.name()) {
            case SEND -> send();
            case POLL -> poll();
            default -> assign();
        };
        if (reply.outcome() == Outcome.INFO) {
            offsets.clear();
        }
        return reply;
    }

    private Reply send() {
        KafkaKeys.Send send = keys.next(session.random());
        Rpc rpc = new Rpc("send", Map.of("key", send.key(), "msg", send.message()), true, OFFSET);
        Reply reply = call(
                new Invocation(SEND, null, List.of(List.of(SEND, send.key(), send.message())), null),
                rpc,
                offset -> List.of(List.of(SEND, send.key(), List.of(offset, send.message()))));
        if (rpc.resultOf(reply) instanceof Long offset) {
            keys.acknowledged(send, offset);
        }
        return reply;
    }

    /** Polls the assigned keys, and commits what it got. */
    Reply poll() {
        return poll(from -> List.of(POLL, from));
    }

    /** The same, marked as the last chance: a message that no poll has returned by its end is an anomaly. */
    void finalPoll() {
        poll(from -> List.of(POLL, from, "final"));
    }

    private Reply poll(Function<Map<String, Long>, List<Object>> step) {
        Map<String, Long> from = new LinkedHashMap<>(offsets);
        Rpc rpc = new Rpc("poll", Map.of("offsets", from), false, MESSAGES);
        Reply reply = call(
                new Invocation(POLL, null, List.of(step.apply(from)), mode), rpc, msgs -> List.of(List.of(POLL, msgs)));
        Map<String, Long> polled = new LinkedHashMap<>();
        if (rpc.resultOf(reply) instanceof Map<?, ?> msgs) {
            msgs.forEach((key, log) -> take(String.valueOf(key), log, polled));
        }
        if (polled.isEmpty()) {
            return reply;
        }
        Rpc commit = new Rpc("commit_offsets", Map.of("offsets", polled), true, null);
        Reply committed =
                session.record(new Invocation(COMMIT, null, polled, null), () -> session.send(commit), ok -> null);
        hasCommitted |= committed.outcome() == Outcome.OK;
        commitError = committed.error();
        return committed;
    }

    private void take(String key, @Nullable Object log, Map<String, Long> polled) {
        for (Object entry : log instanceof List<?> entries ? entries : List.of()) {
            if (entry instanceof List<?> pair && pair.get(0) instanceof Long offset) {
                keys.polled(key, offset, pair.get(1));
                polled.merge(key, offset, Math::max);
                offsets.merge(key, offset + 1, Math::max);
            }
        }
    }

    /** As in Maelstrom, a new key starts at 0 whatever its committed offset, and a key that stays keeps its place. */
    private Reply assign() {
        Set<String> chosen = new LinkedHashSet<>(List.of(keys.any(session.random())));
        if (session.random().nextInt(3) == 0) {
            chosen.addAll(keys.behind());
        }
        List<String> assigned = List.copyOf(chosen);
        Reply reply = call(
                new Invocation(ASSIGN, null, assigned, null),
                new Rpc("list_committed_offsets", Map.of("keys", assigned), false, COMMITTED),
                listed -> listed);
        if (reply.outcome() == Outcome.OK) {
            offsets.keySet().retainAll(chosen);
            chosen.forEach(key -> offsets.putIfAbsent(key, 0L));
        }
        return reply;
    }

    private Reply call(Invocation invocation, Rpc rpc, Function<Object, Object> result) {
        return session.record(
                invocation,
                () -> session.send(rpc),
                reply -> result.apply(Objects.requireNonNull(rpc.resultOf(reply))));
    }

    private static boolean isMapOf(@Nullable Object value, Predicate<@Nullable Object> fits) {
        return value instanceof Map<?, ?> map && map.values().stream().allMatch(fits);
    }

    /** Go encodes an empty list as null, and Maelstrom accepts that. */
    private static boolean isLog(@Nullable Object log) {
        return log == null
                || (log instanceof List<?> entries
                        && entries.stream()
                                .allMatch(entry -> entry instanceof List<?> pair
                                        && pair.size() == 2
                                        && pair.get(0) instanceof Long));
    }

    /** The assigned keys and their next offsets. Removing a key gives it up. */
    Map<String, Long> offsets() {
        return offsets;
    }

    boolean hasCommitted() {
        return hasCommitted;
    }

    /** The error of the last commit; null if there was none. */
    @Nullable
    String commitError() {
        return commitError;
    }
}
