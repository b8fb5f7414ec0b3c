package dev.minos.kv.client.internal.call;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.jspecify.annotations.Nullable;

/**
 * One request and its response, on the thread that calls {@link #send}. The request is sent at most once. A time limit
 * closes the connection, so it also ends a handshake, a write that blocks and a response that trickles. Any thread may close
 * the exchange.
 */
public final class Exchange implements AutoCloseable {
    private final Connections pool;
    private final URI origin;
    private final Request request;
    private InputStream body = InputStream.nullInputStream();

    // The lock guards the remaining fields.
    private @Nullable Connection connection;
    private @Nullable Future<?> lookup;
    private @Nullable Future<?> alarm;
    private @Nullable SelectionKey key;
    /** Null while the exchange is open. */
    private @Nullable String whyClosed;

    private boolean mayHaveArrived;

    Exchange(Connections pool, URI origin, Request request) {
        this.pool = pool;
        this.origin = origin;
        this.request = request;
    }

    /** Sends the request, and waits so long for the head of the response. */
    public Head send(Duration limit) throws IOException {
        limit(limit);
        Connection kept = pool.take(origin);
        Connection used = kept == null ? connect() : kept;
        try {
            synchronized (this) {
                use(used);
                mayHaveArrived = true;
            }
            ClassicHttpResponse response = used.send(request);
            HttpEntity entity = response.getEntity();
            body = entity == null ? body : entity.getContent();
            Head head = new Head(response);
            if (isDeclined(head)) {
                pool.avoid(used);
            }
            return head;
        } catch (IOException e) {
            pool.failed(used);
            // With TLS 1.3, a server rejects the client's certificate only after the client has finished its handshake.
            if (kept == null && e instanceof SSLHandshakeException && isRejection(e)) {
                synchronized (this) {
                    mayHaveArrived = false;
                }
            }
            throw e;
        }
    }

    private static boolean isDeclined(Head head) {
        int status = head.status();
        return status == 307
                || status == 429
                || status >= 500
                || head.header("Minos-Unavailable").isPresent();
    }

    /** Whether one side of TLS has rejected the other. A connection that was only cut may work the next time. */
    public static boolean isRejection(Exception failure) {
        return failure instanceof SSLException && !(failure.getCause() instanceof IOException);
    }

    private Connection connect() throws IOException {
        IOException failure = null;
        for (InetAddress address : pool.order(origin, resolve())) {
            Connection fresh = pool.create(origin, address);
            use(fresh);
            try {
                open(fresh);
                return fresh;
            } catch (IOException e) {
                pool.avoid(fresh);
                pool.discard(fresh);
                // A rejected certificate explains more than an address where no server listens.
                failure = failure != null && isRejection(failure) ? failure : e;
            }
        }
        throw Objects.requireNonNull(failure);
    }

    /** The time limit includes the handshake, so that a silent address leaves time for the next. */
    private void open(Connection fresh) throws IOException {
        SSLSocketFactory tls = pool.tlsFor(origin);
        AtomicBoolean isLate = new AtomicBoolean();
        Future<?> limit = pool.threads.after(pool.connectTimeout, () -> {
            isLate.set(true);
            fresh.close();
        });
        try {
            fresh.connect(tls);
        } catch (IOException e) {
            throw isLate.get() ? new SocketTimeoutException() : e;
        } finally {
            limit.cancel(false);
        }
        if (isLate.get()) {
            throw new SocketTimeoutException();
        }
    }

    /** Resolves on another thread, because nothing can end the wait for a name server. */
    private List<InetAddress> resolve() throws IOException {
        FutureTask<InetAddress[]> found = new FutureTask<>(() -> InetAddress.getAllByName(origin.getHost()));
        synchronized (this) {
            requireOpen();
            lookup = found;
        }
        pool.threads.execute(found);
        try {
            return List.of(found.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        } catch (ExecutionException | CancellationException e) {
            throw new UnknownHostException("the host name was not resolved");
        }
    }

    private synchronized void use(Connection next) throws IOException {
        if (whyClosed != null) {
            pool.discard(next);
        }
        requireOpen();
        connection = next;
    }

    private void requireOpen() throws IOException {
        if (whyClosed != null) {
            throw new IOException(whyClosed);
        }
    }

    /** False if no server has the request. After {@link #close}, that is final. */
    public synchronized boolean mayHaveArrived() {
        return mayHaveArrived;
    }

    /** Returns a failure of this exchange in words. */
    public synchronized String trouble(Exception failure) {
        if (whyClosed != null) {
            return whyClosed;
        }
        if (failure instanceof SocketTimeoutException) {
            return "connect timed out";
        }
        if (failure instanceof ConnectException) {
            return "connection failed";
        }
        String message = Objects.requireNonNullElse(
                failure.getMessage(), failure.getClass().getSimpleName());
        return failure instanceof SSLException ? "TLS: " + message : message;
    }

    /** Reads the whole body in so long, and returns the connection to the pool. */
    public byte[] readAll(Duration limit) throws IOException {
        limit(limit);
        byte[] bytes = body.readAllBytes();
        synchronized (this) {
            if (connection != null && connection.isPersistent()) {
                pool.keep(connection);
                connection = null;
            }
        }
        return bytes;
    }

    /** Waits so long for further bytes of the body. Returns their number, or -1 at its end. */
    public int read(byte[] buffer, int offset, int length, Duration limit) throws IOException {
        limit(limit);
        try {
            return body.read(buffer, offset, length);
        } finally {
            unlimit();
        }
    }

    /** Lifts the time limit, and calls the listener on the selector's thread whenever {@link #poll} may find more. */
    public synchronized void listen(Runnable listener) throws IOException {
        requireOpen();
        unlimit();
        key = pool.threads.register(Objects.requireNonNull(connection).channel, listener);
    }

    /** Stops the calls of the listener until a {@link #poll} finds nothing. */
    public void pause() {
        setInterest(0);
    }

    /** After {@link #listen}, reads bytes of the body without waiting. Returns their number, or -1 at its end. */
    public int poll(byte[] buffer) throws IOException {
        try {
            return body.read(buffer);
        } catch (SocketTimeoutException nothingYet) {
            setInterest(SelectionKey.OP_READ);
            return 0;
        }
    }

    private synchronized void setInterest(int operations) {
        if (key != null && key.interestOps() != operations) {
            key.interestOps(operations).selector().wakeup();
        }
    }

    private synchronized void limit(Duration time) {
        unlimit();
        alarm = pool.threads.after(time, () -> close(mayHaveArrived() ? "request timed out" : "connect timed out"));
    }

    private synchronized void unlimit() {
        if (alarm != null) {
            alarm.cancel(false);
        }
    }

    @Override
    public void close() {
        close("the request was cancelled");
    }

    private synchronized void close(String why) {
        whyClosed = Objects.requireNonNullElse(whyClosed, why);
        unlimit();
        if (lookup != null) {
            lookup.cancel(false);
        }
        if (connection != null) {
            pool.discard(connection);
            connection = null;
        }
        if (key != null) {
            // The socket of a registered channel is closed by the selector.
            key.selector().wakeup();
            key = null;
        }
    }
}
