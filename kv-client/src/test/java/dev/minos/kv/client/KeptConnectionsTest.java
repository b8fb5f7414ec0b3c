package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What a server does to a connection never changes what is known of a write. */
@Execution(ExecutionMode.CONCURRENT) // waits for deadlines
@Timeout(60)
final class KeptConnectionsTest {
    private static final String DONE = "{\"version\":7}";

    private static ServerSocket server() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private static KvClient client(ServerSocket server) {
        return KvClient.builder("127.0.0.1:" + server.getLocalPort())
                .deadline(Duration.ofSeconds(3))
                .build();
    }

    /** Reads the head of a request, and responds. */
    private static void respond(Socket socket, int status, String json) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        assertTrue(in.lines().takeWhile(line -> !line.isEmpty()).count() > 0);
        String head =
                "HTTP/1.1 " + status + " \r\nMinos-Node: n1\r\nContent-Type: application/json\r\nContent-Length: ";
        socket.getOutputStream().write((head + json.length() + "\r\n\r\n" + json).getBytes(StandardCharsets.UTF_8));
    }

    /** Leaves the client with a kept connection that the server has closed. */
    private static void serveOneAndClose(ServerSocket server, KvClient client) throws IOException {
        CompletableFuture<Long> put = client.async().put("a", "");
        try (Socket socket = server.accept()) {
            respond(socket, 200, DONE);
            assertEquals(7, put.join());
        }
    }

    @Test
    void aWriteAfterTheServerHasGoneFailsDefinitely() throws IOException {
        ServerSocket server = server();
        try (KvClient client = client(server)) {
            try (server) {
                serveOneAndClose(server, client);
            }
            assertThrows(UnavailableException.class, () -> client.put("a", ""));
        }
    }

    @Test
    void aRefusalAfterAClosedConnectionIsDefinite() throws IOException {
        try (ServerSocket server = server();
                KvClient client = client(server)) {
            serveOneAndClose(server, client);
            CompletableFuture<Long> put = client.async().put("a", "");
            try (Socket socket = server.accept()) {
                respond(socket, 403, "{\"error\":\"forbidden\",\"definite\":true}");
                assertInstanceOf(RequestRefusedException.class, failureOf(put));
            }
        }
    }

    @Test
    void aKeptConnectionThatClosesAfterTheRequestLeavesTheWriteIndeterminate() throws IOException {
        ServerSocket server = server();
        try (KvClient client = client(server)) {
            CompletableFuture<Long> put = client.async().put("a", "");
            try (server;
                    Socket socket = server.accept()) {
                respond(socket, 200, DONE);
                put.join();
                put = client.async().put("a", "");
                assertEquals('P', socket.getInputStream().read());
            }
            assertInstanceOf(UnknownOutcomeException.class, failureOf(put));
        }
    }

    @Test
    void aRefusalIsReadAlthoughTheServerTookOnlyPartOfTheBody() throws IOException {
        try (ServerSocket server = server();
                KvClient client = client(server)) {
            CompletableFuture<Long> put = client.async().put("a", "v".repeat(16 << 20));
            try (Socket socket = server.accept()) {
                respond(socket, 413, "{\"error\":\"too_large\",\"definite\":true}");
            }
            assertInstanceOf(RequestRefusedException.class, failureOf(put));
        }
    }

    @Test
    void aServerThatReadsNothingDoesNotHoldTheCallerBeyondTheDeadline() throws IOException {
        try (ServerSocket server = server();
                KvClient client = client(server)) {
            assertThrows(UnknownOutcomeException.class, () -> client.put("a", "v".repeat(16 << 20)));
        }
    }

    private static @Nullable Throwable failureOf(CompletableFuture<Long> put) {
        return assertThrows(CompletionException.class, put::join).getCause();
    }
}
