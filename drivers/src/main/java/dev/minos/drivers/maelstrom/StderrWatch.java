package dev.minos.drivers.maelstrom;

import dev.minos.drivers.maelstrom.NodeProgram.Trace;
import dev.minos.fault.internal.support.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Limits the size of the nodes' logs and, if the trace asks for it, prints each line after the node's name. */
final class StderrWatch implements AutoCloseable {
    private static final long INTERVAL_NANOS = Duration.ofMillis(50).toNanos();
    /** All logs share it, and none gets more than an eighth. */
    private static final long LOGS_BYTES = 1 << 30;

    private final Map<String, NodeLog> logs = new LinkedHashMap<>();
    private final Trace trace;
    private volatile boolean isClosed;

    StderrWatch(Map<String, Path> files, Trace trace) {
        files.forEach((node, file) -> logs.put(node, new NodeLog(file)));
        this.trace = trace;
        Threads.start("minos-stderr", () -> {
            while (!isClosed) {
                look();
                LockSupport.parkNanos(INTERVAL_NANOS);
            }
        });
    }

    private synchronized void look() {
        long maxBytes = LOGS_BYTES / Math.max(8, logs.size());
        logs.entrySet().removeIf(log -> {
            try {
                if (trace.topics().contains(Trace.Topic.STDERR)) {
                    log.getValue().readNew(line -> trace.out().accept(log.getKey() + " " + line));
                }
                log.getValue().limit(maxBytes);
                return false;
            } catch (IOException e) {
                trace.out().accept("The stderr of " + log.getKey() + " cannot be read: " + e.getMessage());
                return true;
            }
        });
    }

    /** Prints what is left. */
    @Override
    public void close() {
        isClosed = true;
        look();
    }
}
