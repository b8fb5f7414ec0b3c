package dev.minos.kv.http.request;

import dev.minos.kv.store.Condition;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HeaderValues;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The conditions of a write, from its headers and parameters. All of them must hold. */
public final class Conditions {
    private static final Pattern ETAG = Pattern.compile("\\G[\\s,]*+(W/)?\"([^\"]*)\"\\s*+(?:,[\\s,]*+|$)");
    /** A version that no key ever has, for an entity tag that is none of ours. */
    private static final long NEVER = -1;

    /** How a weak entity tag compares (RFC 9110 §8.8.3.2). A write rejects it. */
    public enum Weak {
        REJECTED,
        NEVER_MATCHES,
        MATCHES
    }

    private Conditions() {}

    public static List<Condition> of(HttpServerExchange exchange, Target target) {
        List<Condition> conditions = new ArrayList<>();
        String match = header(exchange, Headers.IF_MATCH);
        if (match != null) {
            conditions.add(match.equals("*") ? new Condition.Present() : new Condition.VersionIn(versions(match)));
        }
        String noneMatch = header(exchange, Headers.IF_NONE_MATCH);
        if (noneMatch != null) {
            conditions.add(
                    noneMatch.equals("*") ? new Condition.Absent() : new Condition.VersionNotIn(versions(noneMatch)));
        }
        byte[] previous = target.bytes("prevValue");
        if (previous != null) {
            conditions.add(new Condition.ValueIs(previous));
        }
        return conditions;
    }

    /** For a request that cannot be conditional: to ignore a condition would be to write what was not wanted. */
    public static void refuse(HttpServerExchange exchange, String sentence) {
        for (HttpString name : List.of(Headers.IF_MATCH, Headers.IF_NONE_MATCH)) {
            if (exchange.getRequestHeaders().contains(name)) {
                throw new BadRequestException(name + " is not supported here: " + sentence);
            }
        }
    }

    public static @Nullable String header(HttpServerExchange exchange, HttpString name) {
        HeaderValues values = exchange.getRequestHeaders().get(name);
        return values == null ? null : String.join(",", values).trim();
    }

    /** The versions of a list of entity tags, {@code "17", "18"}. */
    static Set<Long> versions(String header) {
        return versions(header, Weak.REJECTED);
    }

    public static Set<Long> versions(String header, Weak weak) {
        Set<Long> versions = new HashSet<>();
        Matcher tag = ETAG.matcher(header);
        int end = 0;
        while (tag.find() && (tag.group(1) == null || weak != Weak.REJECTED)) {
            end = tag.end();
            versions.add(tag.group(1) == null || weak == Weak.MATCHES ? version(tag.group(2)) : NEVER);
        }
        if (end != header.length() || versions.isEmpty()) {
            throw new BadRequestException("'" + header + "' is not a list of entity tags such as \"17\"");
        }
        return versions;
    }

    private static long version(String tag) {
        try {
            long version = Long.parseLong(tag);
            // Tags are compared as text: "017" is not "17".
            return version >= 0 && Long.toString(version).equals(tag) ? version : NEVER;
        } catch (NumberFormatException e) {
            return NEVER;
        }
    }
}
