package dev.minos.testbed.minos;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.drivers.driver.HttpExchange;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.Sends;
import dev.minos.testbed.minos.MinosTransaction.Commit;
import dev.minos.testbed.minos.MinosTransaction.Form;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.jspecify.annotations.Nullable;

/**
 * A client of Minos' own nodes. It sends each request to its home node, and follows redirects. A redirect means that
 * nothing was done, so at most one node ever executes a request.
 */
public final class MinosClient implements SystemClient {
    /** The error in a 404 response for an absent key. Any other 404 means that the path is wrong. */
    private static final String NOT_FOUND = "not_found";

    private static final int MOST_REDIRECTS = 3;
    private static final Pattern VERSION = Pattern.compile("\"\\d{1,18}\"");
    static final ObjectMapper JSON = new ObjectMapper();

    private final String home;
    private final InetSocketAddress homeAddress;
    private final Duration timeout;
    private final NodeAccess access;
    private final BiFunction<String, Integer, InetSocketAddress> resolver;
    private final Map<InetSocketAddress, HttpExchange> exchanges = new HashMap<>();
    private Form form = Form.OPTIMISTIC;

    public MinosClient(String home, InetSocketAddress homeAddress, Duration timeout) {
        this(home, homeAddress, timeout, InetSocketAddress::new, NodeAccess.OPEN);
    }

    /** @param resolver resolves the host and port of a redirect */
    MinosClient(
            String home,
            InetSocketAddress homeAddress,
            Duration timeout,
            BiFunction<String, Integer, InetSocketAddress> resolver,
            NodeAccess access) {
        this.access = access;
        this.resolver = resolver;
        this.home = home;
        this.homeAddress = homeAddress;
        this.timeout = timeout;
    }

    @Override
    public Reply execute(Request request) {
        if (request instanceof Transaction transaction) {
            // Alternate between the two forms, so that a run tests both gets and compares.
            form = form == Form.ATOMIC ? Form.OPTIMISTIC : Form.ATOMIC;
            return new MinosTransaction(transaction, form, this::execute).run();
        }
        ClassicHttpRequest http = http(request);
        if (http == null) {
            return Reply.unsupported(request);
        }
        try {
            HttpExchange.Answer answer = send(http);
            return answer == null ? Reply.fail("too many redirects", home) : reply(request, answer);
        } catch (HttpExchange.NotSentException e) {
            return Reply.fail(Sends.notSent(HttpExchange.reason(e)), null);
        } catch (IOException e) {
            return unanswered(request, e);
        }
    }

    /** Sends a request once, and follows redirects to the leader. Returns null if there are too many. */
    public HttpExchange.@Nullable Answer send(ClassicHttpRequest http) throws IOException {
        InetSocketAddress address = homeAddress;
        for (int hop = 0; hop <= MOST_REDIRECTS; hop++) {
            HttpExchange.Answer answer = exchange(address).send(http);
            String location = answer.location();
            if (answer.status() != 307 || location == null) {
                return answer;
            }
            if (hop < MOST_REDIRECTS) {
                Sends.redirected("HTTP 307", answer.headers().getOrDefault("minos-node", home));
            }
            URI target = URI.create(location);
            address = HttpExchange.addressOf(target, resolver);
            http.setPath(target.getRawPath() + (target.getRawQuery() == null ? "" : "?" + target.getRawQuery()));
        }
        return null;
    }

    /**
     * Maps a response to ok, failed or indeterminate; no other method does. A change is indeterminate unless the
     * response shows its outcome.
     */
    public static Reply reply(Request request, HttpExchange.Answer answer) {
        long version = version(answer.headers().get("etag"));
        String node = answer.headers().get("minos-node");
        int status = answer.status();
        if (request instanceof Request.Page) {
            return status == 200 ? page(answer, node) : Reply.fail(error(answer), node);
        }
        if (request instanceof Request.Read) {
            if (status == 200) {
                return Reply.ok(answer.body(), version, node);
            }
            boolean absent = status == 404 && error(answer).equals(NOT_FOUND);
            return absent ? Reply.ok(null, version, node) : Reply.fail(error(answer), node);
        }
        if (status >= 200 && status < 300 && request instanceof Commit) {
            return Reply.ok(answer.body(), -1, node);
        }
        if (status >= 200 && status < 300) {
            // A write that leaves no key has no ETag.
            return Reply.ok(null, version < 0 ? json(answer).path("version").asLong(-1) : version, node);
        }
        if (status == 412 && isConditional(request)) {
            return Reply.mismatch(actual(answer), version, node);
        }
        boolean isDefinite = json(answer).path("definite").asBoolean(false);
        return isDefinite ? Reply.fail(error(answer), node) : Reply.info(error(answer), node);
    }

    private static boolean isConditional(Request request) {
        if (request instanceof Request.Once once) {
            return isConditional(once.write());
        }
        return request instanceof Request.Cas
                || request instanceof Request.Acquire
                || request instanceof Request.Release;
    }

