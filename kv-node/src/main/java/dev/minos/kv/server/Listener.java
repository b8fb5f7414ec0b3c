package dev.minos.kv.server;

import dev.minos.kv.security.Tls;
import io.undertow.UndertowOptions;
import io.undertow.server.DefaultByteBufferPool;
import io.undertow.server.HttpHandler;
import io.undertow.server.protocol.http.HttpOpenListener;
import io.undertow.util.Headers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.xnio.ChannelListener;
import org.xnio.IoUtils;
import org.xnio.OptionMap;
import org.xnio.Options;
import org.xnio.StreamConnection;
import org.xnio.Xnio;
import org.xnio.XnioWorker;
import org.xnio.channels.AcceptingChannel;

/**
 * Undertow's HTTP/1.1 on one address. It is assembled from Undertow's parts, because its builder offers no access to a new
 * connection, which {@link Admission}, {@link Handshakes} and {@link ParseErrors} need.
 */
public final class Listener implements AutoCloseable {
    static final int IDLE_MILLIS = 120_000;

    private static final int IO_THREADS = 2;
    private static final int WORKERS = 16;
    private static final int MOST_HEADERS = 64;
    private static final int MOST_HEADER_BYTES = 64 << 10;
    private static final long HEAP = Runtime.getRuntime().maxMemory();
    /** As Undertow's builder chooses. */
    private static final int BUFFER_BYTES = HEAP < 128 << 20 ? 1 << 10 : (16 << 10) - 20;

    private static final OptionMap HTTP = OptionMap.builder()
            .set(UndertowOptions.DECODE_URL, false)
            // The handler encodes them: people type keys as they are.
            .set(UndertowOptions.ALLOW_UNESCAPED_CHARACTERS_IN_URL, true)
            // The handler limits bodies.
            .set(UndertowOptions.MAX_ENTITY_SIZE, -1L)
            .set(UndertowOptions.MAX_HEADERS, MOST_HEADERS)
            .set(UndertowOptions.MAX_HEADER_SIZE, MOST_HEADER_BYTES)
            .set(UndertowOptions.REQUEST_PARSE_TIMEOUT, 10_000)
            .set(UndertowOptions.NO_REQUEST_TIMEOUT, IDLE_MILLIS)
            .set(UndertowOptions.ALWAYS_SET_KEEP_ALIVE, false)
            .getMap();

    private static final OptionMap SOCKET = OptionMap.builder()
            .set(Options.WORKER_IO_THREADS, IO_THREADS)
            .set(Options.TCP_NODELAY, true)
            .set(Options.REUSE_ADDRESSES, true)
            .set(Options.BALANCING_TOKENS, 1)
            .set(Options.BALANCING_CONNECTIONS, 2)
            .set(Options.BACKLOG, 4096)
            .getMap();

    private final XnioWorker worker;
    private final AcceptingChannel<StreamConnection> server;
    private final @Nullable Handshakes handshakes;

    private Listener(XnioWorker worker, AcceptingChannel<StreamConnection> server, @Nullable Handshakes handshakes) {
        this.worker = worker;
        this.server = server;
        this.handshakes = handshakes;
    }

    /**
     * @param tls null for plain HTTP
     * @throws IOException when the address cannot be listened on
     */
    public static Listener start(InetSocketAddress address, @Nullable Tls tls, Admission admission, HttpHandler handler)
            throws IOException {
        HttpOpenListener http = new HttpOpenListener(new DefaultByteBufferPool(true, BUFFER_BYTES, -1, 4), HTTP);
        http.setRootHandler(exchange -> {
            ParseErrors.suspendDuring(exchange);
            admission.requested(exchange);
            if (exchange.isHttp10() && exchange.isPersistent()) {
                // Otherwise the client waits for the connection to end (RFC 9112 §C.2.2). Undertow replaces the
                // header if it closes the connection after all.
                exchange.getResponseHeaders().put(Headers.CONNECTION, "keep-alive");
            }
            handler.handleRequest(exchange);
        });
        Xnio xnio = Xnio.getInstance(Listener.class.getClassLoader());
        Handshakes handshakes = tls == null ? null : new Handshakes(xnio, tls, admission);
        ChannelListener<StreamConnection> opened = socket -> {
            Admission.Connection connection = admission.accepted(socket);
            Consumer<StreamConnection> serve = channel -> {
                admission.serving(connection, channel);
                ParseErrors.install(channel, MOST_HEADERS, MOST_HEADER_BYTES);
                http.handleEvent(channel);
            };
            if (handshakes == null) {
                serve.accept(socket);
            } else {
                handshakes.begin(socket, connection, serve);
            }
        };
        // Further connections wait in the kernel's backlog until others are evicted.
        OptionMap options = OptionMap.builder()
                .addAll(SOCKET)
                .set(Options.CONNECTION_HIGH_WATER, admission.limit())
                .set(Options.CONNECTION_LOW_WATER, admission.limit())
                .getMap();
        InetSocketAddress local =
                new InetSocketAddress(InetAddress.getByName(address.getHostString()), address.getPort());
        XnioWorker worker = xnio.createWorker(OptionMap.builder()
                .set(Options.WORKER_IO_THREADS, IO_THREADS)
                .set(Options.WORKER_TASK_CORE_THREADS, WORKERS)
                .set(Options.WORKER_TASK_MAX_THREADS, WORKERS)
                .getMap());
        try {
            AcceptingChannel<StreamConnection> server =
                    worker.createStreamConnectionServer(local, ready -> accept(ready, opened), options);
            server.resumeAccepts();
            return new Listener(worker, server, handshakes);
        } catch (IOException | RuntimeException e) {
            worker.shutdownNow();
            throw e;
        }
    }

    /** XNIO's own adapter logs an error if the server is closed during a burst of connections. */
    private static void accept(AcceptingChannel<StreamConnection> server, ChannelListener<StreamConnection> opened) {
        try {
            StreamConnection socket = server.accept();
            if (socket != null) {
                opened.handleEvent(socket);
            }
        } catch (IOException e) {
            if (server.isOpen()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** With the real port where 0 was asked for. */
    public InetSocketAddress address() {
        return server.getLocalAddress(InetSocketAddress.class);
    }

    /** Closes all connections, and returns when the threads have ended. */
    @Override
    public void close() {
        IoUtils.safeClose(server);
        worker.shutdown();
        try {
            worker.awaitTermination();
        } catch (InterruptedException e) {
            worker.shutdownNow();
            Thread.currentThread().interrupt();
        }
        IoUtils.safeClose(handshakes);
    }
}
