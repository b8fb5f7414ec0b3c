package dev.minos.drivers.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import dev.minos.system.EventStream;
import dev.minos.system.internal.spi.EventQueue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HttpExchangeTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final AtomicInteger requests = new AtomicInteger();
    private HttpServer server;
    private HttpExchange exchange;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", call -> {
            requests.incrementAndGet();
            switch (call.getRequestURI().getPath()) {
                case "/endless" -> {
                    call.sendResponseHeaders(200, 0);
                    call.getResponseBody().write('a');
                    call.getResponseBody().flush();
                }
                case "/empty" -> call.sendResponseHeaders(204, -1);
                default -> call.close();
            }
        });
        server.start();
        exchange = new HttpExchange(server.getAddress(), PATIENCE);
    }

    @AfterEach
    void stop() {
        exchange.close();
        server.stop(0);
    }

    @Test
    void aRequestWithoutAResponseCountsAsSent() {
        IOException e = assertThrows(IOException.class, () -> exchange.stream(get("/dropped"), Duration.ZERO));
        assertFalse(e instanceof HttpExchange.NotSentException);
        assertEquals(1, requests.get());
    }

    @Test
    void anAbortedExchangeSendsNothing() throws IOException {
        assertEquals(204, exchange.send(get("/empty")).status());
        exchange.abort();
        assertThrows(HttpExchange.NotSentException.class, () -> exchange.send(get("/empty")));
        assertEquals(1, requests.get());
    }

    @Test
    void aStreamEndsAfterTooLongASilence() throws IOException {
        HttpExchange.Streamed response = exchange.stream(get("/endless"), Duration.ofMillis(20));
        assertThrows(SocketTimeoutException.class, () -> response.body().skip(2));
    }

    @Test
    void closingAQueueEndsTheBlockedReadOfItsDecoder() throws Exception {
        HttpExchange.Streamed response = exchange.stream(get("/endless"), Duration.ZERO);
        CompletableFuture<String> end = new CompletableFuture<>();
        EventQueue.Decoder decoder = sink -> {
            sink.put(new EventStream.Told(
                    "put", Character.toString(response.body().read()), null, 1, "1"));
            try {
                end.complete("read " + response.body().read());
            } catch (IOException e) {
                end.complete(HttpExchange.reason(e));
            }
        };
        try (EventQueue queue = EventQueue.start(decoder, exchange::abort)) {
            assertEquals(new EventStream.Told("put", "a", null, 1, "1"), queue.next(PATIENCE));
        }
        assertEquals("connection closed", end.get(1, TimeUnit.MINUTES));
    }

    private static ClassicHttpRequest get(String path) {
        return new BasicClassicHttpRequest("GET", path);
    }
}
