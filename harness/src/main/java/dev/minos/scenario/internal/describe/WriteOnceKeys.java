package dev.minos.scenario.internal.describe;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.system.Request;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Sends a share of one client's writes to keys that are never written again. A workload overwrites its own keys within
 * seconds, so without these the final reads could not tell a failover that lost data from replication lag. An instance
 * belongs to one thread.
 */
public final class WriteOnceKeys {
    /** The interval of a client that keeps to the workload's keys. */
    public static final int NEVER = 0;
    /** Every fifth write. */
    public static final int USUAL_INTERVAL = 5;

    public static final String PREFIX = "once-";

    private final int interval;
    private long writes;

    /**
     * Creates the keys of one client. Clients take different turns, also those at one node, so that no stretch of
     * writes is without such a key.
     */
    public WriteOnceKeys(int interval, int client, int nodes) {
        this.writes = nodes % USUAL_INTERVAL == 0 ? client + client / nodes : client;
        this.interval = interval;
    }

    /** Returns the request, or its write diverted to a key named after its value, which is unique in the run. */
    public Request divert(Request request) {
        return interval != NEVER && request instanceof Request.Write write && ++writes % interval == 0
                ? new Request.Write(keyOf(write.value()), write.value())
                : request;
    }

    /** Returns the key for a value that is unique in the run. */
    public static String keyOf(String value) {
        return PREFIX + value;
    }

    /** Returns the write-once keys whose write was acknowledged, oldest first. */
    public static List<String> acknowledged(History history) {
        return IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) == Outcome.OK && history.mode(i) == null)
                .mapToObj(i -> String.valueOf(history.keys().get(history.key(i))))
                .filter(WriteOnceKeys::includes)
                .toList();
    }

    public static boolean includes(String key) {
        return key.startsWith(PREFIX);
    }
}
