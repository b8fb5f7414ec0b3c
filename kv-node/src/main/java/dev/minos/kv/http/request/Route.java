package dev.minos.kv.http.request;

import dev.minos.kv.security.Scope;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Methods;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a node can be asked.
 *
 * @param path literal, or ending in a parameter like {@code /key/{key}}, which then takes the rest of the path
 * @param parameters the query parameters it knows; others are refused, because a misspelt condition must not become an
 *     unconditional write
 * @param body whether it reads a body
 */
public record Route(String method, String path, Access access, List<String> parameters, boolean body, Action action) {
    /** The path of a key or prefix in Consul's API. */
    public static final String CONSUL_KEY = "/v1/kv/{key}";

    /** Who may ask it, where tokens are configured. */
    public enum Access {
        EVERYBODY(null),
        ANY_TOKEN(null),
        READ(Scope.READ),
        WRITE(Scope.WRITE),
        ADMIN(Scope.ADMIN),
        NODE(Scope.NODE);

        private final @Nullable Scope scope;

        Access(@Nullable Scope scope) {
            this.scope = scope;
        }

        public @Nullable Scope scope() {
            return scope;
        }
    }

    /** What is done with a request once its body is there; on a worker thread. */
    public interface Action {
        void run(HttpServerExchange exchange, Target target, byte[] body);
    }

    public static Route plain(Access access, String method, String path, Action action, String... parameters) {
        return new Route(method, path, access, List.of(parameters), false, action);
    }

    public static Route withBody(Access access, String method, String path, Action action, String... parameters) {
        return new Route(method, path, access, List.of(parameters), true, action);
    }

    public boolean matches(String requested) {
        int parameter = path.indexOf('{');
        return parameter < 0 ? requested.equals(path) : requested.regionMatches(0, path, 0, parameter);
    }

    /** Whether a request is one of Consul's API, which has all paths under /v1/. */
    public static boolean isConsul(HttpServerExchange exchange) {
        return exchange.getRequestPath().startsWith("/v1/");
    }

    /** Whether a request renews a lease or a session. It has threads and connections of its own, so that no burst delays it. */
    public static boolean isRenewal(HttpServerExchange exchange) {
        String path = exchange.getRequestPath();
        return exchange.getRequestMethod().equals(Methods.PUT)
                && (path.startsWith("/lease/") || path.startsWith("/v1/session/renew/"));
    }

    /** A HEAD is done like the GET whose body it leaves out (RFC 9110, section 9.3.2). */
    public static String methodOf(HttpServerExchange exchange) {
        String method = exchange.getRequestMethod().toString();
        return method.equals("HEAD") ? "GET" : method;
    }
}
