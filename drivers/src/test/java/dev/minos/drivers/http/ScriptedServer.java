package dev.minos.drivers.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A loopback HTTP server that gives prepared responses in order. Without one it closes the connection. */
public final class ScriptedServer implements AutoCloseable {
    private final HttpServer server;
    private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    private record Response(int status, String body, String location) {}

    public ScriptedServer() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::serve);
        server.start();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body.replace('"', '\''));
            Response response = responses.poll();
            if (response != null) {
                exchange.getResponseHeaders().add("Location", response.location());
                exchange.sendResponseHeaders(response.status(), 0);
                exchange.getResponseBody().write(response.body().getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Single quotes stand for double ones, here and in {@link #requests}. */
    public ScriptedServer then(int status, String body) {
        responses.add(new Response(status, body.replace('\'', '"'), ""));
        return this;
    }

    void thenRedirect(int status, ScriptedServer target, String path) {
        responses.add(
                new Response(status, "", "http://127.0.0.1:" + target.address().getPort() + path));
    }

    public List<String> requests() {
        return List.copyOf(requests);
    }

    public InetSocketAddress address() {
        return server.getAddress();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
