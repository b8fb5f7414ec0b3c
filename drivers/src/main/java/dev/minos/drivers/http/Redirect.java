package dev.minos.drivers.http;

import dev.minos.drivers.driver.HttpExchange;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Where a node sends a request instead of answering it: nothing has been done.
 *
 * @param path with its query
 */
public record Redirect(InetSocketAddress target, String path) {

    /**
     * Null if the response is no redirect, or does not say where to.
     *
     * @param asked where the request was sent
     * @param rule the one that matches the response: it may make another status a redirect, or this one none
     */
    static @Nullable Redirect of(
            HttpExchange.Answer answer,
            Redirect asked,
            @Nullable ResponseRule rule,
            BiFunction<String, Integer, InetSocketAddress> resolver) {
        boolean isRuled = rule != null && rule.means() == ResponseRule.Meaning.REDIRECT;
        boolean byStatus = (answer.status() == 307 || answer.status() == 308) && (rule == null || !rule.namesStatus());
        String location = answer.location();
        if (location == null || !(isRuled || byStatus)) {
            return null;
        }
        try {
            URI uri = URI.create(location);
            return uri.getRawAuthority() == null
                    ? new Redirect(asked.target, asked.resolve(uri))
                    : new Redirect(HttpExchange.addressOf(uri, resolver), new Redirect(asked.target, "/").resolve(uri));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** RFC 3986, 5.2. {@link URI#resolve} follows an older RFC, in which a lone query drops a part of the path. */
    private String resolve(URI reference) {
        String query = reference.getRawQuery() == null ? "" : "?" + reference.getRawQuery();
        String own = path.split("\\?", 2)[0];
        String other = Objects.requireNonNullElse(reference.getRawPath(), "");
        if (other.isEmpty()) {
            return query.isEmpty() ? path : own + query;
        }
        return (other.startsWith("/")
                        ? other
                        : URI.create(own).resolve(reference).getRawPath())
                + query;
    }
}
