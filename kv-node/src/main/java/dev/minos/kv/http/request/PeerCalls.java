package dev.minos.kv.http.request;

import dev.minos.kv.security.Tls;
import dev.minos.kv.support.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Small, idempotent requests to other nodes: identities at start-up, and the read index for each consistent read on a
 * follower. They use {@link HttpURLConnection} on threads of their own, because {@code java.net.http} initialises TLS even
 * for plain connections, has several times the code to compile, and on two cores starts a thread for each response. A
 * request may be sent twice when a kept connection turns out to be closed. Any thread.
 */
public final class PeerCalls {
    private static final int CONNECT_MILLIS = 1000;
    private static final int RESPONSE_MILLIS = 2000;
    private static final int MOST_BYTES = 1 << 20;
    private static final Executor THREADS = Executors.newCachedThreadPool(Daemons.named("minos-peer-call"));

    private final @Nullable SSLSocketFactory sockets;
    private final Supplier<@Nullable String> token;

    /** A response of any status. */
    @SuppressWarnings("ArrayRecordComponent") // Read once by the caller, never compared.
    public record Response(int status, byte[] body) {}

    public PeerCalls(@Nullable Tls tls, Supplier<@Nullable String> token) {
        this.sockets = tls == null ? null : tls.client().getSocketFactory();
        this.token = token;
    }

    /**
     * Fails with an {@link IOException} when the node does not respond in time.
     *
     * @param body JSON for a POST; null for a GET
     */
    public CompletableFuture<Response> send(URI uri, Map<String, String> headers, byte @Nullable [] body) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return exchange(open(uri, headers), body);
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                THREADS);
    }

    private HttpURLConnection open(URI uri, Map<String, String> headers) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        if (sockets != null && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(sockets);
        }
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(RESPONSE_MILLIS);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setRequestProperty("Accept", "application/json");
        headers.forEach(connection::setRequestProperty);
        String secret = token.get();
        if (secret != null) {
            connection.setRequestProperty("Authorization", "Bearer " + secret);
        }
        return connection;
    }

    private static Response exchange(HttpURLConnection connection, byte @Nullable [] body) throws IOException {
        if (body != null) {
            connection.setDoOutput(true);
            connection.setRequestProperty("Content-Type", "application/json");
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body);
            }
        }
        int status = connection.getResponseCode();
        // Reading to the end and closing the stream returns the connection to the JDK's pool.
        try (InputStream in = status >= 400 ? connection.getErrorStream() : connection.getInputStream()) {
            return new Response(status, in == null ? new byte[0] : in.readNBytes(MOST_BYTES));
        }
    }
}
