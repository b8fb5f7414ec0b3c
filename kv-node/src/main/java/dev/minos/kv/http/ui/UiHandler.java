package dev.minos.kv.http.ui;

import dev.minos.kv.http.access.BodyReader;
import dev.minos.kv.http.request.Route;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.raft.RaftNode;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HttpString;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Serves the files of the page at {@code /ui}. They hold no data, so they need no token. Called on I/O threads. */
public final class UiHandler {
    private static final Pattern PATH = Pattern.compile("/ui(?:/([a-z]+\\.(?:js|css|svg))?)?");
    /** What a Content-Security-Policy can name, which leaves out IPv6 addresses. */
    private static final Pattern SOURCE = Pattern.compile("https?://[a-z0-9.-]+(:[0-9]+)?");

    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    private UiHandler() {}

    /** Whether the request is for the page, and is being served. */
    public static boolean serve(HttpServerExchange exchange, String path, Origins origins, RaftNode raft) {
        Matcher file = path.startsWith("/ui") ? PATH.matcher(path) : null;
        if (file == null || !file.matches() || !Route.methodOf(exchange).equals("GET")) {
            return false;
        }
        BodyReader.leave(exchange);
        String name = file.group(1) == null ? "index.html" : file.group(1);
        String members = origins.ofMembers(raft).stream()
                .filter(SOURCE.asMatchPredicate())
                .map(origin -> " " + origin)
                .collect(Collectors.joining());
        exchange.getResponseHeaders()
                .put(
                        new HttpString("Content-Security-Policy"),
                        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; base-uri 'none';"
                                + " form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script';"
                                + " trusted-types 'none'; connect-src 'self'" + members)
                .put(new HttpString("X-Content-Type-Options"), "nosniff")
                .put(new HttpString("Referrer-Policy"), "no-referrer");
        exchange.dispatch(exchange.getConnection().getWorker(), () -> send(exchange, name));
        return true;
    }

    private static void send(HttpServerExchange exchange, String name) {
        try (InputStream in = UiHandler.class.getResourceAsStream("/dev/minos/kv/http/ui/" + name)) {
            if (in == null) {
                Replies.sendError(exchange, 404, "no_such_path", "no such path: /ui/" + name, true);
            } else {
                String type = TYPES.get(name.substring(name.indexOf('.') + 1));
                Replies.sendBytes(exchange, 200, type + "; charset=utf-8", in.readAllBytes());
            }
        } catch (IOException e) {
            Replies.sendError(exchange, 500, "internal", "cannot read " + name + ": " + e.getMessage(), true);
        }
    }
}
