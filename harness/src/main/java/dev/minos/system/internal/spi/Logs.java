package dev.minos.system.internal.spi;

import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
}
