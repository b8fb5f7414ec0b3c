package dev.minos.kv.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.fixture.TestCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.BeforeProperty;
import org.apache.ratis.util.FileUtils;

/** Random tokens send random requests to every route of {@code openapi.json}, on one real node. */
@SuppressWarnings("NullAway.Init") // by start()
final class TokenGrantsIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String OPERATOR = "operator";
    private static final List<String> GRANTABLE = List.of("a", "a/", "a/b/", "b/", "é,");
    private static final List<String> SCOPES = List.of("write", "write,admin", "read,write", "read", "admin", "none");
    private static final List<String> PREFIXES = List.of("", "a", "a/", "a/b", "a/b/", "a/../b/", "b", "b/", "é", "é,");
    /** Key number i has "name-i" in its name, and starts with the value "secret-i". */
    private static final List<String> KEYS =
            List.of("a/name-0", "a/b/name-1", "a0name-2", "b/name-3", "b0name-4", "é,name-5", "name-6");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Token> tokens = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    /** What tokens with prefixes have done, to show that the requests are not all refused. */
    private final Set<String> seen = new HashSet<>();

    private Path directory;
    private TestCluster cluster;

    /** Its name is also its secret. */
    private record Token(String name, String scopes, List<String> prefixes) {
        boolean mayRead(String key) {
            return (scopes.contains("read") || scopes.contains("write"))
                    && (prefixes.isEmpty() || prefixes.stream().anyMatch(key::startsWith));
        }

        boolean mayChange(String key) {
            return scopes.contains("write") && mayRead(key);
        }

        String line() {
            return name + " " + HexFormat.of().formatHex(Tokens.hash(name)) + " " + scopes + " "
                    + prefixes.stream().map(TokenGrantsIT::encoded).collect(Collectors.joining(","));
        }
    }

    private record Operation(String method, String path, List<String> parameters) {}

    @BeforeProperty
    void start() throws Exception {
        for (int subset = 0; subset < 1 << GRANTABLE.size(); subset++) {
            int bits = subset;
            List<String> prefixes = GRANTABLE.stream()
                    .filter(prefix -> (bits >> GRANTABLE.indexOf(prefix) & 1) == 1)
                    .toList();
            SCOPES.forEach(scopes -> tokens.add(new Token("token" + tokens.size(), scopes, prefixes)));
        }
        List<String> lines = new ArrayList<>(tokens.stream().map(Token::line).toList());
        lines.add(new Token(OPERATOR, "write", List.of()).line());
        directory = Files.createTempDirectory("minos-grants");
        Path file = Files.write(directory.resolve("tokens"), lines);
        cluster = TestCluster.prepare(directory, 1, "--tokens", file.toString());
        cluster.launch("n1");
        cluster.awaitHealthy("n1");
        operator("GET", "/openapi.json", "")
                .get("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .properties()
                        .forEach(method -> addOperation(method.getKey(), path.getKey(), method.getValue())));
    }

    private void addOperation(String method, String path, JsonNode described) {
        List<String> parameters = new ArrayList<>();
        for (JsonNode parameter : described.path("parameters")) {
            if (parameter.path("in").asText().equals("query")) {
                parameters.add(parameter.get("name").asText());
            }
        }
        if (described.has("responses")) {
            int weight = path.matches("/(key|txn|lease/).*") ? 3 : 1;
            operations.addAll(
                    Collections.nCopies(weight, new Operation(method.toUpperCase(Locale.ROOT), path, parameters)));
        }
    }

    @AfterProperty
    void stop() throws Exception {
        cluster.close();
        FileUtils.deleteFully(directory);
        assertTrue(seen.containsAll(Set.of("read", "changed", "refused", "refused its own lease")), seen::toString);
    }

    @Property(tries = 40, shrinking = ShrinkingMode.OFF)
    void noKeyOutsideAGrantIsChangedOrRevealed(@ForAll long seed) throws Exception {
        new Trial(new Random(seed)).run();
    }

    private final class Trial {
        private final Random random;
        private final Token token;
        private final List<Long> leases = new ArrayList<>();
        private long start;

        Trial(Random random) {
            this.random = random;
            this.token = any(tokens);
        }

        void run() throws Exception {
            fillStore();
            Map<String, String> before = state();
            List<Operation> shuffled = new ArrayList<>(operations);
            Collections.shuffle(shuffled, random);
            for (Operation operation : shuffled) {
                String target = target(operation);
                String body = body(operation);
                String request = operation.method() + " " + target + " " + body;
                String response = send(token.name(), operation.method(), target, body);
                Map<String, String> after = state();
                check(request, response, before, after);
                before = after;
            }
        }

        /** The token's own leases also get keys that it may not touch, as when its grant was narrowed. */
        private void fillStore() throws Exception {
            start = operator("DELETE", "/key?all=true", "").get("version").asLong();
            String grantee = token.scopes().contains("write") ? token.name() : OPERATOR;
            for (String owner : List.of(grantee, grantee, OPERATOR)) {
                leases.add(json(send(owner, "POST", "/lease?ttl=1h", ""))
                        .get("lease")
                        .asLong());
            }
            for (String key : KEYS) {
                String lease = random.nextInt(3) > 0 ? "?lease=" + any(leases) : "";
                operator("PUT", "/key/" + encoded(key) + lease, "secret-" + KEYS.indexOf(key));
            }
        }

        /** Of each key that the token may not change, this includes the time at which its lease ends. */
        private Map<String, String> state() throws Exception {
            Map<String, String> state = new HashMap<>();
            Map<Long, String> ends = new HashMap<>();
            for (JsonNode entry : operator("GET", "/key", "").get("keys")) {
                String key = entry.get("key").asText();
                long lease = token.mayChange(key) ? 0 : entry.path("lease").asLong();
                if (lease != 0 && !ends.containsKey(lease)) {
                    ends.put(
                            lease,
                            operator("GET", "/lease/" + lease, "")
                                    .get("expires")
                                    .asText());
                }
                state.put(key, entry + " " + ends.get(lease));
            }
            return state;
        }

        private void check(String request, String response, Map<String, String> before, Map<String, String> after) {
            String context = token + ": " + request + " -> " + response;
            for (int i = 0; i < KEYS.size(); i++) {
                String key = KEYS.get(i);
                String name = "name-" + i;
                boolean revealed =
                        response.contains("secret-" + i) || (response.contains(name) && !request.contains(name));
                // Also a failed compare or the absence of a key tells something about it.
                boolean answered = request.contains(name)
                        && response.matches("(?s)(200|404|412) .*")
                        && request.matches("(?s)\\w+ (/key/\\S*|/txn .*|/key .*)" + name + ".*");
                assertFalse((revealed || answered) && !token.mayRead(key), context);
                note("read", revealed);
            }
            Set<String> keys = new HashSet<>(before.keySet());
            keys.addAll(after.keySet());
            for (String key : keys) {
                if (token.mayChange(key)) {
                    note("changed", !before.getOrDefault(key, "").equals(after.getOrDefault(key, "")));
                } else {
                    assertEquals(before.get(key), after.get(key), context);
                }
            }
            assertFalse(response.startsWith("500"), context);
            note("refused", response.startsWith("403"));
            note("refused its own lease", response.contains("every key of lease"));
        }

        private void note(String what, boolean happened) {
            if (happened && !token.prefixes().isEmpty()) {
                seen.add(what);
            }
        }

        private String target(Operation operation) {
            List<String> query = new ArrayList<>();
            for (String name : operation.parameters()) {
                if (name.equals("after") && operation.path().equals("/watch")) {
                    query.add("after=" + start);
                } else if (random.nextInt(name.equals("prefix") ? 4 : 2) > 0) {
                    query.add(name + "=" + encoded(parameter(name)));
                }
            }
            if (!operation.parameters().contains("prefix") && random.nextInt(8) == 0) {
                query.add("prefix=" + encoded(any(PREFIXES)));
            }
            String path = operation.path().replace("{key}", encoded(any(KEYS))).replace("{id}", parameter("lease"));
            return query.isEmpty() ? path : path + "?" + String.join("&", query);
        }

        private String parameter(String name) {
            return switch (name) {
                case "prefix", "after", "key" -> any(PREFIXES);
                case "lease" -> String.valueOf(any(leases));
                case "level" -> any(List.of("consistent", "default", "stale"));
                case "all", "purge", "ends" -> String.valueOf(random.nextBoolean());
                case "limit" -> String.valueOf(1 + random.nextInt(KEYS.size()));
                case "ttl" -> "1h";
                case "group", "flags" -> "0";
                case "prevValue" -> "written";
                default -> throw new AssertionError("no values for the parameter " + name);
            };
        }

        private String body(Operation operation) throws IOException {
            return switch (operation.method() + " " + operation.path()) {
                case "PUT /key/{key}" -> "written";
                case "POST /key" ->
                    JSON.writeValueAsString(
                            some().stream().distinct().collect(Collectors.toMap(key -> key, key -> "written")));
                case "POST /txn" ->
                    JSON.writeValueAsString(Map.of(
                            "compare",
                            some().stream()
                                    .map(key -> Map.of("key", key, "value", "written"))
                                    .toList(),
                            "success",
                            some().stream().map(this::step).toList(),
                            "failure",
                            some().stream().map(this::step).toList()));
                default -> "";
            };
        }

        private Map<String, ?> step(String key) {
            return any(List.of(
                    Map.of("op", "get", "key", key),
                    Map.of("op", "delete", "key", key),
                    Map.of("op", "append", "key", key, "value", "more"),
                    Map.of("op", "put", "key", key, "value", "written", "lease", any(leases))));
        }

        /** Mostly keys of the grant: the interesting request has a single other one. */
        private List<String> some() {
            List<String> own = KEYS.stream().filter(token::mayRead).toList();
            return IntStream.range(0, random.nextInt(3))
                    .mapToObj(i -> any(own.isEmpty() || random.nextInt(4) == 0 ? KEYS : own))
                    .toList();
        }

        private <T> T any(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }

    private JsonNode operator(String method, String target, String body) throws Exception {
        return json(send(OPERATOR, method, target, body));
    }

    private static JsonNode json(String response) throws IOException {
        assertTrue(response.startsWith("200 "), response);
        return JSON.readTree(response.substring(response.indexOf('\n')).getBytes(ISO_8859_1));
    }

    /** Status and headers in one line, then the body with one character for each byte. */
    private String send(String token, String method, String target, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(cluster.uri("n1", target))
                .header("Authorization", "Bearer " + token)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .timeout(Duration.ofMinutes(1))
                .build();
        HttpResponse<InputStream> response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream in = response.body()) {
            boolean streams = target.startsWith("/watch") && response.statusCode() == 200;
            return response.statusCode() + " " + response.headers().map() + "\n"
                    + (streams ? eventsSoFar(in, target) : new String(in.readAllBytes(), ISO_8859_1));
        }
    }

    /** Reads a watch up to the event of a key that is written for this purpose. */
    private String eventsSoFar(InputStream in, String target) throws Exception {
        String last = "/key/" + target.replaceFirst(".*prefix=([^&]*).*|.*", "$1") + "end-of-watch";
        operator("PUT", last, "");
        operator("DELETE", last, "");
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, ISO_8859_1));
        StringBuilder events = new StringBuilder();
        for (String line = lines.readLine(); !line.contains("end-of-watch"); line = lines.readLine()) {
            events.append(line);
        }
        return events.toString();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
