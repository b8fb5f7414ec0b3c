package dev.minos.kv.http.ui;

import dev.minos.kv.http.access.BodyReader;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.Route;
import dev.minos.kv.raft.RaftNode;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HeaderMap;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import io.undertow.util.Methods;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides which web pages may use the API: those that a member served. A browser names the page in {@code Origin} on every
 * write, forms and {@code no-cors} requests included, and on every cross-origin read whose response a script may see (Fetch
 * Standard, "Origin header"). Other clients send no such header and are not affected. Any thread; never waits.
 */
public final class Origins {
    private final String scheme;

    /** @param scheme http or https */
    public Origins(String scheme) {
        this.scheme = scheme + "://";
    }

    /**
     * Lets a member's page see the response, and responds to its preflight request.
     *
     * @param raft null while the node starts
     * @return whether the request still needs a response
     * @throws BadRequestException 403 for a write from any other page
     */
    public boolean admit(HttpServerExchange exchange, @Nullable RaftNode raft) {
        String origin = exchange.getRequestHeaders().getFirst(Headers.ORIGIN);
        if (origin == null) {
            return true;
        }
        // People type localhost for 127.0.0.1.
        List<String> members = raft == null ? List.of() : ofMembers(raft);
        if (members.contains(origin) || members.contains(origin.replace("//localhost:", "//127.0.0.1:"))) {
            return share(exchange, origin);
        }
        if (!Route.methodOf(exchange).equals("GET") && !isOwn(exchange.getRequestHeaders(), origin)) {
            throw new BadRequestException(403, "a browser may write only from a page at the address of a member");
        }
        return true;
    }

    /** As browsers spell them: in lower case, and without a default port. */
    List<String> ofMembers(RaftNode raft) {
        String defaultPort = scheme.equals("http://") ? ":80$" : ":443$";
        return raft.groups().stream()
                .flatMap(group -> group.members().stream())
                .map(member -> member.http())
                .filter(Objects::nonNull)
                .distinct()
                .map(address -> scheme + address.toLowerCase(Locale.ROOT).replaceFirst(defaultPort, ""))
                .toList();
    }

    /**
     * Whether the page came from this node under another address, as through a tunnel or a proxy. After DNS rebinding, the
     * origin of another site equals {@code Host} too, so a name alone is not enough. Browsers send {@code Sec-Fetch-Site}
     * only over HTTPS and to loopback names, which cannot be rebound.
     */
    private boolean isOwn(HeaderMap request, String origin) {
        String host = Objects.requireNonNullElse(request.getFirst(Headers.HOST), "");
        return "same-origin".equals(request.getFirst("Sec-Fetch-Site"))
                || (origin.equals(scheme + host) && Hosts.LITERAL.matcher(host).matches());
    }

    private static boolean share(HttpServerExchange exchange, String origin) {
        // Late, because a response that has to wait for memory starts again with empty headers.
        exchange.addResponseCommitListener(done -> done.getResponseHeaders()
                .put(new HttpString("Access-Control-Allow-Origin"), origin)
                .put(new HttpString("Access-Control-Expose-Headers"), "*"));
        if (!exchange.getRequestMethod().equals(Methods.OPTIONS)) {
            return true;
        }
        BodyReader.leave(exchange);
        exchange.getResponseHeaders()
                .put(new HttpString("Access-Control-Allow-Headers"), "Authorization, Idempotency-Key, If-None-Match")
                .put(new HttpString("Access-Control-Max-Age"), 600);
        exchange.setStatusCode(204).endExchange();
        return false;
    }
}
