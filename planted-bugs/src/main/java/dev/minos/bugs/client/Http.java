package dev.minos.bugs.client;

import dev.minos.system.HttpExchange;
import dev.minos.system.HttpExchange.Answer;
import dev.minos.system.internal.minos.MinosClient;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;

/**
 * Requests of one client to one node: one attempt each, and redirects are followed to the leader. Belongs to one thread.
 */
final class Http {
    private final MinosClient client;

    Http(String node, String address, Duration timeout) {
        this.client = new MinosClient(node, HttpExchange.addressOf(URI.create(address)), timeout);
    }

    /** @param headers names and values in turn */
    Answer ask(String method, String path, String body, String... headers) throws IOException {
        ClassicHttpRequest request = new BasicClassicHttpRequest(method, path);
        request.setEntity(new StringEntity(body, StandardCharsets.UTF_8));
        for (int i = 0; i < headers.length; i += 2) {
            request.addHeader(headers[i], headers[i + 1]);
        }
        Answer answer = client.send(request);
        if (answer == null) {
            throw new IOException("too many redirects");
        }
        return answer;
    }

    void close() {
        client.close();
    }
}
