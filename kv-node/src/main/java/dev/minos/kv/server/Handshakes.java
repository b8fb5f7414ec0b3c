package dev.minos.kv.server;

import dev.minos.kv.security.Tls;
import dev.minos.kv.support.Daemons;
import io.undertow.protocols.ssl.UndertowXnioSsl;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.apache.ratis.thirdparty.io.netty.util.ReferenceCountUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xnio.Buffers;
import org.xnio.IoUtils;
import org.xnio.OptionMap;
import org.xnio.StreamConnection;
import org.xnio.Xnio;
import org.xnio.XnioExecutor;
import org.xnio.conduits.PushBackStreamSourceConduit;
import org.xnio.ssl.SslConnection;

/**
 * Processes each ClientHello, the expensive part of a TLS handshake, on at most half of the cores and off the I/O threads.
 * Undertow then completes the handshake. A queued connection holds only its socket, so {@link Admission} bounds the queue.
 *
 * <p>The newest connection goes first, and one whose client has left is skipped. In order of arrival, a long queue would
 * spend all its time on clients that are about to give up, and health checks would wait behind them.
 */
final class Handshakes implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Handshakes.class);
    private static final int THREADS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    private static final int HELLO_BYTES = 4 << 10;
    private static final ThreadLocal<ByteBuffer> SCRATCH = ThreadLocal.withInitial(() -> ByteBuffer.allocate(32 << 10));

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, Daemons.named("minos-handshakes"));
    private final Deque<Runnable> queue = new ConcurrentLinkedDeque<>();
    private final Admission admission;
    private final Supplier<SSLEngine> engines;
    private final UndertowXnioSsl undertow;

    Handshakes(Xnio xnio, Tls tls, Admission admission) {
        this.admission = admission;
        this.engines = TlsEngines.of(tls);
        this.undertow = new UndertowXnioSsl(xnio, OptionMap.EMPTY, tls.server(), this::enqueue);
    }

    /** On the socket's I/O thread, where {@code secured} also runs. */
    void begin(StreamConnection socket, Admission.Connection connection, Consumer<StreamConnection> secured) {
        XnioExecutor.Key idle = socket.getIoThread()
                .executeAfter(() -> IoUtils.safeClose(socket), Listener.IDLE_MILLIS, TimeUnit.MILLISECONDS);
        Runnable task = () -> process(socket, channel -> {
            idle.remove();
            admission.handshaking(connection);
            secured.accept(channel);
        });
        // XNIO adds a close listener to the previous ones.
        socket.setCloseListener(closed -> {
            idle.remove();
            queue.removeLastOccurrence(task);
        });
        socket.getSourceChannel().setReadListener(source -> {
            source.suspendReads();
            admission.handshaking(connection);
            enqueue(task);
        });
        socket.getSourceChannel().resumeReads();
    }

    private void enqueue(Runnable task) {
        queue.push(task);
        threads.execute(() -> {
            Runnable newest = queue.poll();
            if (newest != null) {
                newest.run();
            }
        });
    }

    private void process(StreamConnection socket, Consumer<StreamConnection> secured) {
        try {
            ByteBuffer hello = ByteBuffer.allocate(HELLO_BYTES);
            if (!read(socket, hello)) {
                socket.close();
                return;
            }
            SSLEngine engine = engines.get();
            socket.setCloseListener(closed -> ReferenceCountUtil.release(engine));
            consume(engine, hello.flip(), socket);
            socket.getIoThread().execute(() -> {
                if (socket.isOpen()) {
                    secured.accept(wrap(socket, engine, hello));
                }
            });
        } catch (IOException | RuntimeException e) {
            // As in Undertow: an engine may throw anything for malformed input.
            log.debug("a TLS handshake failed", e);
            IoUtils.safeClose(socket);
        }
    }

    /** Reads what has arrived. False if the client has left. */
    private boolean read(StreamConnection socket, ByteBuffer hello) throws IOException {
        int count;
        do {
            count = socket.getSourceChannel().read(hello);
        } while (count > 0);
        if (count < 0 && hello.position() > 0) {
            admission.refusals().count(Refusals.Reason.HANDSHAKE, "a client left before its TLS handshake began");
        }
        return count == 0;
    }

    /** BoringSSL signs in the call that follows its task. */
    private static void consume(SSLEngine engine, ByteBuffer hello, StreamConnection socket) throws IOException {
        ByteBuffer scratch = SCRATCH.get().clear();
        try {
            engine.unwrap(hello, scratch);
            for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                task.run();
                engine.unwrap(ByteBuffer.allocate(0), scratch);
            }
        } catch (SSLException e) {
            // The alert tells the client why.
            engine.wrap(ByteBuffer.allocate(0), scratch);
            socket.getSinkChannel().write(scratch.flip());
            throw e;
        }
    }

    /** @param unread an incomplete ClientHello, or what followed it */
    private SslConnection wrap(StreamConnection socket, SSLEngine engine, ByteBuffer unread) {
        if (unread.hasRemaining()) {
            var source =
                    new PushBackStreamSourceConduit(socket.getSourceChannel().getConduit());
            source.pushBack(Buffers.pooledWrapper(unread));
            socket.getSourceChannel().setConduit(source);
        }
        SslConnection secure = undertow.wrapExistingConnection(socket, OptionMap.EMPTY, false);
        UndertowXnioSsl.getSslConduit(secure).setSslEngine(engine);
        return secure;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
