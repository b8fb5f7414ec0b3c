package dev.minos.kv.server;

import dev.minos.kv.memory.Capacity;
import dev.minos.kv.metrics.RaftGauges;
import dev.minos.kv.server.Refusals.Reason;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.protocol.http.HttpServerConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;
import org.xnio.XnioIoThread;

/**
 * Shares the connections of a {@link Capacity}. Only a request tells who has connected, so the server must always be able
 * to accept. A connection is therefore provisional until an authorized request gets it a slot, and provisional ones are
 * evicted when the server is nearly full. A connection with a slot is never evicted. Any thread.
 */
public final class Admission {
    /** For sending the first bytes, or for reading the last response. */
    private static final Duration GRACE = Duration.ofMillis(250);

    private static final Duration HANDSHAKE_GRACE = Duration.ofSeconds(2);
    private static final long SWEEP_MILLIS = 50;
    private static final String FULL = "this node is at its limit of connections; try again, or try another node";

    private final Capacity capacity;
    private final Refusals refusals = new Refusals();
    private final Map<StreamConnection, Connection> open = new ConcurrentHashMap<>();
    private final NavigableSet<Connection> provisional = new TreeSet<>(
            Comparator.<Connection>comparingLong(each -> each.evictableNanos).thenComparingLong(each -> each.number));
    private long accepted;
    private int slots;
    private int waiting;
    private boolean isSweeping;

    /** The kinds of request, each with the quarters of the reserve that it may fill. */
    public enum Priority {
        /** A watch or blocking query. */
        WAITING(0),
        CLIENT(1),
        FORWARDED(2),
        OPERATOR(3),
        NODE(3),
        /** It needs no token, so it has its slot only until the response. */
        HEALTH(4);

        private final int quarters;

        Priority(int quarters) {
            this.quarters = quarters;
        }
    }

    /** The lock of the admission guards its fields. A request uses the volatile ones without it. */
    final class Connection {
        private final long number = accepted++;
        private StreamConnection channel;
        private long evictableNanos;
        private volatile boolean hasSlot;
        private boolean isWaiting;
        private volatile boolean isStatusDue;

        private Connection(StreamConnection socket) {
            this.channel = socket;
        }
    }

    public Admission(Capacity capacity) {
        this.capacity = capacity;
    }

    int limit() {
        return capacity.connections();
    }

    Refusals refusals() {
        return refusals;
    }

    synchronized Connection accepted(StreamConnection socket) {
        Connection connection = new Connection(socket);
        open.put(socket, connection);
        makeProvisional(connection, GRACE);
        socket.setCloseListener(closed -> closed(connection));
        sweep(socket.getIoThread());
        return connection;
    }

    synchronized void handshaking(Connection connection) {
        makeProvisional(connection, HANDSHAKE_GRACE);
    }

    /** @param channel carries HTTP from now on: the socket, or TLS over it */
    synchronized void serving(Connection connection, StreamConnection channel) {
        if (open.remove(connection.channel) != null) {
            open.put(channel, connection);
            connection.channel = channel;
            connection.isStatusDue = true;
        }
    }

    /** For every request, also one that is not authorized. */
    void requested(HttpServerExchange exchange) {
        Connection connection = connectionOf(exchange);
        if (connection != null && connection.isStatusDue) {
            connection.isStatusDue = false;
        }
    }

    /** Returns why an authorized request is refused, or null if it may run. On the I/O thread of its connection. */
    public @Nullable String admit(HttpServerExchange exchange, Priority priority) {
        Connection connection = connectionOf(exchange);
        // Only the end of a request or of the connection takes a slot away, so most requests need no lock.
        boolean hasRoom = connection != null && connection.hasSlot && priority != Priority.WAITING;
        String refusal = hasRoom ? null : findRoom(exchange, priority);
        if (refusal == null) {
            exchange.putAttachment(Refusals.KEY, refusals);
        }
        return refusal;
    }

    private synchronized @Nullable String findRoom(HttpServerExchange exchange, Priority priority) {
        Connection connection = connectionOf(exchange);
        if (connection == null) {
            return FULL;
        }
        if (priority == Priority.WAITING && waiting >= capacity.waiting()) {
            closeAfter(exchange, connection);
            return refuse(Reason.WAITING, waiting + " watches and blocking queries are open, which is the limit");
        }
        if (!connection.hasSlot && !takeSlot(exchange, connection, priority)) {
            closeAfter(exchange, connection);
            return refuse(Reason.CONNECTIONS, FULL);
        }
        if (priority == Priority.WAITING) {
            waiting++;
            connection.isWaiting = true;
            after(exchange, () -> endWait(connection));
        }
        return null;
    }

