package dev.minos.kv.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.minos.kv.fixture.ConfiguredProxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PeerHttpTest {
    @Test
    void requestsToOtherNodesIgnoreTheProxyOfTheJvm() throws Exception {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
        node.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        node.start();
        int port = node.getAddress().getPort();
        try (ConfiguredProxy proxy = new ConfiguredProxy(port)) {
            PeerHttp peers = new PeerHttp(Runnable::run, null, () -> null);
            HttpRequest request = peers.request("127.0.0.1:" + port, "/key/k")
                    .timeout(Duration.ofSeconds(30))
                    .build();
            HttpResponse<Void> response = peers.client().send(request, HttpResponse.BodyHandlers.discarding());
            assertEquals(204, response.statusCode());
            assertEquals(List.of(), proxy.asked());
        } finally {
            node.stop(0);
        }
    }
}
