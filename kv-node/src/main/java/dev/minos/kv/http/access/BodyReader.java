package dev.minos.kv.http.access;

import dev.minos.kv.body.Transfer;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.ClientTimeouts;
import dev.minos.kv.http.request.Route;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.http.response.Responses;
import dev.minos.kv.memory.Heap;
import dev.minos.kv.memory.Pool;
import dev.minos.kv.memory.Share;
import io.undertow.connector.PooledByteBuffer;
import io.undertow.server.Connectors;
import io.undertow.server.HttpServerExchange;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.xnio.XnioExecutor;
import org.xnio.channels.StreamSourceChannel;

/**
 * Reads a whole body without holding a thread while it is on its way, and says how it ended. Undertow has a receiver and a
 * limit of its own; the limit prints a stack trace whenever somebody exceeds it. On the I/O thread of the connection.
 *
 * <p>A client that is refused may still be sending, and a connection closed in its face would take the answer with it: so
 * some more of the body is read and thrown away, but not for ever. Nor is a client waited for that stops in the middle.
 *
 * <p>A body is charged to {@link Heap#REQUESTS} once it exceeds {@link #UNCOUNTED}. Reading pauses until the memory is free.
 */
public final class BodyReader {
    /** A request holds its body and one copy, parsed or forwarded, until the exchange completes. */
    private static final int COPIES = 2;

    public static final int UNCOUNTED = Pool.UNCOUNTED / COPIES;

    private static final long THROWN_AWAY = 8 << 20;
    /** Terraform first sends a state of any size whole, and must receive the refusal to split it. */
    private static final long THROWN_AWAY_FOR_CONSUL = 256 << 20;

    private final HttpServerExchange exchange;
    private final int most;
    private final boolean kept;
    private final Consumer<byte[]> whole;
    private byte[] body = new byte[0];
    private long total;
    private Share share = Share.NONE;
    private XnioExecutor.@Nullable Key late;
    private boolean isWaiting;
    private boolean isEnded;
    private @Nullable BadRequestException wrong;

    private BodyReader(HttpServerExchange exchange, int most, boolean kept, Consumer<byte[]> whole) {
        this.exchange = exchange;
        this.most = most;
        this.kept = kept;
        this.whole = whole;
    }

    /**
     * @param kept whether the body means anything; otherwise it is read for the sake of the connection, and empty
     * @param patience how long it may take
     * @param whole told the body when it is there; otherwise the client is told what was wrong with it
     */
    public static void read(
            HttpServerExchange exchange, int most, boolean kept, Duration patience, Consumer<byte[]> whole) {
        if (exchange.getRequestContentLength() > most) {
            leave(exchange);
            Replies.bad(exchange, tooLarge(most));
            return;
        }
        if (exchange.isRequestComplete()) {
            whole.accept(new byte[0]);
            return;
        }
        StreamSourceChannel channel = exchange.getRequestChannel();
        BodyReader reader = new BodyReader(exchange, most, kept, whole);
        if (reader.isOver(channel)) {
            reader.end();
            return;
        }
        reader.late = exchange.getIoThread()
                .executeAfter(() -> reader.giveUp(channel, patience), patience.toMillis(), TimeUnit.MILLISECONDS);
        channel.getReadSetter().set(reader::readable);
        // Also while it waits for memory: Undertow ends an exchange that neither reads nor is dispatched.
        channel.resumeReads();
    }

    /**
     * Before a request is refused whose body nobody will read. Where its end is known and near, Undertow reads that far when
     * the answer has been sent, and the connection goes on.
     */
    public static void leave(HttpServerExchange exchange) {
        if (exchange.isRequestComplete()) {
            return;
        }
        long length = exchange.getRequestContentLength();
        if (length < 0 || length > (Route.isConsul(exchange) ? THROWN_AWAY_FOR_CONSUL : THROWN_AWAY)) {
            cut(exchange);
        } else {
            ClientTimeouts.closeLater(exchange);
        }
    }

    private static void cut(HttpServerExchange exchange) {
        exchange.setPersistent(false);
        Connectors.terminateRequest(exchange);
    }

