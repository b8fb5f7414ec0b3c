package dev.minos.kv.body;

import dev.minos.kv.memory.Share;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.ServerConnection;
import io.undertow.util.Methods;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.xnio.IoUtils;
import org.xnio.channels.StreamSinkChannel;

/**
 * Writes bodies to one response at the client's pace, one slice at a time. Only the I/O thread of the connection may call
 * it. If a write fails, the connection is closed, which completes the exchange.
 */
public final class Transfer {
    /** Slices written before the other connections of the thread get their turn. */
    private static final int SLICES_PER_TURN = 4;

    private static final ThreadLocal<ByteBuffer> SCRATCH =
            ThreadLocal.withInitial(() -> ByteBuffer.allocate(Body.SLICE));

    private final ServerConnection connection;
    private final StreamSinkChannel channel;
    private final Runnable disconnect;
    private @Nullable Sending sending;
    /** The part of a slice that the socket did not accept. */
    private @Nullable ByteBuffer rest;

    private record Sending(Body.Reader reader, Share share, Runnable done) {}

    /** Status and headers must be set. */
    public Transfer(HttpServerExchange exchange) {
        this.connection = exchange.getConnection();
        this.channel = exchange.getResponseChannel();
        this.disconnect = disconnecting(exchange);
        channel.getWriteSetter().set(writable -> resume());
        exchange.addExchangeCompleteListener((over, next) -> {
            // Undertow keeps the listener above as long as the connection is open.
            sending = null;
            rest = null;
            next.proceed();
        });
    }

    /**
     * Sends a whole response and ends the exchange. Undertow keeps a buffer that it wrote together with the headers until
     * the connection closes (docs/findings/README.md), so only short bodies are handed to it directly.
     */
    public static void respond(HttpServerExchange exchange, Body body, long length, Share share) {
        if (length <= Body.ONE_PIECE) {
            exchange.getResponseSender().send(ByteBuffer.wrap(body.toArray()));
            return;
        }
        exchange.setResponseContentLength(length);
        if (exchange.getRequestMethod().equals(Methods.HEAD)) {
            exchange.endExchange();
        } else {
            new Transfer(exchange).write(body, share, exchange::endExchange);
        }
    }

    /** An action for any thread that closes the connection unless the exchange has completed. */
    public static Runnable disconnecting(HttpServerExchange exchange) {
        return () -> {
            try {
                exchange.getIoThread().execute(() -> {
                    if (!exchange.isComplete()) {
                        IoUtils.safeClose(exchange.getConnection());
                    }
                });
            } catch (RejectedExecutionException stopping) {
                // A server that stops closes every connection itself.
            }
        };
    }

    /**
     * @param share receives progress reports; the caller closes it
     * @param done runs when the socket has accepted all of the body; the next write may start then
     */
    public void write(Body body, Share share, Runnable done) {
        sending = new Sending(body.reader(), share, done);
        share.awaitsClient(disconnect);
        resume();
    }

    private void resume() {
        Sending current = sending;
        if (current == null) {
            channel.suspendWrites();
            return;
        }
        try {
            if (!advance(current)) {
                channel.resumeWrites();
                return;
            }
        } catch (IOException e) {
            sending = null;
            rest = null;
            IoUtils.safeClose(connection);
            return;
        }
        sending = null;
        channel.suspendWrites();
        current.share().awaitsServer();
        current.done().run();
    }

    /** Whether all of the body has been written and flushed. */
    private boolean advance(Sending current) throws IOException {
        for (int slices = 0; rest != null || !current.reader().isAtEnd(); slices++) {
            if (slices == SLICES_PER_TURN) {
                return false;
            }
            ByteBuffer slice = rest;
            if (slice == null) {
                slice = SCRATCH.get().clear();
                current.reader().fill(slice);
                slice.flip();
            }
            while (slice.hasRemaining() && channel.write(slice) > 0) {
                current.share().awaitsClient(disconnect);
            }
            if (slice.hasRemaining()) {
                if (rest == null) {
                    rest = ByteBuffer.allocate(slice.remaining()).put(slice).flip();
                }
                return false;
            }
            rest = null;
        }
        return channel.flush();
    }
}
