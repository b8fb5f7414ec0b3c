package dev.minos.kv.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.Await;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What caches, browsers and careless clients see. n1 is the only voter; n2 redirects and n3 forwards. */
final class HttpSemanticsIT {
    @TempDir
    static Path directory;

    static TestCluster cluster;
    static String version;

    /** A response as it was sent; each char is a byte. */
    private record Raw(String head, String body) {
        static Raw of(String response) {
            int end = response.indexOf("\r\n\r\n");
            assertTrue(end > 0, response);
            return new Raw(response.substring(0, end), response.substring(end + 4));
        }

        int status() {
            return Integer.parseInt(head.substring(9, 12));
        }

        List<String> header(String name) {
            return head.lines()
                    .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                    .map(line -> line.substring(name.length() + 1).strip())
                    .toList();
        }

        void assertBadRequest(String phrase) throws IOException {
            assertEquals(400, status(), toString());
            assertEquals(List.of("application/json"), header("Content-Type"));
            JsonNode json = new ObjectMapper().readTree(body.getBytes(ISO_8859_1));
            assertEquals("bad_request", json.path("error").asText());
            assertTrue(json.path("definite").asBoolean());
            assertTrue(json.path("message").asText().contains(phrase), body);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.prepare(directory, 3, "--listeners", "n2,n3", "--election-timeout", "5s..10s");
        cluster.launch("n1");
        cluster.launch("n2");
        cluster.launch("n3", "--listeners", "n2,n3", "--election-timeout", "5s..10s", "--on-follower", "forward");
        cluster.put("large", "x".repeat(100_000));
        cluster.put("a", "1");
        for (String id : cluster.ids()) {
            cluster.await(id, () -> ask(id, "GET /key/a?level=consistent").status() == 200);
        }
        version = ask("n1", "GET /key/a").header("ETag").get(0).replace("\"", "");
    }