    private void readable(StreamSourceChannel channel) {
        if (!isEnded && isOver(channel)) {
            if (late != null) {
                late.remove();
            }
            channel.suspendReads();
            Connectors.executeRootHandler(same -> end(), exchange);
        } else if (isWaiting) {
            channel.suspendReads();
        }
    }

    private void giveUp(StreamSourceChannel channel, Duration patience) {
        channel.suspendReads();
        cut(exchange);
        wrong = new BadRequestException(408, "the body took longer than " + patience.toSeconds() + " s to arrive");
        Connectors.executeRootHandler(same -> end(), exchange);
    }

    /** Reads what is there; whether no more is to be read. */
    private boolean isOver(StreamSourceChannel channel) {
        try (PooledByteBuffer pooled =
                exchange.getConnection().getByteBufferPool().allocate()) {
            ByteBuffer buffer = pooled.getBuffer();
            while (!isWaiting) {
                buffer.clear();
                if (share == Share.NONE && kept && wrong == null) {
                    buffer.limit((int) Math.min(buffer.capacity(), UNCOUNTED + 1 - total));
                }
                int read = channel.read(buffer);
                if (read < 0 && (!exchange.getConnection().isOpen() || total < exchange.getRequestContentLength())) {
                    // Once this side has closed the connection, Undertow reports a normal end.
                    throw new EOFException();
                }
                if (read <= 0) {
                    return read < 0;
                }
                total += read;
                if (total > most) {
                    wrong = tooLarge(most);
                    if (total > most + THROWN_AWAY) {
                        return true;
                    }
                    continue;
                }
                if (kept && wrong == null) {
                    keep(buffer.flip());
                    if (share == Share.NONE && total > UNCOUNTED) {
                        charge(channel);
                    }
                }
            }
            return false;
        } catch (IOException e) {
            // The client may still read, and must not take silence for success.
            wrong = new BadRequestException("the body ended before its announced length, or its chunks are malformed");
            return true;
        }
    }

    private void keep(ByteBuffer bytes) {
        int count = bytes.remaining();
        if (total > body.length) {
            long announced = exchange.getRequestContentLength();
            long wanted = announced < 0 ? Math.min(2 * total, most) : announced;
            body = Arrays.copyOf(body, (int) (share == Share.NONE ? Math.min(wanted, UNCOUNTED + 1) : wanted));
        }
        bytes.get(body, (int) total - count, count);
        if (share != Share.NONE) {
            share.awaitsClient(Transfer.disconnecting(exchange));
        }
    }

    /** The length of a chunked body is not known, so it is charged at the limit until it ends. */
    private void charge(StreamSourceChannel channel) {
        long announced = exchange.getRequestContentLength();
        long bytes = COPIES * (announced < 0 ? most : announced);
        Share free = Heap.REQUESTS.tryTake(bytes);
        if (free != null) {
            hold(free);
            return;
        }
        isWaiting = true;
        Heap.REQUESTS
                .take(bytes, Heap.PATIENCE)
                .whenCompleteAsync(
                        (granted, timeout) -> {
                            isWaiting = false;
                            if (timeout == null) {
                                hold(granted);
                            } else if (!isEnded) {
                                wrong = BadRequestException.busy();
                            }
                            if (isEnded) {
                                share.close();
                            } else {
                                channel.resumeReads();
                                readable(channel);
                            }
                        },
                        exchange.getIoThread());
    }

    private void hold(Share granted) {
        share = granted;
        share.awaitsClient(Transfer.disconnecting(exchange));
        Responses.closeWith(exchange, granted);
    }

    private void end() {
        isEnded = true;
        byte[] read = body;
        // The connection keeps this reader until its next request.
        body = new byte[0];
        share.awaitsServer();
        if (wrong == null) {
            share.shrinkTo(COPIES * total);
            whole.accept(!kept || read.length == total ? read : Arrays.copyOf(read, (int) total));
        } else {
            share.close();
            leave(exchange);
            exchange.setPersistent(false);
            Replies.bad(exchange, wrong);
        }
    }

    private static BadRequestException tooLarge(int most) {
        return BadRequestException.tooLarge("the body is larger than " + most + " bytes");
    }
}
