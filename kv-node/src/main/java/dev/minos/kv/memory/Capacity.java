package dev.minos.kv.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives the limits on files and connections from the heap and the file descriptors of the process. Storage, Raft and
 * forwarding get their descriptors first, and the HTTP server gets the rest.
 */
public record Capacity(long heapBytes, int descriptors, int cores, int groups) {
    /** Its objects, and a body that is too small for {@link Heap} to count. */
    private static final int CONNECTION_BYTES = 32 << 10;
    /** Jars, standard streams and connections to other nodes. */
    private static final int FIXED_DESCRIPTORS = 176;
    /** Netty's event loops. */
    private static final int DESCRIPTORS_PER_CORE = 4;
    /** Log segments, a snapshot in transit, and the outputs of compactions. */
    private static final int DESCRIPTORS_PER_GROUP = 12;

    private static final int LEAST_CONNECTIONS = 64;
    /** What the JVM sets on macOS, which has no /proc. */
    private static final int ASSUMED_DESCRIPTORS = 10_240;

    /** @throws IOException if the descriptors are too few for a node */
    public static Capacity ofProcess(int groups) throws IOException {
        Runtime runtime = Runtime.getRuntime();
        Capacity capacity = new Capacity(runtime.maxMemory(), descriptorLimit(), runtime.availableProcessors(), groups);
        if (capacity.connections() < LEAST_CONNECTIONS) {
            throw new IOException("the limit of " + capacity.descriptors + " open files leaves too few for clients;"
                    + " raise it with 'ulimit -n' or systemd's LimitNOFILE");
        }
        return capacity;
    }

    /** Reads /proc, because the management beans would add to the start-up time. */
    private static int descriptorLimit() throws IOException {
        Path limits = Path.of("/proc/self/limits");
        Matcher limit =
                Pattern.compile("Max open files +(\\d+)").matcher(Files.exists(limits) ? Files.readString(limits) : "");
        return limit.find() ? (int) Math.min(1 << 20, Long.parseLong(limit.group(1))) : ASSUMED_DESCRIPTORS;
    }

    /** The files that the store of one group keeps open. RocksDB's minimum is 20. */
    public int storeFiles() {
        return Math.max(20, Math.min(256, descriptors / 8 / groups));
    }

    /** Renewals get as many of these as there are {@link #forwardedWrites}. */
    public int forwardedReads() {
        return Math.min(512, descriptors / 8 / leaders());
    }

    /** For each leader. */
    public int forwardedWrites() {
        return Math.min(64, descriptors / 32 / leaders());
    }

    /** The nodes that requests are forwarded to. Idle connections to the previous leader stay open for a while. */
    private int leaders() {
        return Math.min(groups + 1, 4);
    }

    /** All connections to the HTTP port. */
    public int connections() {
        int forwarding = (forwardedReads() + forwardedWrites()) * leaders();
        int storage = groups * (storeFiles() + DESCRIPTORS_PER_GROUP);
        int left = descriptors - FIXED_DESCRIPTORS - cores * DESCRIPTORS_PER_CORE - storage - forwarding;
        return (int) Math.min(left, heapBytes / CONNECTION_BYTES);
    }

    /** The connections that clients cannot keep. */
    public int reserve() {
        return Math.max(connections() / 18, Math.min(connections() / 6, 256));
    }

    /** Watches and blocking queries together. They leave as many connections as the reserve to other clients. */
    public int waiting() {
        return connections() - 2 * reserve();
    }
}
