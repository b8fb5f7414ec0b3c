package dev.minos.drivers.http;

import dev.minos.drivers.driver.HttpExchange;
import dev.minos.drivers.driver.RequestNumbers;
import dev.minos.drivers.driver.Template;
import dev.minos.drivers.preflight.Excerpt;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.jspecify.annotations.Nullable;

/**
 * How one thing is asked over HTTP, and what the answers mean: the first rule that fits decides.
 *
 * @param path with its query, beginning with a slash
 * @param location file and line
 * @param before a request that is sent first, whose value fills {@code {before}}
 * @param parts the pieces that a transaction's body is made of, by name
 */
public record RequestTemplate(
        String method,
        Template path,
        Map<String, Template> headers,
        @Nullable Template body,
        List<ResponseRule> answers,
        String location,
        @Nullable RequestTemplate before,
        @Nullable Items items,
        Map<String, Template> parts) {
    private static final Pattern SECRET_HEADER =
            Pattern.compile("auth|token|secret|password|cookie|api-?key", Pattern.CASE_INSENSITIVE);

    public RequestTemplate {
        headers = Map.copyOf(headers);
        answers = List.copyOf(answers);
        parts = Map.copyOf(parts);
    }

    RequestTemplate with(@Nullable Items newItems, Map<String, Template> newParts) {
        return new RequestTemplate(method, path, headers, body, answers, location, before, newItems, newParts);
    }

    /** Returns whether this is a single request that the store can recognize if it is repeated. */
    boolean isRepeatable() {
        return before == null && RequestNumbers.identify(names()::contains);
    }

    RequestTemplate withoutBefore() {
        return new RequestTemplate(method, path, headers, body, answers, location, null, items, parts);
    }

    Items requireItems() {
        return Objects.requireNonNull(items, location);
    }

    /** Whether this request or one before it has one of these placeholders. */
    boolean uses(String... placeholders) {
        return Stream.of(placeholders).anyMatch(names()::contains) || (before != null && before.uses(placeholders));
    }

    /** What is said of the request itself: the names in its path, headers and body. */
    public Set<String> names() {
        return Template.names(
                Stream.concat(Stream.of(path), Stream.concat(headers.values().stream(), Stream.ofNullable(body))));
    }

    /** Whether an answer says that it was done; success does, unless a rule says otherwise. */
    public boolean isDone(HttpExchange.Answer answer, Map<String, String> values) {
        ResponseRule rule = ruleFor(answer, Body.of(answer, values));
        return rule == null ? answer.status() / 100 == 2 : rule.means() == ResponseRule.Meaning.OK;
    }

    /** The first rule that fits; null when none does. */
    @Nullable
    ResponseRule ruleFor(HttpExchange.Answer answer, Body body) {
        return answers.stream()
                .filter(rule -> rule.fits(answer, body))
                .findFirst()
                .orElse(null);
    }

    /** Query, headers and body: the places where a request selects a read mode and a store may ignore a typo. */
    String parameters() {
        StringBuilder text = new StringBuilder(path.text().replaceFirst("^[^?]*", ""));
        headers.forEach((name, value) -> {
            if (!SECRET_HEADER.matcher(name).find()) {
                text.append(' ').append(name).append(' ').append(value.text());
            }
        });
        new TreeMap<>(parts).values().forEach(part -> text.append(' ').append(part.text()));
        return body == null ? text.toString() : text + " " + body.text();
    }

    boolean sendsTheSameAs(RequestTemplate other) {
        return method.equals(other.method)
                && path.equals(other.path)
                && headers.equals(other.headers)
                && Objects.equals(body, other.body);
    }

    /** The request to this URL on one line, without the values of headers that hold credentials. */
    public String shown(String url, Map<String, String> values) {
        StringBuilder text = new StringBuilder(method + " " + url);
        new TreeMap<>(headers)
                .forEach((name, value) -> text.append(
                        " [" + name + ": " + (SECRET_HEADER.matcher(name).find() ? "***" : value.fill(values)) + "]"));
        return Excerpt.of(body == null ? text.toString() : text + " " + body.fill(values));
    }

    ClassicHttpRequest request(Map<String, String> values) {
        return request(path.fill(values), values);
    }

    /** Builds the request for a given target, such as that of a redirect. */
    public ClassicHttpRequest request(String target, Map<String, String> values) {
        ClassicHttpRequest request = new BasicClassicHttpRequest(method, target);
        headers.forEach((name, value) -> request.setHeader(name, value.fill(values)));
        if (body != null) {
            byte[] bytes = body.fill(values).getBytes(StandardCharsets.UTF_8);
            request.setEntity(new ByteArrayEntity(bytes, ContentType.APPLICATION_OCTET_STREAM));
        }
        return request;
    }
}
