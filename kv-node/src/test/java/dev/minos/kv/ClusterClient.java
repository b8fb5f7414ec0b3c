package dev.minos.kv;

import dev.minos.testing.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The client's side of a {@link TestCluster}: requests to nodes by id, and waits for their states. Any thread. */
public abstract class ClusterClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern LEADER = Pattern.compile("\"leader\":\"(\\w+)\"");
    private static final Pattern CLUSTER = Pattern.compile("\"cluster\":\"([^\"]+)\"");
    private static final Pattern APPLIED = Pattern.compile("\"applied\":(-?\\d+)");

    private final NodeHttp http;

    ClusterClient(NodeHttp http) {
        this.http = http;
    }

    public abstract List<String> ids();

    public abstract TestNode node(String id);

    /** The nodes that are alive and not paused. */
    public List<String> running() {
        return ids().stream().filter(id -> node(id).isRunning()).toList();
    }

    public List<String> allBut(String id) {
        return ids().stream().filter(other -> !other.equals(id)).toList();
    }

    public URI uri(String id, String path) {
        return http.uri(node(id), path);
    }

    public HttpResponse<String> send(String id, String method, String path, @Nullable String body, String... headers)
            throws IOException {
        return http.send(uri(id, path), method, body, headers);
    }

    public HttpResponse<String> get(String id, String path) throws IOException {
        return send(id, "GET", path, null);
    }

    /** A consistent read, retried during elections. */
    public HttpResponse<String> read(String id, String path) {
        return poll(id + " to answer " + path, TIMEOUT, () -> {
            HttpResponse<String> reply = get(id, path + "?level=consistent");
            return reply.statusCode() == 503 || reply.statusCode() == 504 ? null : reply;
        });
    }

    /** Retries at every node until the write is acknowledged. */
    public void put(String key, String value) {
        acknowledged("PUT", "/key/" + key, value);
    }

    /** Retries an admin request at every node until it succeeds, and returns the body. */
    public String change(String path, String body) {
        return acknowledged("POST", path, body).body();
    }

    /** Retries at every node until the response is 200. */
    public HttpResponse<String> acknowledged(String method, String path, String body, String... headers) {
        return poll(method + " " + path + " to succeed", TIMEOUT, () -> {
            for (String id : running()) {
                HttpResponse<String> reply = orNull(() -> send(id, method, path, body, headers));
                if (reply != null && reply.statusCode() == 200) {
                    return reply;
                }
            }
            return null;
        });
    }

    /** The events of a watch as "id event data", or "refused STATUS". */
    public BlockingQueue<String> watch(String id, String query, String... headers) {
        return http.events(uri(id, "/watch?" + query), headers);
    }

    /** The states of a watch: "open" or "refused", then "ended". */
    public BlockingQueue<String> watchUntilItEnds(String id, String query, String... headers) {
        return http.states(uri(id, "/watch?" + query), headers);
    }

    /** A request to the node's failpoints, which must succeed. */
    public String rules(String id, String method, String path, @Nullable String body) throws IOException {
        HttpResponse<String> reply =
                http.send(URI.create("http://" + node(id).failpoints + "/failpoints" + path), method, body);
        if (reply.statusCode() != 200) {
            throw new IOException(reply.statusCode() + " " + reply.body());
        }
        return reply.body();
    }

    /** Empty when the node does not answer. */
    public String status(String id) {
        try {
            return node(id).isRunning() ? get(id, "/status").body() : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** Empty when the node has none. */
    public String clusterId(String id) {
        return find(CLUSTER, status(id), "");
    }

    public long applied(String id) {
        return Long.parseLong(find(APPLIED, status(id), "-2"));
    }

    private static String find(Pattern field, String status, String absent) {
        Matcher found = field.matcher(status);
        return found.find() ? found.group(1) : absent;
    }

    /** Waits for a ready leader that a majority of the running nodes name. */
    public String leader() {
        return poll("a leader", TIMEOUT, () -> {
            List<String> named = running().stream()
                    .map(id -> find(LEADER, status(id), ""))
                    .toList();
            return running().stream()
                    .filter(id -> 2 * named.stream().filter(id::equals).count() > named.size() && leads(id))
                    .findFirst()
                    .orElse(null);
        });
    }

    private boolean leads(String id) {
        String status = status(id);
        return status.contains("\"role\":\"leader\"") && status.contains("\"ready\":true");
    }

    public String follower() {
        String leader = leader();
        return running().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
    }

    /** Transfers the leadership to this node unless it has it. */
    public void makeLeader(String id) {
        await(id + " to lead", () -> {
            String leader = leader();
            if (!leader.equals(id)) {
                send(leader, "POST", "/transfer", "{\"to\":\"" + id + "\"}");
            }
            return leader.equals(id);
        });
    }

    public void awaitReady(String id) {
        await(id + " to be ready", () -> status(id).contains("\"ready\":true"));
    }

    public void awaitHealthy(String id) {
        await(id + " to be healthy", () -> get(id, "/health").statusCode() == 200);
    }

    /** Waits until the node has applied this value. */
    public void awaitStale(String id, String key, String value) {
        await(
                key + " on " + id,
                () -> get(id, "/key/" + key + "?level=stale").body().equals("{\"" + key + "\":\"" + value + "\"}"));
    }

    public void await(String what, Callable<Boolean> condition) {
        await(what, TIMEOUT, condition);
    }

    /** {@link Await}, except that an unreachable node counts as "not yet" and a failure shows every node. */
    public void await(String what, Duration timeout, Callable<Boolean> condition) {
        poll(what, timeout, () -> condition.call() ? Boolean.TRUE : null);
    }

    private <T> T poll(String what, Duration timeout, Callable<@Nullable T> attempt) {
        return Await.value(() -> what + describeNodes(), timeout, () -> orNull(attempt));
    }

    private static <T> @Nullable T orNull(Callable<@Nullable T> attempt) throws Exception {
        try {
            return attempt.call();
        } catch (IOException unreachable) {
            return null;
        }
    }

    private String describeNodes() {
        return ids().stream()
                .map(id -> "\n--- " + id + " " + status(id) + "\n" + node(id).output())
                .collect(Collectors.joining());
    }
}
