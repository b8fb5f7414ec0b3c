package dev.minos.kv.http.response;

import io.undertow.server.HttpServerExchange;
import io.undertow.util.AttachmentKey;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Repeats a request that definitely had no effect, so that an election is hidden from Consul's clients, most of which do not
 * retry. A held request occupies no thread, and its body stays charged to the memory for requests. Any thread.
 */
public record Hold(Runnable attempt, long startNanos) {
    /** Consul's rpc_hold_timeout. */
    private static final Duration LONGEST = Duration.ofSeconds(7);

    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(40);
    private static final AttachmentKey<Hold> KEY = AttachmentKey.create(Hold.class);
    /** A read fails as "internal" if its connection to the leader breaks. */
    private static final Set<String> TEMPORARY_ERRORS = Set.of(
            "no_leader",
            "not_leader",
            "leader_not_ready",
            "not_ready",
            "timeout",
            "overloaded",
            "starting",
            "stopping",
            "internal");

    /**
     * A forwarded request is held only by the node that the client called, which can find the next leader.
     *
     * @param attempt runs on a worker thread, and must respond instead of throwing
     */
    public static void begin(HttpServerExchange exchange, Runnable attempt) {
        if (!Forwarder.isForwarded(exchange)) {
            exchange.putAttachment(KEY, new Hold(attempt, System.nanoTime()));
        }
    }

    /** Gives a held request its whole time again. */
    static void renew(HttpServerExchange exchange) {
        Hold hold = exchange.getAttachment(KEY);
        if (hold != null) {
            begin(exchange, hold.attempt);
        }
    }

    /** The next error goes to the client. */
    public static void end(HttpServerExchange exchange) {
        exchange.removeAttachment(KEY);
    }

    /** Whether the request will be attempted again, in which case the caller must not respond. */
    static boolean retries(HttpServerExchange exchange, String error, boolean definite) {
        Hold hold = exchange.getAttachment(KEY);
        if (hold == null || !definite || !TEMPORARY_ERRORS.contains(error)) {
            return false;
        }
        long heldNanos = System.nanoTime() - hold.startNanos;
        long pauseNanos = Math.min(SHORTEST_PAUSE.toNanos() + heldNanos / 16, LONGEST.toNanos() - heldNanos);
        if (pauseNanos <= 0) {
            return false;
        }
        Caching.resetHeaders(exchange);
        CompletableFuture.delayedExecutor(
                        pauseNanos,
                        TimeUnit.NANOSECONDS,
                        exchange.getConnection().getWorker())
                .execute(hold.attempt);
        return true;
    }
}
