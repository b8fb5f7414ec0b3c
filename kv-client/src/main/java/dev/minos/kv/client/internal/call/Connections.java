package dev.minos.kv.client.internal.call;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client that uses every address of a name, where the JDK's uses only the first. It stays with an address until
 * that fails. A request that could not be sent goes to the next address at once; no request is sent twice. Any thread.
 */
public final class Connections {
    private final Executor executor;
    private final Duration connectTimeout;
    private final HttpClient byName;
    /** One for each name, because a pooled connection has been verified for only one. */
    private final Map<String, HttpClient> byAddress = new ConcurrentHashMap<>();
    /** For each host and port, the index of the address in use, modulo the number of addresses. */
    private final Map<String, AtomicInteger> positions = new ConcurrentHashMap<>();

    /** @param tls null for the JDK's default */
    public Connections(List<URI> endpoints, @Nullable SSLContext tls, Duration connectTimeout, Executor executor) {
        this.executor = executor;
        this.connectTimeout = connectTimeout;
        HttpClient.Builder http = builder();
        if (tls != null) {
            http.sslContext(tls);
        } else if (endpoints.stream().allMatch(node -> node.getScheme().equals("http"))) {
            http.sslContext(ClientTls.none()).sslParameters(new SSLParameters());
        }
        this.byName = http.build();
    }

    private HttpClient.Builder builder() {
        return HttpClient.newBuilder()
                .executor(executor)
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(connectTimeout);
    }

    private HttpClient clientFor(String host) {
        String name = host.replaceFirst("\\.$", "");
        SSLParameters parameters = byName.sslParameters();
        parameters.setServerNames(List.of(new SNIHostName(name)));
        return builder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(ClientTls.verifying(name, byName.sslContext()))
                .sslParameters(parameters)
                .build();
    }

    public Executor executor() {
        return executor;
    }

    /** Like {@link HttpClient#sendAsync}. The request's timeout covers all addresses. */
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, HttpResponse.BodyHandler<T> body) {
        String host = request.uri().getHost();
        boolean isLiteral = host.startsWith("[") || host.chars().allMatch(c -> c == '.' || Character.isDigit(c));
        return isLiteral ? ReceivedResponse.of(byName, request, body, executor) : new Exchange<>(request, body).begin();
    }

    /** Whether a request with this failure has definitely not reached a server. */
    public static boolean isUnsent(Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof HttpConnectTimeoutException
                || cause instanceof UnresolvedAddressException
                || cause instanceof SSLHandshakeException
                || cause instanceof SSLPeerUnverifiedException;
    }

    /** Empty if the name is unknown, or if a proxy resolves it. It may block. */
    private static List<InetAddress> addresses(URI uri) {
        ProxySelector proxies = ProxySelector.getDefault();
        if (proxies != null && proxies.select(uri).stream().anyMatch(proxy -> proxy.type() == Proxy.Type.HTTP)) {
            return List.of();
        }
        try {
            return List.of(InetAddress.getAllByName(uri.getHost()));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    private static URI at(InetAddress address, URI uri) {
        String host = address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
        String scheme = uri.getScheme() + "://";
        return URI.create(scheme
                + host
                + uri.toString().substring(scheme.length() + uri.getHost().length()));
    }

    /** One request to a name. Its attempts follow one another. */
    private final class Exchange<T> {
        private final CompletableFuture<HttpResponse<T>> result = new CompletableFuture<>();
        private final long beganNanos = System.nanoTime();
        private final HttpRequest request;
        private final HttpResponse.BodyHandler<T> body;
        private final AtomicInteger position;
        private final int first;
        private volatile boolean isAnswered;
        private @Nullable Throwable failure;

        Exchange(HttpRequest request, HttpResponse.BodyHandler<T> body) {
            this.request = request;
            this.body = body;
            this.position = positions.computeIfAbsent(request.uri().getAuthority(), unused -> new AtomicInteger());
            this.first = position.get();
        }

        CompletableFuture<HttpResponse<T>> begin() {
            if (first == 0) {
                send(byName, request, 0);
            } else {
                attemptLater(first);
            }
            return result;
        }

        private void attemptLater(int index) {
            CompletableFuture.runAsync(() -> attempt(index), executor).exceptionally(bug -> {
                result.completeExceptionally(bug);
                return null;
            });
        }

        private void attempt(int index) {
            List<InetAddress> all = addresses(request.uri());
            if (all.size() <= 1) {
                position.set(0);
            }
            long leftNanos = leftNanos();
            int count = Math.max(1, all.size());
            if (index - first >= count || leftNanos <= 0 || result.isDone()) {
                result.completeExceptionally(
                        failure != null ? failure : new HttpConnectTimeoutException("no address in time"));
                return;
            }
            HttpRequest.Builder copy = HttpRequest.newBuilder(request, (name, value) -> true);
            request.timeout().ifPresent(whole -> copy.timeout(Duration.ofNanos(leftNanos)));
            if (index % count == 0) {
                send(byName, copy.build(), index);
            } else {
                copy.uri(at(all.get(Math.floorMod(index, count)), request.uri()));
                send(
                        byAddress.computeIfAbsent(request.uri().getHost(), Connections.this::clientFor),
                        copy.build(),
                        index);
            }
        }

        private void send(HttpClient http, HttpRequest attempt, int index) {
            CompletableFuture<HttpResponse<T>> sent =
                    ReceivedResponse.of(http, attempt, head -> answered(head, attempt, index), executor);
            result.whenComplete((response, thrown) -> {
                if (thrown != null) {
                    sent.cancel(true);
                }
            });
            sent.whenComplete((response, thrown) -> {
                if (thrown == null) {
                    result.complete(response);
                } else {
                    failed(
                            thrown instanceof CompletionException && thrown.getCause() != null
                                    ? thrown.getCause()
                                    : thrown,
                            index);
                }
            });
        }

        private HttpResponse.BodySubscriber<T> answered(
                HttpResponse.ResponseInfo head, HttpRequest attempt, int index) {
            isAnswered = true;
            int status = head.statusCode();
            // The JDK puts the address into the Host header, for which a proxy may have another site.
            boolean isOtherSite = !attempt.uri().equals(request.uri())
                    && head.headers().firstValue("Minos-Node").isEmpty()
                    && !head.headers()
                            .firstValue("Content-Type")
                            .orElse("")
                            .matches("(application/json|text/event-stream).*");
            boolean isDeclined = head.headers().firstValue("Minos-Unavailable").isPresent();
            if (isOtherSite || isDeclined || status == 307 || status == 429 || status >= 500) {
                position.compareAndSet(index, index + 1);
            }
            if (isOtherSite && status != 307) {
                result.completeExceptionally(
                        new IOException(attempt.uri().getHost() + " responded with " + status + ", but not as a node"));
            }
            return body.apply(head);
        }

        private void failed(Throwable cause, int index) {
            if (!isAnswered) {
                position.compareAndSet(index, index + 1);
            }
            if (isAnswered || !isUnsent(cause)) {
                result.completeExceptionally(cause);
                return;
            }
            // A rejected certificate explains more than an address where no server listens.
            failure = failure instanceof SSLException ? failure : cause;
            if (leftNanos() <= 0) {
                result.completeExceptionally(failure);
            } else {
                attemptLater(index + 1);
            }
        }

        private long leftNanos() {
            return request.timeout().map(Duration::toNanos).orElse(Long.MAX_VALUE) - (System.nanoTime() - beganNanos);
        }
    }
}
