package dev.minos.testbed.log;

import static dev.minos.system.internal.spi.Logs.POLL;
import static dev.minos.system.internal.spi.Logs.SEND;
import static dev.minos.testbed.log.KafkaClients.ASSIGN;
import static dev.minos.testbed.log.KafkaClients.COMMIT;

import dev.minos.drivers.maelstrom.Rpc;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadClients;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Logs;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A client of a Maelstrom program, which also commits offsets and is assigned keys. One thread. */
final class KafkaClient implements WorkloadClients.Client {
    private static final Rpc.Field OFFSET = new Rpc.Field("offset", "an integer", Long.class::isInstance);
    private static final Rpc.Field MESSAGES =
            new Rpc.Field("msgs", "an object of lists of [offset, message]", msgs -> isMapOf(msgs, KafkaClient::isLog));
    private static final Rpc.Field COMMITTED =
            new Rpc.Field("offsets", "an object of integers", listed -> isMapOf(listed, Long.class::isInstance));

    private final LogKeys keys;
    private final LogClient client;
    private final String mode;
    private boolean hasCommitted;
    private @Nullable String commitError;

    KafkaClient(ClientSession session, LogKeys keys, String mode) {
        this.mode = mode;
        this.keys = keys;
        this.client = new LogClient(session, keys, new Program());
    }

    private static final class Program implements LogClient.Broker {
        @Override
        public Reply send(ClientSession session, Logs.Send send) {
            return call(session, new Rpc(SEND, Map.of("key", send.key(), "msg", send.message()), true, OFFSET));
        }

        @Override
        public Reply poll(ClientSession session, Map<String, Long> from, String mode) {
            return call(session, new Rpc(POLL, Map.of("offsets", from), false, MESSAGES));
        }
    }

    /** The data of a successful reply is the request's result. */
    private static Reply call(ClientSession session, Rpc rpc) {
        Reply reply = session.send(rpc);
        Object result = rpc.resultOf(reply);
        return result == null ? reply : Reply.data(result, reply.node());
    }

    @Override
    public Reply perform(OperationKind operation) {
        return client.perform(() -> switch (operation.name()) {
            case SEND -> client.send();
            case POLL -> poll(List.of());
            default -> assign();
        });
    }

    /** Polls the assigned keys, and commits what it got. */
    Reply poll(List<String> marks) {
        Map<String, Long> polled = new LinkedHashMap<>();
        Reply reply = client.poll(client.offsets().keySet(), mode, marks, polled);
        if (polled.isEmpty()) {
            return reply;
        }
        ClientSession session = client.session();
        Rpc commit = new Rpc("commit_offsets", Map.of("offsets", polled), true, null);
        Reply committed =
                session.record(new Invocation(COMMIT, null, polled, null), () -> session.send(commit), ok -> null);
        hasCommitted |= committed.outcome() == Outcome.OK;
        commitError = committed.error();
        return committed;
    }

    /** As in Maelstrom, a new key starts at 0 whatever its committed offset, and a key that stays keeps its place. */
    private Reply assign() {
        ClientSession session = client.session();
        Set<String> chosen = new LinkedHashSet<>(List.of(keys.any(session.random())));
        if (session.random().nextInt(3) == 0) {
            chosen.addAll(keys.behind());
        }
        List<String> assigned = List.copyOf(chosen);
        Rpc list = new Rpc("list_committed_offsets", Map.of("keys", assigned), false, COMMITTED);
        Reply reply =
                session.record(new Invocation(ASSIGN, null, assigned, null), () -> call(session, list), Reply::data);
        if (reply.outcome() == Outcome.OK) {
            client.offsets().keySet().retainAll(chosen);
            chosen.forEach(key -> client.offsets().putIfAbsent(key, 0L));
        }
        return reply;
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

    /** Goes on as a new process with these keys, and returns their next offsets. Removing a key gives it up. */
    Map<String, Long> restart(Collection<String> assigned) {
        client.restart(assigned);
        return client.offsets();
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
