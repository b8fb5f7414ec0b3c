package dev.minos.kv.client.internal.call;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The pool of a client's connections. Of the addresses of a name, it stays with one until that fails. The callers bound the
 * connections in use, and the pool bounds the idle ones. Any thread.
 */
public final class Connections {
    private static final int MOST_IDLE = 160;
    /** Less than the idle timeouts of the nodes and of usual load balancers. */
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(30);
    /** Sooner than the time limits of calls, so that setting one of those does not wake the timer's thread. */
    private static final Duration SWEEP = Duration.ofMillis(400);

    final ClientThreads threads;
    final Duration connectTimeout;

    private final @Nullable SSLContext tls;
    private final Set<Connection> all = new HashSet<>();
    /** The most recently used one is first. */
    private final Deque<Connection> idle = new ArrayDeque<>();
    /** The address in use is first. */
    private final Map<URI, Set<InetAddress>> addresses = new HashMap<>();

    private boolean isSweeping;
    private volatile boolean isClosed;

    /** @param tls null for the JDK's default */
    public Connections(@Nullable SSLContext tls, Duration connectTimeout, ClientThreads threads) {
        this.tls = tls;
        this.connectTimeout = connectTimeout;
        this.threads = threads;
    }

    public Exchange exchange(URI origin, Request request) {
        return new Exchange(this, origin, request);
    }

    /** Null for plain HTTP, which must not pay for loading the JDK's trusted certificates. */
    @Nullable
    SSLSocketFactory tlsFor(URI origin) {
        if (origin.getScheme().equals("http")) {
            return null;
        }
        return tls == null ? (SSLSocketFactory) SSLSocketFactory.getDefault() : tls.getSocketFactory();
    }

    /** Returns the present addresses of a node in the order in which to try them. */
    synchronized List<InetAddress> order(URI origin, List<InetAddress> resolved) {
        Set<InetAddress> known = addresses.computeIfAbsent(origin, unused -> new LinkedHashSet<>());
        known.retainAll(resolved);
        known.addAll(resolved);
        return List.copyOf(known);
    }

    /** Moves on to the node's next address, if it has another. */
    synchronized void avoid(Connection connection) {
        Set<InetAddress> known = addresses.get(connection.origin);
        if (known != null && known.remove(connection.address)) {
            known.add(connection.address);
        }
    }

    /** As {@link #avoid}. Whatever broke this connection may have broken the idle ones without a sign, so they are closed. */
    synchronized void failed(Connection connection) {
        avoid(connection);
        discardIdle(other -> other.origin.equals(connection.origin));
    }

    synchronized Connection create(URI origin, InetAddress address) throws IOException {
        if (isClosed) {
            throw new IOException("the client is closed");
        }
        Connection connection = new Connection(origin, address);
        all.add(connection);
        return connection;
    }

    /** Returns a kept connection, or null. One that the server has closed would make a write indeterminate for nothing. */
    @Nullable
    Connection take(URI origin) {
        Connection kept = takeIdle(origin);
        while (kept != null && !kept.isIntact()) {
            discard(kept);
            kept = takeIdle(origin);
        }
        return kept;
    }

    private synchronized @Nullable Connection takeIdle(URI origin) {
        Set<InetAddress> known = addresses.getOrDefault(origin, Set.of());
        for (Iterator<Connection> each = idle.iterator(); each.hasNext(); ) {
            Connection kept = each.next();
            if (kept.origin.equals(origin)
                    && kept.address.equals(known.iterator().next())) {
                each.remove();
                return kept;
            }
        }
        return null;
    }

    synchronized void keep(Connection connection) {
        connection.idleSinceNanos = System.nanoTime();
        idle.addFirst(connection);
        if (idle.size() > MOST_IDLE) {
            discard(idle.removeLast());
        }
        if (!isSweeping) {
            sweep();
        }
    }

    private synchronized void sweep() {
        long now = System.nanoTime();
        discardIdle(kept -> now - kept.idleSinceNanos > LONGEST_IDLE.toNanos());
        isSweeping = !idle.isEmpty();
        if (isSweeping) {
            threads.after(SWEEP, this::sweep);
        }
    }

    private void discardIdle(Predicate<Connection> condition) {
        idle.stream().filter(condition).forEach(this::discard);
        idle.removeIf(condition);
    }

    synchronized void discard(Connection connection) {
        all.remove(connection);
        connection.close();
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** Fails the exchanges in progress, and all later ones. */
    public synchronized void close() {
        isClosed = true;
        List.copyOf(all).forEach(this::discard);
        idle.clear();
    }
}
