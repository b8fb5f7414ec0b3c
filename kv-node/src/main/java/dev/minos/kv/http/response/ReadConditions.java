package dev.minos.kv.http.response;

import dev.minos.kv.body.Body;
import dev.minos.kv.http.request.Conditions;
import dev.minos.kv.http.response.Responses.Response;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * {@code If-Match} and {@code If-None-Match} of a GET or HEAD, evaluated in the order of RFC 9110 §13.2.2.
 *
 * @param required the versions that satisfy {@code If-Match}
 * @param known the versions that {@code If-None-Match} lists
 */
public record ReadConditions(LongPredicate required, LongPredicate known) {
    /** The version of a resource without an entity tag, such as a page. Only {@code *} matches it. */
    public static final long UNTAGGED = Long.MIN_VALUE;

    private static final Response NOT_MODIFIED = new Response(304, "", Body.of(new byte[0]));

    /** @throws BadRequestException if a header is malformed */
    public static ReadConditions of(HttpServerExchange exchange) {
        String match = Conditions.header(exchange, Headers.IF_MATCH);
        String noneMatch = Conditions.header(exchange, Headers.IF_NONE_MATCH);
        return new ReadConditions(
                match == null ? version -> true : matcher(match, Conditions.Weak.NEVER_MATCHES),
                noneMatch == null ? version -> false : matcher(noneMatch, Conditions.Weak.MATCHES));
    }

    private static LongPredicate matcher(String header, Conditions.Weak weak) {
        if (header.equals("*")) {
            return version -> true;
        }
        Set<Long> versions = Conditions.versions(header, weak);
        return versions::contains;
    }

    /** 412, 304 or the unconditional response, for a resource that exists. */
    public Response apply(long version, Supplier<Response> unconditional) {
        if (!required.test(version)) {
            Map<String, Object> body = Replies.errorBody(
                    "condition_failed",
                    version == UNTAGGED ? "a range scan has no entity tag" : "the key has a different version",
                    true);
            if (version != UNTAGGED) {
                body.put("version", version);
            }
            return Response.json(412, body);
        }
        return known.test(version) ? NOT_MODIFIED : unconditional.get();
    }
}
