package dev.minos.kv.http.response;

import dev.minos.kv.http.request.Route;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;

/**
 * Keeps responses out of HTTP caches (RFC 9111 §5.2.2.5), which could otherwise serve a consistent read from the past.
 * {@code no-cache} would not be enough: the JSON and the raw form of a value share one entity tag.
 */
public final class Caching {
    private Caching() {}

    /** Called when a request arrives, so that errors, redirects and forwarded responses have the headers too. */
    public static void forbid(HttpServerExchange exchange) {
        if (Route.methodOf(exchange).equals("GET")) {
            exchange.getResponseHeaders().put(Headers.CACHE_CONTROL, "no-store").put(Headers.VARY, "Accept");
        }
    }

    /** Removes the headers of a response that is not sent after all. */
    static void resetHeaders(HttpServerExchange exchange) {
        exchange.getResponseHeaders().clear();
        forbid(exchange);
    }
}
