package dev.minos.system.internal.spi;

/** What the harness needs to know of the workloads of Maelstrom. */
public final class MaelstromTasks {
    public static final String WORKLOAD = "maelstrom";

    /** The guarantee that {@code --availability} adds. */
    public static final String AVAILABILITY = "availability";

    /** Why requests are not sent once a failure has ended the run. */
    public static final String NODE_FAILED = "a node has failed";

    /** With fewer messages, the 99th percentile of their delay is that of the first, which wait for classes to load. */
    public static final int MESSAGES_FOR_P99 = 1000;

    private MaelstromTasks() {}
}
