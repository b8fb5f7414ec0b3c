package dev.minos.system.internal.spi;

import java.util.Map;
import java.util.Set;

/** What the harness needs to know of the workloads of Maelstrom. */
public final class MaelstromTasks {
    public static final String WORKLOAD = "maelstrom";

    /** The guarantee that {@code --availability} adds. */
    public static final String AVAILABILITY = "availability";

    /** Why requests are not sent once a failure has ended the run. */
    public static final String NODE_FAILED = "a node has failed";

    private static final Set<String> OF_A_STORE = Set.of("lin-kv", "txn-list-append", "txn-rw-register");

    private MaelstromTasks() {}

    /**
     * Whether a workload sends messages of its own, and not the standard requests. It then cannot be given fresh keys, and
     * its nodes need not respond during a fault.
     */
    public static boolean hasOwnMessages(String workload, Map<String, String> settings) {
        return workload.equals(WORKLOAD) && !OF_A_STORE.contains(settings.getOrDefault("task", "lin-kv"));
    }
}
