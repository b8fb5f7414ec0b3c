package dev.minos.kv.http;

import dev.minos.kv.http.request.IdentityJson;
import dev.minos.kv.http.request.PeerCalls;
import dev.minos.kv.http.request.ServerJson;
import dev.minos.kv.security.Tls;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This node's HTTP client for other nodes: with TLS where the cluster has it, and with the nodes' own token. Any
 * thread; the client is made when it is first needed.
 */
public final class PeerHttp {
    private static final String ALLOWED = "-._~:/?@!$&'()*+,;=%";

    private final @Nullable Tls tls;
    private final Supplier<@Nullable String> token;
    private final Executor executor;
    private final PeerCalls calls;
    private @Nullable HttpClient client;

    /** @param token it can change */
    public PeerHttp(Executor executor, @Nullable Tls tls, Supplier<@Nullable String> token) {
        this.tls = tls;
        this.token = token;
        this.executor = executor;
        this.calls = new PeerCalls(tls, token);
    }

    PeerCalls calls() {
        return calls;
    }

    /** The URL of a path on a node. */
    public String location(String address, String target) {
        return (tls == null ? "http://" : "https://") + address + target;
    }

    /**
     * Returns the URI of a path on a node. Java is stricter about characters than clients are, so those that it rejects
     * are percent-encoded.
     */
    public URI uri(String address, String target) {
        StringBuilder strict = new StringBuilder(target.length());
        for (byte b : target.getBytes(StandardCharsets.UTF_8)) {
            if (b > ' ' && ALLOWED.indexOf(b) >= 0 || Character.isLetterOrDigit(b & 0xff) && b > 0) {
                strict.append((char) b);
            } else {
                strict.append(String.format("%%%02X", b & 0xff));
            }
        }
        return URI.create(location(address, strict.toString()));
    }

    /** A request with this node's own credentials. */
    public HttpRequest.Builder request(String address, String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri(address, path));
        String secret = token.get();
        return secret == null ? request : request.header("Authorization", "Bearer " + secret);
    }

    /** Returns a POST request with this node's own credentials, and a JSON object as its body. */
    public HttpRequest.Builder post(String address, String path, Map<String, String> body) {
        return request(address, path).POST(HttpRequest.BodyPublishers.ofByteArray(ServerJson.bytes(body)));
    }

    /** Follows no redirect, ignores the JVM's proxy, and sends nothing twice. */
    public synchronized HttpClient client() {
        if (client == null) {
            HttpClient.Builder builder = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(Duration.ofSeconds(1))
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .executor(executor);
            if (tls != null) {
                builder.sslContext(tls.client());
            }
            client = builder.build();
        }
        return client;
    }

    /**
     * What a node knows of the cluster's disks.
     *
     * @param data whether it holds any
     * @param groups how many Raft groups share its keys; 0 when it is not reported
     * @param identities the incarnation of each id
     * @param members where each member is reached; none while the node starts
     * @param cluster the identity of its cluster; null when it knows none
     * @param founding whether it has met neither a format 1 build nor data of one
     * @param backup the checksum of the backup that its cluster was restored from, or null
     * @param peers by id, the HTTP addresses that its {@code --peers} fix; none from builds up to 0.8.0
     */
    public record Identity(
            boolean data,
            int groups,
            Map<String, String> identities,
            Map<String, String> members,
            @Nullable UUID cluster,
            boolean founding,
            @Nullable String backup,
            long restoreIndex,
            boolean clusterInEventIds,
            Map<String, String> peers) {}

    /** Queries a node. The future fails if it does not respond as a node of this cluster. */
    public CompletableFuture<Identity> identity(String address) {
        return identity(address, null);
    }

    /** Asks a node to record an incarnation; if it knows another one, its response has that. */
    public CompletableFuture<Identity> introduce(String address, String id, String incarnation) {
        return identity(address, ServerJson.bytes(Map.of("id", id, "incarnation", incarnation)))
                .thenCompose(answer -> answer == null ? identity(address) : CompletableFuture.completedFuture(answer));
    }

    /** Null where the id is taken. */
    private CompletableFuture<Identity> identity(String address, byte @Nullable [] body) {
        return calls.send(uri(address, "/identity"), Map.of(), body).thenApply(reply -> {
            if (reply.status() == 200) {
                return IdentityJson.parse(reply.body());
            }
            if (reply.status() == 409) {
                return null;
            }
            throw new IllegalStateException(
                    "responded with " + reply.status() + ": " + new String(reply.body(), StandardCharsets.UTF_8));
        });
    }
}
