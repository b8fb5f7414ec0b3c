package dev.minos.kv.internal.server;

import io.undertow.UndertowOptions;
import io.undertow.protocols.ssl.UndertowXnioSsl;
import io.undertow.server.DefaultByteBufferPool;
import io.undertow.server.HttpHandler;
import io.undertow.server.protocol.http.HttpOpenListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.xnio.ChannelListener;
import org.xnio.ChannelListeners;
import org.xnio.IoUtils;
import org.xnio.OptionMap;
import org.xnio.Options;
import org.xnio.Sequence;
import org.xnio.StreamConnection;
import org.xnio.Xnio;
import org.xnio.XnioWorker;
import org.xnio.channels.AcceptingChannel;

/**
 * Undertow's HTTP/1.1 on one address. It is assembled from Undertow's parts, because its builder offers no access to a new
 * connection, which {@link ParseErrors} needs.
 */
public record Listener(XnioWorker worker, AcceptingChannel<? extends StreamConnection> server)
        implements AutoCloseable {
    private static final int IO_THREADS = 2;
    private static final int WORKERS = 16;
    private static final int MOST_HEADERS = 64;
    private static final int MOST_HEADER_BYTES = 64 << 10;
    private static final long HEAP = Runtime.getRuntime().maxMemory();
    /** A connection has some objects and an uncounted small body. Further connections wait in the kernel's backlog. */
    private static final int MOST_CONNECTIONS = (int) Math.min(1_000_000, HEAP / (32 << 10));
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
            .set(UndertowOptions.NO_REQUEST_TIMEOUT, 120_000)
            .set(UndertowOptions.ALWAYS_SET_KEEP_ALIVE, false)
            .getMap();

    private static final OptionMap SOCKET = OptionMap.builder()
            .set(Options.WORKER_IO_THREADS, IO_THREADS)
            .set(Options.TCP_NODELAY, true)
            .set(Options.REUSE_ADDRESSES, true)
            .set(Options.BALANCING_TOKENS, 1)
            .set(Options.BALANCING_CONNECTIONS, 2)
            .set(Options.BACKLOG, 1000)
            .set(Options.CONNECTION_HIGH_WATER, MOST_CONNECTIONS)
            .set(Options.CONNECTION_LOW_WATER, MOST_CONNECTIONS - 1)
            .set(Options.SSL_ENABLED_PROTOCOLS, Sequence.of("TLSv1.3", "TLSv1.2"))
            .getMap();

    /**
     * @param tls null for plain HTTP
     * @throws IOException when the address cannot be listened on
     */
    public static Listener start(InetSocketAddress address, @Nullable SSLContext tls, HttpHandler handler)
            throws IOException {
        HttpOpenListener http = new HttpOpenListener(new DefaultByteBufferPool(true, BUFFER_BYTES, -1, 4), HTTP);
        http.setRootHandler(exchange -> {
            ParseErrors.suspendDuring(exchange);
            handler.handleRequest(exchange);
        });
        ChannelListener<StreamConnection> opened = connection -> {
            ParseErrors.install(connection, MOST_HEADERS, MOST_HEADER_BYTES);
            http.handleEvent(connection);
        };
        InetSocketAddress local =
                new InetSocketAddress(InetAddress.getByName(address.getHostString()), address.getPort());
        Xnio xnio = Xnio.getInstance(Listener.class.getClassLoader());
        XnioWorker worker = xnio.createWorker(OptionMap.builder()
                .set(Options.WORKER_IO_THREADS, IO_THREADS)
                .set(Options.WORKER_TASK_CORE_THREADS, WORKERS)
                .set(Options.WORKER_TASK_MAX_THREADS, WORKERS)
                .getMap());
        try {
            AcceptingChannel<? extends StreamConnection> server = tls == null
                    ? worker.createStreamConnectionServer(local, ChannelListeners.openListenerAdapter(opened), SOCKET)
                    : new UndertowXnioSsl(xnio, OptionMap.create(Options.USE_DIRECT_BUFFERS, true), tls)
                            .createSslConnectionServer(
                                    worker, local, ChannelListeners.openListenerAdapter(opened), SOCKET);
            server.resumeAccepts();
            return new Listener(worker, server);
        } catch (IOException | RuntimeException e) {
            worker.shutdownNow();
            throw e;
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
    }
}
