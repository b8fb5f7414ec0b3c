package dev.minos.kv.http.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.undertow.Undertow;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class BodyReaderTest {
    /** What a server answers before it closes the connection. */
    private static String answer(boolean kept, Duration patience, String request) throws IOException {
        Undertow server = Undertow.builder()
                .addHttpListener(0, "127.0.0.1")
                .setHandler(exchange -> BodyReader.read(exchange, 100, kept, patience, body -> {
                    exchange.setPersistent(false);
                    exchange.getResponseSender().send("had " + body.length);
                }))
                .build();
        server.start();
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(20_000);
            socket.connect((InetSocketAddress) server.getListenerInfo().get(0).getAddress());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        } finally {
            server.stop();
        }
    }

    @Test
    void whoStopsInTheMiddleIsNotWaitedForForEver() throws IOException {
        String answer =
                answer(true, Duration.ofMillis(50), "PUT /key/a HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\nhalf");
        assertTrue(answer.startsWith("HTTP/1.1 408 "), answer);
        assertTrue(answer.contains("\"definite\":true"), answer);
    }

    @Test
    void aBodyThatMeansNothingIsNotKept() throws IOException {
        String request = "GET /health HTTP/1.1\r\nHost: x\r\nContent-Length: 4\r\n\r\nbody";
        assertEquals("had 0", answer(false, Duration.ofMinutes(1), request).replaceFirst("(?s).*\r\n\r\n", ""));
        assertEquals("had 4", answer(true, Duration.ofMinutes(1), request).replaceFirst("(?s).*\r\n\r\n", ""));
    }
}
