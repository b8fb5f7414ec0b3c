package dev.minos.kv.http.request;

import io.undertow.server.HttpServerExchange;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.xnio.IoUtils;
import org.xnio.XnioExecutor;

/** How long a client may take to send what it has announced and to read what it has asked for. Any thread. */
public final class ClientTimeouts {
    public static final Duration LONGEST = Duration.ofMinutes(1);

    private ClientTimeouts() {}

    /** Closes the connection unless the exchange is over in time, its request read and its answer sent. */
    public static void closeLater(HttpServerExchange exchange) {
        closeAfter(exchange, LONGEST);
    }

    public static void closeAfter(HttpServerExchange exchange, Duration limit) {
        if (exchange.isComplete()) {
            return;
        }
        XnioExecutor.Key late;
        try {
            late = exchange.getIoThread()
                    .executeAfter(
                            () -> IoUtils.safeClose(exchange.getConnection()), limit.toSeconds(), TimeUnit.SECONDS);
        } catch (RejectedExecutionException e) {
            // The server is stopping, and closes every connection by itself.
            return;
        }
        exchange.addExchangeCompleteListener((over, next) -> {
            late.remove();
            next.proceed();
        });
    }
}
