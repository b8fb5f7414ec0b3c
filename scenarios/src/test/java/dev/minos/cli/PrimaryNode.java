package dev.minos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/**
 * A node of a store that starts in a moment. n1 holds the data, and every node forwards requests to it. A read with the
 * query {@code cached} returns a value that may be 200 ms old. Arguments: the addresses for requests, for the status and
 * for forwarded requests, and where n1 takes those.
 */
public final class PrimaryNode {
    private static final long CACHE_NANOS = 200_000_000;

    private final Map<String, String> data = new ConcurrentHashMap<>();
    private final Map<String, Cached> cache = new ConcurrentHashMap<>();
    private final String primary;

    private record Response(int status, String body) {}

    private record Cached(Response response, long nanos) {}

    private PrimaryNode(String primary) {
        this.primary = primary;
    }

    /** The command without its arguments. */
    static List<String> command() {
        URI classes = URI.create(PrimaryNode.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString());
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dsun.net.httpserver.nodelay=true",
                "-cp",
                Path.of(classes).toString(),
                PrimaryNode.class.getName());
    }

    public static void main(String[] arguments) throws IOException {
        PrimaryNode node = new PrimaryNode(arguments[3]);
        listen(arguments[0], exchange -> respond(exchange, node.request(exchange)));
        listen(arguments[2], exchange -> respond(exchange, node.apply(exchange)));
        listen(arguments[1], exchange -> respond(exchange, new Response(200, "{\"leader\":\"n1\"}")));
    }

    private static void listen(String address, HttpHandler handler) throws IOException {
        URI uri = URI.create("http://" + address);
        HttpServer server = HttpServer.create(new InetSocketAddress(uri.getHost(), uri.getPort()), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", handler);
        server.start();
    }

    private static void respond(HttpExchange exchange, Response response) throws IOException {
        try (exchange) {
            byte[] body = response.body().getBytes(UTF_8);
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Response apply(HttpExchange exchange) throws IOException {
        String key = exchange.getRequestURI().getPath();
        if (exchange.getRequestMethod().equals("PUT")) {
            data.put(key, new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        }
        String value = data.get(key);
        return value == null ? new Response(404, "absent") : new Response(200, value);
    }

    private Response request(HttpExchange exchange) {
        String key = exchange.getRequestURI().getPath();
        if (!"cached".equals(exchange.getRequestURI().getQuery())) {
            return forward(exchange);
        }
        Cached cached = cache.get(key);
        if (cached == null || System.nanoTime() - cached.nanos() > CACHE_NANOS) {
            cached = new Cached(forward(exchange), System.nanoTime());
            cache.put(key, cached);
        }
        return cached.response();
    }

    private Response forward(HttpExchange exchange) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://" + primary + exchange.getRequestURI().getPath())
                            .toURL()
                            .openConnection();
            connection.setReadTimeout(1000);
            if (exchange.getRequestMethod().equals("PUT")) {
                byte[] value = exchange.getRequestBody().readAllBytes();
                connection.setRequestMethod("PUT");
                connection.setDoOutput(true);
                // Also keeps the connection from sending the request twice.
                connection.setFixedLengthStreamingMode(value.length);
                connection.getOutputStream().write(value);
            }
            int status = connection.getResponseCode();
            try (InputStream in = status == 200 ? connection.getInputStream() : connection.getErrorStream()) {
                return new Response(status, new String(in.readAllBytes(), UTF_8));
            }
        } catch (IOException e) {
            return new Response(503, "no primary");
        }
    }
}
