package dev.minos.testbed.log;

import static dev.minos.system.internal.spi.Logs.POLL;
import static dev.minos.system.internal.spi.Logs.SEND;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Logs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A producer and consumer, which starts without keys. It records what the model {@code kafka} reads. One thread. */
final class LogClient {
    private static final Duration MEAN_LIFETIME = Duration.ofSeconds(30);

    /** How a store is asked. */
    interface Broker {
        /** The data of a successful reply is the offset. */
        Reply send(ClientSession session, Logs.Send send);

        /** The data of a successful reply has, by key, a list of {@code [offset, message]}. */
        Reply poll(ClientSession session, Map<String, Long> from, String mode);
    }

    private final LogKeys keys;
    private final Broker broker;

    /** The assigned keys, each with the next offset to poll. */
    private final Map<String, Long> offsets = new LinkedHashMap<>();

    private ClientSession session;
    private long restartNanos;

    LogClient(ClientSession session, LogKeys keys, Broker broker) {
        this.session = session;
        this.keys = keys;
        this.broker = broker;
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

    /** A process gives up its keys when it ends, at a random time or with an indeterminate operation. */
    Reply perform(Supplier<Reply> operation) {
        if (System.nanoTime() - restartNanos > 0) {
            restart(List.of());
        }
        Reply reply = operation.get();
        if (reply.outcome() == Outcome.INFO) {
            offsets.clear();
        }
        return reply;
    }

    Reply send() {
        Logs.Send send = keys.next(session.random());
        Reply reply = session.record(
                new Invocation(SEND, null, send.argument(), null), () -> broker.send(session, send), send::result);
        if (reply.data() instanceof Long offset) {
            keys.acknowledged(send, offset);
        }
        return reply;
    }

    /**
     * Polls these keys from where the process left them.
     *
     * @param marks follow the offsets in the history
     * @param polled gets the highest offset that each key returned
     */
    Reply poll(Collection<String> asked, String mode, List<String> marks, Map<String, Long> polled) {
        Map<String, Long> from = new LinkedHashMap<>();
        asked.forEach(key -> from.put(key, offsets.getOrDefault(key, 0L)));
        List<Object> step = new ArrayList<>(List.of(POLL, from));
        step.addAll(marks);
        Reply reply = session.record(
                new Invocation(POLL, null, List.of(step), mode), () -> broker.poll(session, from, mode), Logs::polled);
        if (reply.data() instanceof Map<?, ?> logs) {
            logs.forEach((key, log) -> take(String.valueOf(key), log instanceof List<?> all ? all : List.of(), polled));
        }
        return reply;
    }

    private void take(String key, List<?> entries, Map<String, Long> polled) {
        for (Object entry : entries) {
            if (entry instanceof List<?> pair && pair.get(0) instanceof Long offset) {
                keys.polled(key, offset, pair.get(1));
                polled.merge(key, offset, Math::max);
                offsets.merge(key, offset + 1, Math::max);
            }
        }
    }

    /** The assigned keys and their next offsets. Removing a key gives it up. */
    Map<String, Long> offsets() {
        return offsets;
    }

    /** That of the current process. */
    ClientSession session() {
        return session;
    }
}
