package dev.minos.kv;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** HTTP requests to nodes, with every response checked against {@link ApiDocument}. Any thread. */
final class NodeHttp {
    private final HttpClient client;
    private final String scheme;
    private final @Nullable String token;

    /** @param token is sent with every request that has no Authorization header */
    NodeHttp(@Nullable TestCertificates tls, @Nullable String token) {
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(5));
        this.client = (tls == null ? builder : builder.sslContext(tls.trusting())).build();
        this.scheme = tls == null ? "http://" : "https://";
        this.token = token;
    }

    URI uri(TestNode node, String path) {
        return URI.create(scheme + node.http + path);
    }

    HttpResponse<String> send(URI uri, String method, @Nullable String body, String... headers) throws IOException {
        HttpRequest request = request(uri, headers)
                .timeout(Duration.ofSeconds(15))
                .method(
                        method,
                        body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            HttpResponse<String> reply = client.send(request, HttpResponse.BodyHandlers.ofString());
            ApiDocument.check(method, reply);
            return reply;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    private HttpRequest.Builder request(URI uri, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri);
        if (headers.length > 0) {
            request.headers(headers);
        }
        if (token != null && !List.of(headers).contains("Authorization")) {
            request.header("Authorization", "Bearer " + token);
        }
        return request;
    }

    BlockingQueue<String> events(URI watch, String... headers) {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        client.sendAsync(request(watch, headers).build(), HttpResponse.BodyHandlers.ofLines())
                .thenAcceptAsync(
                        reply -> {
                            if (reply.statusCode() != 200) {
                                events.add("refused " + reply.statusCode());
                            }
                            Map<String, String> fields = new HashMap<>();
                            reply.body().forEach(line -> parse(line, fields, events));
                        },
                        NodeHttp::inOwnThread);
        return events;
    }

    private static void parse(String line, Map<String, String> fields, BlockingQueue<String> events) {
        int colon = line.indexOf(':');
        if (colon > 0) {
            fields.put(line.substring(0, colon), line.substring(colon + 1).trim());
        } else if (line.isEmpty() && fields.containsKey("data")) {
            events.add(fields.get("id") + " " + fields.get("event") + " " + fields.get("data"));
            fields.clear();
        }
    }

    BlockingQueue<String> states(URI watch, String... headers) {
        BlockingQueue<String> states = new LinkedBlockingQueue<>();
        client.sendAsync(request(watch, headers).build(), HttpResponse.BodyHandlers.ofInputStream())
                .thenAcceptAsync(
                        reply -> {
                            states.add(reply.statusCode() == 200 ? "open" : "refused");
                            try (InputStream in = reply.body()) {
                                in.transferTo(OutputStream.nullOutputStream());
                            } catch (IOException e) {
                                // A broken connection ends the watch too.
                            }
                            states.add("ended");
                        },
                        NodeHttp::inOwnThread);
        return states;
    }

    /** A watch blocks its reader as long as it is open. */
    private static void inOwnThread(Runnable reading) {
        Thread reader = new Thread(reading, "watch");
        reader.setDaemon(true);
        reader.start();
    }
}
