package dev.minos.kv.http.response;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.kv.body.Body;
import dev.minos.kv.body.JsonBody;
import dev.minos.kv.body.Transfer;
import dev.minos.kv.http.request.Conditions;
import dev.minos.kv.memory.Share;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A response of server-sent events (HTML Living Standard §9.2). Undertow's own implementation takes each event as one
 * string, which for a large value is many times its size. Created on the I/O thread; any thread may send.
 */
public final class EventStream {
    public static final String TYPE = "text/event-stream; charset=UTF-8";

    private static final HttpString UNAVAILABLE = new HttpString("Minos-Unavailable");
    private static final Body COMMENT = text(":\n");
    private static final Body END_OF_EVENT = text("\n\n");
    /** For one batch of events when no other watcher needs the memory: a large event takes long on a slow link. */
    private static final long STUCK_NANOS = Duration.ofMinutes(5).toNanos();

    private final HttpServerExchange exchange;
    private final Transfer transfer;
    /** At most a comment and the watcher's batch; the head is being written. I/O thread only. */
    private final Queue<Batch> batches = new ArrayDeque<>();

    private volatile long activeNanos = System.nanoTime();
    /** Guarded by this. */
    private Share held = Share.NONE;

    private volatile boolean open = true;

    private record Batch(Body body, Share share, Runnable done) {}

    public EventStream(HttpServerExchange exchange) {
        this.exchange = exchange;
        exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, TYPE);
        // nginx would hold events back until its buffer is full.
        exchange.getResponseHeaders().put(new HttpString("X-Accel-Buffering"), "no");
        exchange.setPersistent(false);
        this.transfer = new Transfer(exchange);
        exchange.addExchangeCompleteListener((over, next) -> {
            closed();
            next.proceed();
        });
    }

    /** Whether this is a watch by an {@code EventSource} or a client that behaves like one. */
    static boolean isRequested(HttpServerExchange exchange) {
        String accept = Conditions.header(exchange, Headers.ACCEPT);
        return accept != null
                && accept.contains("text/event-stream")
                && exchange.getRequestPath().equals("/watch");
    }

    /**
     * Declines a watch that may succeed later. An {@code EventSource} gives up for good on any status but 200, and
     * reconnects when a stream ends. The stream is empty, because the Java client stays with a node that sent any line.
     */
    static void decline(HttpServerExchange exchange, String error) {
        exchange.getResponseHeaders().put(UNAVAILABLE, error).put(Headers.RETRY_AFTER, "1");
        Replies.sendBytes(exchange, 200, TYPE, new byte[0]);
    }

    public static Body event(@Nullable String id, String name, Map<String, ?> data) {
        String fields = (id == null ? "" : "id:" + id + "\n") + "event:" + name + "\ndata:";
        return Body.concat(List.of(text(fields), JsonBody.of(data), END_OF_EVENT));
    }

    /** Sets the client's last event ID without an event. */
    public static Body position(String id) {
        return text("id:" + id + "\n\n");
    }

    private static Body text(String text) {
        return Body.of(text.getBytes(UTF_8));
    }

    public boolean isOpen() {
        return open;
    }

    /**
     * @param share closed when the events have been sent or the stream closes
     * @param done runs on the I/O thread when they have been sent; not if the stream closes first
     */
    public void send(Body events, Share share, Runnable done) {
        if (closeWithStream(share)) {
            onIoThread(() -> add(new Batch(events, share, done)));
        }
    }

    /** Ties the watcher's one share to this stream. False, with the share closed, if the stream has closed. */
    public boolean closeWithStream(Share share) {
        Share obsolete;
        boolean isOpen;
        synchronized (this) {
            isOpen = open;
            obsolete = !isOpen ? share : held == share ? Share.NONE : held;
            held = share;
        }
        obsolete.close();
        return isOpen;
    }

    /** Sends a comment if the stream has been idle for so long, and closes it if the client has stopped reading. */
    public void keepAlive(long idleNanos) {
        if (System.nanoTime() - activeNanos < idleNanos) {
            return;
        }
        onIoThread(() -> {
            if (batches.isEmpty()) {
                add(new Batch(COMMENT, Share.NONE, () -> {}));
            } else if (System.nanoTime() - activeNanos > STUCK_NANOS) {
                close();
            }
        });
    }

    public void close() {
        Transfer.disconnecting(exchange).run();
    }

    private void add(Batch batch) {
        if (open) {
            batches.add(batch);
            if (batches.size() == 1) {
                write(batch);
            }
        }
    }

    private void write(Batch batch) {
        activeNanos = System.nanoTime();
        transfer.write(batch.body(), batch.share(), () -> {
            activeNanos = System.nanoTime();
            batches.poll();
            batch.share().close();
            batch.done().run();
            Batch next = batches.peek();
            if (next != null) {
                write(next);
            }
        });
    }

    private void closed() {
        Share last;
        synchronized (this) {
            open = false;
            last = held;
        }
        last.close();
        onIoThread(batches::clear);
    }

    private void onIoThread(Runnable task) {
        try {
            exchange.getIoThread().execute(task);
        } catch (RejectedExecutionException stopping) {
            // A server that stops closes every connection itself.
        }
    }
}