    private static Reply page(HttpExchange.Answer answer, @Nullable String node) {
        JsonNode json = json(answer);
        if (!json.path("keys").isArray() || !json.path("more").isBoolean()) {
            return Reply.fail("unreadable range scan", node);
        }
        List<Reply.Item> items = new ArrayList<>();
        for (JsonNode key : json.path("keys")) {
            items.add(new Reply.Item(
                    key.path("key").asText(),
                    key.path("value").asText(),
                    key.path("version").asLong(-1)));
        }
        return Reply.page(
                new Reply.Page(items, json.path("more").asBoolean()),
                json.path("index").asLong(-1),
                node);
    }

    /**
     * Returns the reply for a request without a response. A read has failed, since it has no effect; a change is
     * indeterminate.
     */
    public static Reply unanswered(Request request, IOException trouble) {
        String reason = HttpExchange.reason(trouble);
        return request.changes() ? Reply.info(reason, null) : Reply.fail(reason, null);
    }

    /** Parses the body. If it is not JSON, the result is a missing node, which has no fields. */
    private static JsonNode json(HttpExchange.Answer answer) {
        try {
            return JSON.readTree(answer.body());
        } catch (JsonProcessingException e) {
            return JSON.missingNode();
        }
    }

    private static String error(HttpExchange.Answer answer) {
        return json(answer).path("error").asText("HTTP " + answer.status());
    }

    private static Reply.@Nullable Actual actual(HttpExchange.Answer answer) {
        JsonNode json = json(answer);
        if (!json.has("actual")) {
            return null;
        }
        return new Reply.Actual(
                json.get("actual").isNull() ? null : json.get("actual").asText());
    }

    /** Parses an ETag such as {@code "117"}. Returns -1 if it is absent or not a number. */
    private static long version(@Nullable String etag) {
        if (etag == null || !VERSION.matcher(etag).matches()) {
            return -1;
        }
        return Long.parseLong(etag.substring(1, etag.length() - 1));
    }

    /** Encodes text for a path or a query. A slash is valid in both, and stays. */
    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }

    /** Returns the HTTP form of a request, or null if the nodes do not support it. */
    private static @Nullable ClassicHttpRequest http(Request request) {
        if (request instanceof Request.Once once) {
            ClassicHttpRequest write = http(once.write());
            return write == null ? null : with(write, "Idempotency-Key", once.name());
        }
        if (request instanceof Commit commit) {
            return withBody("POST", "/txn", commit.body(), ContentType.APPLICATION_JSON);
        }
        if (request instanceof Request.Page page) {
            String after = page.after() == null ? "" : "&after=" + encoded(page.after());
            String query = "prefix=" + encoded(page.key()) + after + "&limit=" + page.limit() + "&level=" + page.mode();
            return new BasicClassicHttpRequest("GET", "/key?" + query);
        }
        if (request instanceof Request.Read read) {
            ClassicHttpRequest get = new BasicClassicHttpRequest("GET", path(read) + "?level=" + read.mode());
            return with(get, "Accept", "application/octet-stream");
        }
        if (request instanceof Request.Write write) {
            return put(path(write), write.value());
        }
        if (request instanceof Request.Cas cas) {
            return cas.expected() == null
                    ? create(path(cas), cas.value())
                    : put(path(cas) + "?prevValue=" + encoded(cas.expected()), cas.value());
        }
        if (request instanceof Request.Acquire acquire) {
            return create(path(acquire) + "?ttl=" + acquire.ttl().toMillis() + "ms", acquire.owner());
        }
        if (request instanceof Request.Release release) {
            ClassicHttpRequest delete = new BasicClassicHttpRequest("DELETE", path(release));
            return with(delete, "If-Match", "\"" + release.version() + "\"");
        }
        return request instanceof Request.Delete ? new BasicClassicHttpRequest("DELETE", path(request)) : null;
    }

    private static String path(Request request) {
        return "/key/" + encoded(request.key());
    }

    private static ClassicHttpRequest create(String path, String value) {
        return with(put(path, value), "If-None-Match", "*");
    }

    private static ClassicHttpRequest put(String path, String value) {
        return withBody("PUT", path, value, ContentType.APPLICATION_OCTET_STREAM);
    }

    private static ClassicHttpRequest withBody(String method, String path, String body, ContentType type) {
        ClassicHttpRequest request = new BasicClassicHttpRequest(method, path);
        request.setEntity(new ByteArrayEntity(body.getBytes(StandardCharsets.UTF_8), type));
        return request;
    }

    private static ClassicHttpRequest with(ClassicHttpRequest request, String header, String value) {
        request.setHeader(header, value);
        return request;
    }

    private HttpExchange exchange(InetSocketAddress address) {
        return exchanges.computeIfAbsent(address, unused -> access.exchange(address, timeout));
    }

    @Override
    public void close() {
        exchanges.values().forEach(HttpExchange::close);
    }
}
