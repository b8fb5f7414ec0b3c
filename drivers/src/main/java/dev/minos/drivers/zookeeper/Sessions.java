package dev.minos.drivers.zookeeper;

import dev.minos.drivers.driver.Nodes;
import dev.minos.fault.internal.support.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The sessions with one cluster. Opening one takes a quorum round and the preflight has a client for each request, so one
 * idle session is kept for each node. Sessions are closed in the background. Thread-safe.
 */
final class Sessions implements AutoCloseable {
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(5);

    private final Nodes nodes;
    private final Map<String, String> auth;
    private final Set<ZooKeeperSession> open = new HashSet<>();
    private final Map<String, ZooKeeperSession> idle = new HashMap<>();
    private final ExecutorService closers = Executors.newCachedThreadPool(Threads.named("zookeeper-session-closer"));
    private boolean wasUsed;

    Sessions(Nodes nodes, Map<String, String> auth) {
        this.nodes = nodes;
        this.auth = auth;
    }

    synchronized ZooKeeperSession open(String node) throws IOException {
        if (closers.isShutdown()) {
            throw new IOException("the cluster is closed");
        }
        ZooKeeperSession kept = idle.remove(node);
        if (kept != null && !kept.isLost()) {
            return kept;
        }
        if (kept != null) {
            discard(kept);
        }
        ZooKeeperSession session = new ZooKeeperSession(nodes.address(node), auth);
        open.add(session);
        wasUsed = true;
        return session;
    }

    /** Takes back a session that has no call in flight. */
    synchronized void release(String node, ZooKeeperSession session) {
        if (idle.putIfAbsent(node, session) != null) {
            discard(session);
        }
    }

    synchronized void discard(ZooKeeperSession session) {
        if (open.remove(session)) {
            closers.execute(session::close);
        }
    }

    synchronized boolean wasUsed() {
        return wasUsed;
    }

    @Override
    public void close() {
        synchronized (this) {
            List.copyOf(open).forEach(this::discard);
            closers.shutdown();
        }
        try {
            closers.awaitTermination(CLOSE_PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
