package dev.minos.kv.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The names under which a node on loopback serves without tokens. */
final class HostIT {
    @Test
    void onlyAddressesLocalhostAndAllowedNamesAreServed(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1, "--allowed-hosts", "Proxy.example,kv")) {
            cluster.put("k", "private");
            URI node = cluster.uri("n1", "/");
            for (String host : List.of("127.0.0.1:1", "[::1]:1", "10.1.2.3", "LOCALHOST", "proxy.Example:443", "kv")) {
                String response = get(node, "/key/k", host);
                assertTrue(response.contains("private"), response);
            }
            for (String host : List.of("site.example", "localhost.site.example:1", "127.0.0.1.site.example", "kv.")) {
                for (String path : List.of("/key/k", "/v1/kv/k?raw", "/backup", "/status", "/ui")) {
                    String response = get(node, path, host);
                    assertTrue(response.startsWith("HTTP/1.1 403") && response.contains("--allowed-hosts"), response);
                    assertFalse(response.contains("private"), response);
                }
            }
        }
    }

    private static String get(URI node, String path, String host) throws IOException {
        try (Socket socket = new Socket(node.getHost(), node.getPort())) {
            socket.setSoTimeout(20_000);
            String request = "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
