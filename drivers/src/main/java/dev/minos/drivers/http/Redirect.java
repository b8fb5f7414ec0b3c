package dev.minos.drivers.http;

import dev.minos.drivers.driver.HttpExchange;
import java.net.InetSocketAddress;
import java.net.URI;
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
     * @param rule the one that matches the response: it may make another status a redirect, or this one none
     */
    static @Nullable Redirect of(
            HttpExchange.Answer answer,
            InetSocketAddress asked,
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
            return new Redirect(
                    uri.getRawAuthority() == null ? asked : HttpExchange.addressOf(uri, resolver),
                    uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