    private boolean takeSlot(HttpServerExchange exchange, Connection connection, Priority priority) {
        int inReserve = slots - (limit() - capacity.reserve());
        if (inReserve >= capacity.reserve() * priority.quarters / 4) {
            return false;
        }
        provisional.remove(connection);
        connection.hasSlot = true;
        slots++;
        if (priority == Priority.HEALTH) {
            after(exchange, () -> makeProvisional(connection, GRACE));
        } else if (inReserve >= 0 && (priority == Priority.CLIENT || priority == Priority.OPERATOR)) {
            closeAfter(exchange, connection);
        }
        return true;
    }

    private @Nullable Connection connectionOf(HttpServerExchange exchange) {
        return open.get(((HttpServerConnection) exchange.getConnection()).getChannel());
    }

    private String refuse(Reason reason, String message) {
        refusals.count(reason, message);
        return message;
    }

    /** Undertow waits for the client to close its side, which must not occupy a slot. */
    private void closeAfter(HttpServerExchange exchange, Connection connection) {
        exchange.setPersistent(false);
        after(exchange, () -> makeProvisional(connection, GRACE));
    }

    private void after(HttpServerExchange exchange, Runnable change) {
        exchange.addExchangeCompleteListener((over, next) -> {
            synchronized (this) {
                change.run();
            }
            next.proceed();
        });
    }

    private void makeProvisional(Connection connection, Duration grace) {
        release(connection);
        if (open.containsKey(connection.channel)) {
            connection.evictableNanos = System.nanoTime() + grace.toNanos();
            provisional.add(connection);
        }
    }

    private synchronized void closed(Connection connection) {
        open.remove(connection.channel);
        endWait(connection);
        release(connection);
    }

    private void endWait(Connection connection) {
        if (connection.isWaiting) {
            connection.isWaiting = false;
            waiting--;
        }
    }

    private void release(Connection connection) {
        provisional.remove(connection);
        if (connection.hasSlot) {
            connection.hasSlot = false;
            slots--;
        }
    }

    private void sweep(XnioIoThread timer) {
        while (isCrowded() && !provisional.isEmpty() && provisional.first().evictableNanos <= System.nanoTime()) {
            Connection oldest = provisional.first();
            provisional.remove(oldest);
            oldest.channel.getIoThread().execute(() -> evict(oldest));
        }
        if (isCrowded() && !isSweeping) {
            isSweeping = true;
            timer.executeAfter(() -> sweepAgain(timer), SWEEP_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private synchronized void sweepAgain(XnioIoThread timer) {
        isSweeping = false;
        sweep(timer);
    }

    private boolean isCrowded() {
        return slots + provisional.size() >= limit() - capacity.reserve() / 8;
    }

    /** On the connection's I/O thread, so no request can begin meanwhile, and the refusal is definite. */
    private void evict(Connection connection) {
        synchronized (this) {
            if (connection.hasSlot || provisional.contains(connection)) {
                return;
            }
        }
        refusals.count(Reason.UNUSED, "closing unused connections to stay within the limit of " + limit());
        try {
            if (connection.isStatusDue) {
                connection
                        .channel
                        .getSinkChannel()
                        .write(ParseErrors.response("503 Service Unavailable", "overloaded", FULL));
            }
        } catch (IOException clientHasLeft) {
            // It needs no status then.
        } finally {
            IoUtils.safeClose(connection.channel);
        }
    }

    public synchronized List<MetricSnapshot> metrics() {
        return List.of(
                RaftGauges.single("minos_connections", "Open connections to the HTTP port.", open.size()),
                RaftGauges.single("minos_connections_limit", "Limit of connections to the HTTP port.", limit()),
                RaftGauges.single("minos_waiting_requests", "Open watches and blocking queries.", waiting),
                RaftGauges.single(
                        "minos_waiting_requests_limit", "Limit of watches and blocking queries.", capacity.waiting()),
                refusals.metric());
    }
}
