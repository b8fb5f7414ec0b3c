package dev.minos.drivers.http;

import dev.minos.drivers.driver.HttpExchange;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A rule of a system file that gives a meaning to the responses that meet all its conditions.
 *
 * <p>Places in the body are JSON pointers, in which {@code {key}} stands for the requested key.
 *
 * @param statuses the status codes, such as {@code 200} or {@code 4xx}; empty for any
 * @param has the places that must exist and not be null
 * @param lacks the places that must be missing or null
 * @param where the text that some places must have
 * @param contains a text that the body must contain; null for any body
 * @param is the text that the body must equal; null for any body
 * @param value the place of the value; null for the whole body
 * @param version the place of the key's version, or {@code header:NAME}; null if there is none
 * @param because why the rule is right, which silences the warning about it; null if the file does not say
 * @param location the rule's file and line
 */
public record ResponseRule(
        List<String> statuses,
        List<String> has,
        List<String> lacks,
        Map<String, String> where,
        @Nullable String contains,
        @Nullable String is,
        Meaning means,
        @Nullable String value,
        Encoding encoding,
        @Nullable String version,
        @Nullable String because,
        String location) {
    /** Starts the error of a response in which the rule that matched finds no value. */
    static final String UNREADABLE = "unreadable response: ";

    private static final String HEADER = "header:";

    public ResponseRule {
        statuses = List.copyOf(statuses);
        has = List.copyOf(has);
        lacks = List.copyOf(lacks);
        where = Map.copyOf(where);
    }

    /** The outcome of the request. */
    public enum Meaning {
        /** The request succeeded; a read found a value. */
        OK,
        /** There is no such key: a read found none, a delete had nothing to do, a compare-and-set was refused. */
        ABSENT,
        /** A compare-and-set was refused, because the key has another value. */
        MISMATCH,
        /** The request definitely failed. */
        FAIL,
        /** The request is indeterminate: it may have taken effect, or may still do so. */
        UNKNOWN,
        /** The request had no effect, and is to be sent to the address in the {@code Location} header. */
        REDIRECT,
        /** The events that a watch asks for are no longer kept. */
        COMPACTED;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    boolean fits(HttpExchange.Answer answer, Body body) {
        return (statuses.isEmpty() || statuses.stream().anyMatch(status -> isStatus(status, answer.status())))
                && has.stream().allMatch(body::has)
                && lacks.stream().noneMatch(body::has)
                && body.meets(where)
                && (is == null || answer.body().equals(is))
                && (contains == null || answer.body().contains(contains));
    }

    /** Returns the rule as the preflight shows it, in the notation of the file. */
    Exchange.Rule shown() {
        List<String> parts = new ArrayList<>();
        show(parts, "status", statuses);
        show(parts, "has", has);
        show(parts, "lacks", lacks);
        new TreeMap<>(where).forEach((place, text) -> parts.add("where: {" + place + ": '" + text + "'}"));
        if (contains != null) {
            parts.add("contains: '" + contains + "'");
        }
        if (is != null) {
            parts.add("is: '" + Excerpt.of(is) + "'");
        }
        parts.add("means: " + means.text());
        if (value != null) {
            parts.add("value: " + (value.isEmpty() ? "''" : value));
        }
        if (encoding != Encoding.PLAIN) {
            parts.add("encoding: " + encoding.text());
        }
        return new Exchange.Rule(location, "{" + String.join(", ", parts) + "}", means.text(), value != null);
    }

    private static void show(List<String> parts, String key, List<String> values) {
        if (!values.isEmpty()) {
            parts.add(key + ": " + (values.size() == 1 ? values.get(0) : values));
        }
    }

    /**
     * Returns whether the rule takes every response of a status for a definite failure, although a timeout may have
     * that status.
     */
    boolean takesTimeoutsForFailures() {
        return means == Meaning.FAIL
                && because == null
                && has.isEmpty()
                && where.isEmpty()
                && contains == null
                && is == null
                && (statuses.isEmpty()
                        || statuses.stream().anyMatch(status -> status.matches("5xx|500|502|503|504|408")));
    }

    /** Returns whether the rule matches only some statuses. */
    boolean namesStatus() {
        return !statuses.isEmpty();
    }

    /**
     * Returns the reply that a matching response means.
     *
     * @throws IllegalArgumentException if the response's value cannot be read
     */
    Reply reply(Request request, HttpExchange.Answer answer, Body body, String node) {
        boolean reads = !request.changes();
        return switch (means) {
            case OK -> Reply.ok(reads ? value(answer, body) : null, version(answer, body), node);
            case ABSENT -> absent(request, answer, version(answer, body), node);
            case MISMATCH -> Reply.mismatch(actual(body), version(answer, body), node);
            case FAIL -> Reply.fail(Excerpt.ofError(answer.status(), answer.body()), node);
            case UNKNOWN, REDIRECT, COMPACTED -> Reply.info(Excerpt.ofError(answer.status(), answer.body()), node);
        };
    }

    private static Reply absent(Request request, HttpExchange.Answer answer, long version, String node) {
        if ((request instanceof Request.Cas cas && cas.expected() != null) || request instanceof Request.Release) {
            return Reply.mismatch(new Reply.Actual(null), version, node);
        }
        if (request instanceof Request.Page) {
            return Reply.page(new Reply.Page(List.of(), false), -1, node);
        }
        // An absent key says nothing about the outcome of a write to it.
        return request instanceof Request.Read || request instanceof Request.Delete
                ? Reply.ok(null, version, node)
                : Reply.info(Excerpt.ofError(answer.status(), answer.body()), node);
    }

    private Reply.@Nullable Actual actual(Body body) {
        if (value != null && body.node(value).isNull()) {
            return new Reply.Actual(null);
        }
        // A refusal without a value says only that the value differed, and not that the key is absent.
        return value == null
                ? null
                : body.at(value).map(encoding::decode).map(Reply.Actual::new).orElse(null);
    }

    private @Nullable String value(HttpExchange.Answer answer, Body body) {
        // Only an explicit null means an absent key: a pointer that finds nothing is more likely misspelled.
        if (value != null && body.node(value).isNull()) {
            return null;
        }
        String written = value == null
                ? answer.body()
                : body.at(value).orElseThrow(() -> new IllegalArgumentException("no value at " + value));
        return encoding.decode(written);
    }

    @Nullable
    String versionText(HttpExchange.Answer answer, Body body) {
        if (version == null) {
            return null;
        }
        String written = version.startsWith(HEADER)
                ? answer.headers().get(version.substring(HEADER.length()).toLowerCase(Locale.ROOT))
                : body.at(version).orElse(null);
        return written == null || written.isEmpty() ? null : written;
    }

    private long version(HttpExchange.Answer answer, Body body) {
        String written = versionText(answer, body);
        String digits = written == null ? "" : written.replace("\"", "");
        return Body.IS_VERSION.test(digits) ? Long.parseLong(digits) : -1;
    }

    private static boolean isStatus(String wanted, int status) {
        return wanted.endsWith("xx") ? wanted.charAt(0) - '0' == status / 100 : wanted.equals(Integer.toString(status));
    }
}
