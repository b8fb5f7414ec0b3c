package dev.minos.system.internal.spi;

import dev.minos.history.Outcome;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The requests of a store with append-only logs, one for each key, and the notation of the model {@code kafka}. */
public final class Logs {
    /** The system accepts {@link Send} and {@link Poll}. */
    public static final Capability CAPABILITY = new Capability("log");
    /** A restriction: it accepts nothing else. */
    public static final Capability ONLY = new Capability("log-only");

    public static final String SEND = "send";
    public static final String POLL = "poll";
    /** Marks a poll after which a message that has not been returned is an anomaly. */
    public static final String FINAL = "final";

    private static final Duration PAUSE = Duration.ofMillis(500);
    /** Ends the read of a log that never ends. */
    private static final Duration LONGEST_READ = Duration.ofSeconds(60);

    private Logs() {}

    /**
     * Appends a message. The data of a successful reply is its offset, a {@code Long}.
     *
     * @param writeMode null for the system's usual way to send
     */
    public record Send(String key, long message, @Nullable String writeMode) implements Request {
        @Override
        public String f() {
            return SEND;
        }

        @Override
        public Object argument() {
            return List.of(List.of(SEND, key, message));
        }

        /** What the history records for a successful reply. */
        public Object result(Reply reply) {
            return List.of(List.of(SEND, key, List.of(reply.data() instanceof Long offset ? offset : -1L, message)));
        }
    }

    /** Reads from an offset on. The data of a successful reply is a list of {@code [offset, message]}, empty at the end. */
    public record Poll(String key, long offset, String mode) implements Request {
        @Override
        public String f() {
            return POLL;
        }

        @Override
        public boolean changes() {
            return false;
        }
    }

    /** The messages in a list of {@code [offset, message]}; none if it is null. */
    public static Set<@Nullable Object> messages(@Nullable Object entries) {
        Set<@Nullable Object> messages = new HashSet<>();
        if (entries instanceof List<?> pairs) {
            pairs.forEach(pair -> messages.add(((List<?>) pair).get(1)));
        }
        return messages;
    }

    /** What the history records for a successful poll, whose data has the list of each key. */
    public static Object polled(Reply reply) {
        return List.of(List.of(POLL, reply.data() instanceof Map<?, ?> logs ? logs : Map.of()));
    }

    /**
     * Reads whole logs. It is one poll in a history, which succeeds only if it has reached the end of every log.
     *
     * @param acknowledged by key, the messages that must be there
     */
    public record FinalRead(Map<String, ? extends Collection<Long>> acknowledged, String mode) {
        public Object argument() {
            Map<String, Long> from = new TreeMap<>();
            acknowledged.keySet().forEach(key -> from.put(key, 0L));
            return List.of(List.of(POLL, from, FINAL));
        }

        /**
         * Starts again while it fails or lacks a message, because a node may lag. A slow read can outlast that time, so
         * only one that began after it may succeed without a message. The data of a successful reply has the list of
         * each key.
         *
         * @param client sends one request
         */
        public Reply perform(Function<Request, Reply> client, BooleanSupplier hasTime) {
            while (true) {
                boolean isLast = !hasTime.getAsBoolean();
                Reply reply = once(client);
                if (isLast || hasEverything(reply) || (reply.outcome() != Outcome.OK && !hasTime.getAsBoolean())) {
                    return reply;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }

        private boolean hasEverything(Reply reply) {
            return reply.data() instanceof Map<?, ?> logs
                    && acknowledged.entrySet().stream()
                            .allMatch(log -> messages(logs.get(log.getKey())).containsAll(log.getValue()));
        }

        private Reply once(Function<Request, Reply> client) {
            long deadline = System.nanoTime() + LONGEST_READ.toNanos();
            Map<String, List<Object>> logs = new TreeMap<>();
            for (String key : acknowledged.keySet()) {
                List<Object> log = logs.computeIfAbsent(key, unused -> new ArrayList<>());
                for (long from = -1, next = 0; next > from; ) {
                    from = next;
                    Reply page = System.nanoTime() - deadline < 0
                            ? client.apply(new Poll(key, from, mode))
                            : Reply.fail("its end was not reached within " + LONGEST_READ.toSeconds() + " s", null);
                    if (page.outcome() != Outcome.OK || !(page.data() instanceof List<?> entries)) {
                        return Reply.fail("key " + key + " at offset " + from + ": " + page.error(), null);
                    }
                    for (Object entry : entries) {
                        log.add(entry);
                        next = Math.max(next, (Long) ((List<?>) entry).get(0) + 1);
                    }
                }
            }
            return Reply.data(logs, null);
        }
    }
}
