package dev.minos.drivers.driver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.minos.system.EventStream;
import dev.minos.system.internal.spi.EventQueue;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 200 OK", "HTTP/1.1 404 No\r\n", "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n"})
    void aResponseThatEndsWithinItsHeadersIsNone(String response) throws Exception {
        IOException e = assertThrows(IOException.class, () -> answered(InetAddress.getLoopbackAddress(), response));

        assertEquals("connection closed", HttpExchange.reason(e));
        assertFalse(e instanceof HttpExchange.NotSentException);
    }

    @Test
    void theHostHeaderHasAnIpv6AddressInBrackets() throws Exception {
        InetAddress six = InetAddress.getByName("::1");
        assumeTrue(NetworkInterface.getByInetAddress(six) != null, "this machine has no IPv6");

        String request = answered(six, "HTTP/1.1 204 Empty\r\n\r\n");

        assertTrue(request.matches("(?s).*Host: \\[[0:]+1]:\\d+.*"), request);
    }

    /** Returns the request, to which a server has responded with this text before it closed the connection. */
    private static String answered(InetAddress address, String response) throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, address);
                HttpExchange client =
                        new HttpExchange((InetSocketAddress) listener.getLocalSocketAddress(), PATIENCE)) {
            FutureTask<String> request = new FutureTask<>(() -> {
                try (Socket socket = listener.accept()) {
                    String head = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                            .lines()
                            .takeWhile(line -> !line.isEmpty())
                            .collect(Collectors.joining("\n"));
                    socket.getOutputStream().write(response.getBytes(UTF_8));
                    return head;
                }
            });
            new Thread(request, "raw-server").start();
            client.send(get("/"));
            return request.get();
        }
    }

    private static ClassicHttpRequest get(String path) {
        return new BasicClassicHttpRequest("GET", path);
    }
}
