package dev.minos.system.described.internal.file;

import static dev.minos.system.described.internal.file.Fields.named;

import dev.minos.system.PemTls;
import dev.minos.system.Port;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Reads {@code endpoints} and {@code tls}, which describe a cluster that is already running. */
public final class EndpointReader {
    /** The one port of such a node. */
    public static final List<Port> PORTS = List.of(Port.client("http"));
    /** The placeholders that describe such a node. */
    public static final List<String> PLACEHOLDERS = List.of("id", "host", "http", "http-port");

    private EndpointReader() {}

    public static Map<String, InetSocketAddress> endpoints(YamlMap yaml) {
        Map<String, InetSocketAddress> endpoints =
                named(yaml, "endpoints", key -> endpoint(yaml.map("endpoints"), key));
        if (endpoints.isEmpty()) {
            throw yaml.mistake("endpoints", "List at least one endpoint.");
        }
        return endpoints;
    }

    private static InetSocketAddress endpoint(YamlMap map, String node) {
        String text = map.text(node);
        int colon = text.lastIndexOf(':');
        String port = text.substring(colon + 1);
        if (colon < 1 || text.contains("/") || !port.matches("\\d{1,5}") || Integer.parseInt(port) > 65535) {
            throw map.mistake(node, "'" + text + "' is not a valid address: write host:port.");
        }
        return new InetSocketAddress(text.substring(0, colon), Integer.parseInt(port));
    }

    /** HTTPS is for clusters that are there: nodes that are started here are asked on this machine. */
    public static SSLContext tls(YamlMap yaml) {
        if (!yaml.has("endpoints")) {
            throw yaml.mistake("tls", "'tls' applies only to an external cluster ('endpoints').");
        }
        YamlMap files = yaml.map("tls").allowing(List.of("ca", "cert", "key"));
        try {
            return new PemTls(file(files, "ca"), file(files, "cert"), file(files, "key")).context();
        } catch (IOException | IllegalArgumentException e) {
            throw yaml.mistake("tls", "'tls' cannot be used: " + e.getMessage());
        }
    }

    private static @Nullable Path file(YamlMap files, String key) {
        return files.has(key) ? Path.of(files.text(key)) : null;
    }
}