    @BeforeEach
    void awaitLeader() {
        cluster.leader();
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    private static String exchange(String node, String request) throws IOException {
        URI uri = cluster.uri(node, "/");
        try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    private static Raw ask(String node, String request, String... headers) throws IOException {
        return send(node, request, "", headers);
    }

    /** A pause of this JVM deposes the leader, and a request that gets a 503 has had no effect. */
    private static Raw send(String node, String request, String body, String... headers) throws IOException {
        Raw first = sendOnce(node, request, body, headers);
        return first.status() != 503
                ? first
                : Await.value(() -> "a response other than " + first, Duration.ofMinutes(1), () -> {
                    Raw next = sendOnce(node, request, body, headers);
                    return next.status() == 503 ? null : next;
                });
    }

    private static Raw sendOnce(String node, String request, String body, String... headers) throws IOException {
        return Raw.of(exchange(
                node,
                request + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: " + body.length()
                        + "\r\n"
                        + Arrays.stream(headers).map(line -> line + "\r\n").collect(Collectors.joining()) + "\r\n"
                        + body));
    }

    @ParameterizedTest
    @CsvSource({
        "n1,GET /key/a,X: x,200",
        "n1,HEAD /key/large,X: x,200",
        "n1,GET /key/a,If-None-Match: *,304",
        "n1,GET /key/absent,X: x,404",
        "n1,GET /key/a?level=best,X: x,400",
        "n1,GET /key?prefix=a,X: x,200",
        "n2,GET /key/a,X: x,307",
        "n2,GET /key/a?level=consistent,X: x,200",
        "n3,GET /key/a,X: x,200",
        "n3,GET /key/large,X: x,200",
        "n3,HEAD /key/large,X: x,200",
        "n3,GET /key/large,If-None-Match: *,304"
    })
    void noReadMayBeCached(String node, String request, String header, int status) throws IOException {
        Raw response = ask(node, request, header);
        assertEquals(status, response.status(), response.head());
        assertEquals(List.of("no-store"), response.header("Cache-Control"));
        assertEquals(List.of("Accept"), response.header("Vary"));
        assertEquals(
                request.startsWith("HEAD") || status == 304, response.body().isEmpty());
    }

    /** V stands for the key's version. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /key/a      | "V"        |              | 200
            /key/a      | *          |              | 200
            /key/a      | "0",,"V",  |              | 200
            /key/a      | "0"        |              | 412
            /key/a      | W/"V"      |              | 412
            /key/a      | "0V"       |              | 412
            /key/a      |            | *            | 304
            /key/a      |            | "x", W/"V"   | 304
            /key/a      |            | "0"          | 200
            /key/a      | "0"        | "V"          | 412
            /key/a      | "V"        | "V"          | 304
            /key/a      | V          |              | 400
            /key/absent | *          |              | 404
            /key/absent |            | *            | 404
            /key        | *          | "V"          | 200
            /key        | "V"        |              | 412
            /key        |            | *            | 304
            """)
    void preconditionsOfAReadFollowRfc9110(String path, String match, String noneMatch, int status) throws IOException {
        for (String node : List.of("n1", "n3")) {
            Raw response = ask(
                    node,
                    "GET " + path,
                    match == null ? "X: x" : "If-Match: " + match.replace("V", version),
                    noneMatch == null ? "Y: y" : "If-None-Match: " + noneMatch.replace("V", version));
            assertEquals(status, response.status(), response.head());
            if (path.equals("/key/a") && status != 400) {
                assertEquals(List.of('"' + version + '"'), response.header("ETag"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /key/%zz HTTP/1.1\r\nHost: localhost\r\nConnection: close",
                "GET /key/a% HTTP/1.1\r\nHost: localhost\r\nConnection: close",
                "GET /key?prefix=%f HTTP/1.1\r\nHost: localhost\r\nConnection: close",
                "GET /key/a b HTTP/1.1\r\nHost: localhost",
                "GET /key/a HTTP/1.1",
                "GET /key/a HTTP/1.1\r\nHost: localhost\r\nno colon",
                "GET /key/a FOO/1.1\r\nHost: localhost"
            })
    void aMalformedRequestGetsAJsonError(String head) throws IOException {
        Raw.of(exchange("n1", head + "\r\n\r\n")).assertBadRequest("");
        String both = exchange("n1", "GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n" + head + "\r\n\r\n");
        Raw.of(both.substring(both.indexOf("HTTP/1.1 400"))).assertBadRequest("");
    }

    @Test
    void aValueThatLooksLikeAParseErrorIsSentAsItIs() throws IOException {
        String bare = "HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
        for (String value : List.of(bare, "x".repeat(32 << 10) + bare)) {
            assertEquals(200, send("n1", "PUT /key/bare", value).status());
            assertEquals(
                    value,
                    ask("n1", "GET /key/bare", "Accept: application/octet-stream")
                            .body());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u00c0\u00af", "\u00e0\u0080\u00af", "\u00ed\u00a0\u00bd\u00ed\u00b8\u0080", "\u00ff"})
    void malformedUtf8IsNoText(String bytes) throws IOException {
        send("n1", "POST /key", "{\"k\":\"" + bytes + "\"}").assertBadRequest("not valid UTF-8 at byte 6");
        send("n1", "POST /key", "{\"" + bytes + "\":\"v\"}").assertBadRequest("not valid UTF-8 at byte 2");
        send("n1", "POST /remove", "{\"id\":\"" + bytes + "\"}").assertBadRequest("not valid UTF-8");
        ask("n1", "GET /key/a?level=" + bytes).assertBadRequest("not valid UTF-8");
        ask("n1", "GET /key/a?" + bytes + "=1").assertBadRequest("not valid UTF-8");
        // A raw value is bytes, and is never presented as text.
        assertEquals(200, send("n1", "PUT /key/bytes", bytes).status());
        assertEquals(406, ask("n1", "GET /key/bytes").status());
        assertTrue(ask("n1", "GET /key?prefix=bytes").body().contains("\"valueBase64\""));
    }

    @Test
    void aMisspeltParameterGetsASuggestion() throws IOException {
        ask("n1", "GET /key/a?levle=stale").assertBadRequest("Did you mean 'level'?");
        send("n1", "PUT /key/a?TTL=1s", "x").assertBadRequest("Did you mean 'ttl'?");
        ask("n1", "GET /key/a?" + "x".repeat(20_000)).assertBadRequest("Known: level");
    }

    @Test
    void withoutALeaderAnEventSourceIsNeverGivenAnErrorStatus(@TempDir Path own) throws Exception {
        try (TestCluster pair = TestCluster.embedded(own, 2, "--listeners", "n2")) {
            pair.stop("n1");
            pair.await(
                    "n2 to miss the leader",
                    () -> pair.send("n2", "HEAD", "/watch", null).statusCode() == 503);
            HttpResponse<String> response =
                    pair.send("n2", "GET", "/watch", null, "Accept", "text/event-stream", "Last-Event-ID", "1");
            assertEquals(200, response.statusCode());
            assertTrue(
                    response.headers().firstValue("Content-Type").orElseThrow().startsWith("text/event-stream"));
            assertEquals(List.of("no_leader"), response.headers().allValues("Minos-Unavailable"));
            assertEquals("", response.body());
            assertEquals(503, pair.get("n2", "/watch").statusCode());
        }
    }
}
