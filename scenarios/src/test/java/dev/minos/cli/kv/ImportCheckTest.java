package dev.minos.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.KvClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ImportCheckTest {
    private final AtomicInteger requests = new AtomicInteger();

    /** As a node answers a token with the prefixes app- and b. */
    private void answer(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        boolean covered = exchange.getRequestURI().toString().matches("/key(/|\\?.*prefix=)(app-|b).*");
        boolean lists = exchange.getRequestMethod().equals("GET");
        String error = "{\"error\":\"%s\",\"message\":\"no\",\"definite\":true}";
        byte[] body = (!covered
                        ? error.formatted("forbidden")
                        : lists ? "{\"keys\":[],\"more\":false,\"index\":1}" : error.formatted("condition_failed"))
                .getBytes(UTF_8);
        try (exchange) {
            exchange.getResponseHeaders().set("Minos-Node", "n1");
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(!covered ? 403 : lists ? 200 : 412, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static ExportReader.Item item(int line, String key) {
        return new ExportReader.Item(line, Bytes.of(key), Bytes.of("v"), null, 0, false);
    }

    @Test
    void aKeyOutsideTheTokensPrefixesIsFoundWithAFewRequests() throws IOException {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", this::answer);
        node.start();
        try (KvClient client = KvClient.connect("127.0.0.1:" + node.getAddress().getPort())) {
            ImportCheck check = new ImportCheck(client);
            for (int line = 1; line <= 1000; line++) {
                check.check(item(line, (line % 2 == 0 ? "app-" : "b") + line));
            }

            ImportCheck.Refused refused =
                    assertThrows(ImportCheck.Refused.class, () -> check.check(item(1001, "apple")));

            assertEquals(1001, refused.line);
            assertFalse(refused.invalid);
            assertTrue(requests.get() < 15, requests + " requests");
        } finally {
            node.stop(0);
        }
    }
}
