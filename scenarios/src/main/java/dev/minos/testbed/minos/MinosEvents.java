package dev.minos.testbed.minos;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.drivers.driver.HttpExchange;
import dev.minos.kv.client.internal.sse.EventParser;
import dev.minos.system.EventStream;
import dev.minos.system.EventStream.ForgottenException;
import dev.minos.system.EventStream.Told;
import dev.minos.system.internal.spi.EventQueue;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the server-sent events of {@code GET /watch} on a Minos node. The stream stays open while nothing happens, as
 * when the cluster has no leader: what a node sends then is what is to be tested.
 */
public final class MinosEvents {
    /** The node sends something at least every five seconds. */
    private static final Duration SILENCE = Duration.ofSeconds(12);

    private MinosEvents() {}

    /**
     * Begins to watch.
     *
     * @param cursor after which to resume; {@code 0} for everything that is remembered
     * @param exchange which the stream takes over
     */
    public static EventStream open(HttpExchange exchange, String prefix, String cursor) throws IOException {
        ClassicHttpRequest request = new BasicClassicHttpRequest("GET", "/watch?prefix=" + MinosClient.encoded(prefix));
        request.setHeader("Accept", "text/event-stream");
        request.setHeader("Last-Event-ID", cursor);
        try {
            HttpExchange.Streamed response = exchange.stream(request, SILENCE);
            if (response.status() != HttpURLConnection.HTTP_OK) {
                throw response.status() == HttpURLConnection.HTTP_GONE
                        ? new ForgottenException("410: changes after " + cursor + " were compacted")
                        : new IOException("HTTP " + response.status());
            }
            // The node's form of 503 for an event stream.
            String unavailable = response.headers().get("minos-unavailable");
            if (unavailable != null) {
                throw new IOException("the node rejected the watch: " + unavailable);
            }
            return EventQueue.start(sink -> decode(exchange, response.body(), sink), exchange::abort);
        } catch (IOException e) {
            exchange.close();
            throw e;
        }
    }

    private static void decode(HttpExchange exchange, Reader body, EventQueue.Sink sink)
            throws IOException, InterruptedException {
        try (exchange) {
            BufferedReader lines = new BufferedReader(body);
            EventParser parser = new EventParser();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                EventParser.Dispatch complete = parser.accept(line);
                Told told = complete == null ? null : told(complete.lastEventId(), complete.type(), complete.data());
                if (told != null) {
                    sink.put(told);
                }
            }
        } catch (SocketTimeoutException e) {
            throw new IOException("no data for " + SILENCE.toSeconds() + " s", e);
        }
    }

    private static @Nullable Told told(@Nullable String id, String kind, @Nullable String data) throws IOException {
        if (data != null && "error".equals(kind)) {
            throw new ForgottenException("the watch was too slow: " + data);
        }
        if (id == null) {
            return null;
        }
        if (data == null) {
            return new Told(null, "", null, -1, id);
        }
        JsonNode json = MinosClient.JSON.readTree(data);
        return new Told(
                kind,
                json.path("key").asText(),
                json.path("value").textValue(),
                json.path("version").asLong(-1),
                id);
    }
}
