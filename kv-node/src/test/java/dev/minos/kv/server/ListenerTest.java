package dev.minos.kv.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.http.access.Metrics;
import dev.minos.kv.memory.Capacity;
import dev.minos.kv.pem.TestKeys;
import dev.minos.kv.security.Tls;
import dev.minos.kv.server.Admission.Priority;
import dev.minos.testing.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The path of a request names its priority. */
@Timeout(120)
final class ListenerTest {
    /** It has 96 connections, of which clients may keep 80, and 64 may wait. */
    private final Admission admission = new Admission(new Capacity(3 << 20, 1024, 2, 1));

    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void eachKindOfRequestLeavesRoomForTheMoreImportantOnes() throws Exception {
        try (Listener listener = start(null)) {
            for (int i = 0; i < 64; i++) {
                send(connect(listener), Priority.WAITING);
            }
            awaitMetric("minos_waiting_requests 64.0");
            assertEquals("503 closed", ask(connect(listener), Priority.WAITING));
            for (int i = 0; i < 16; i++) {
                assertEquals("200", ask(connect(listener), Priority.CLIENT));
            }
            Socket established = sockets.get(sockets.size() - 1);
            for (int i = 0; i < 8; i++) {
                assertEquals("200", ask(connect(listener), Priority.FORWARDED));
            }
            assertEquals("503 closed", ask(connect(listener), Priority.FORWARDED));
            assertEquals("503 closed", ask(connect(listener), Priority.CLIENT));
            assertEquals("200 closed", ask(connect(listener), Priority.OPERATOR));
            assertEquals("200", ask(connect(listener), Priority.NODE));
            assertEquals("200", ask(connect(listener), Priority.HEALTH));
            assertEquals("200", ask(established, Priority.CLIENT));
            awaitMetric("minos_refusals_total{reason=\"waiting\"} 1.0");
            awaitMetric("minos_refusals_total{reason=\"connections\"} 2.0");
        }
    }

    @Test
    void silentConnectionsAreEvictedWithAStatusAndEstablishedOnesStay() throws Exception {
        try (Listener listener = start(null)) {
            Socket established = connect(listener);
            assertEquals("200", ask(established, Priority.CLIENT));
            Socket silent = connect(listener);
            // Only the oldest are evicted, and the other I/O thread could register later connections first.
            awaitMetric("minos_connections 2.0");
            for (int i = 0; i < 120; i++) {
                connect(listener);
            }
            assertEquals("503 closed", response(silent));
            assertEquals("200", ask(connect(listener), Priority.HEALTH));
            assertEquals("200", ask(established, Priority.CLIENT));
            disconnect();
            awaitMetric("minos_connections 0.0");
        }
    }

    /** The JDK serves Ed25519, and BoringSSL the others. */
    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA", "Ed25519"})
    void stalledHandshakesKeepNoClientOut(String algorithm, @TempDir Path directory) throws Exception {
        Tls tls = selfSigned(algorithm, directory);
        SSLEngine client = tls.client().createSSLEngine();
        client.setUseClientMode(true);
        byte[] hello = new byte[32 << 10];
        int length = client.wrap(ByteBuffer.allocate(0), ByteBuffer.wrap(hello)).bytesProduced();
        try (Listener listener = start(tls)) {
            for (int sent : List.of(0, 3, length / 2, length)) {
                connect(listener).getOutputStream().write(hello, 0, sent);
            }
            send(connect(listener), Priority.CLIENT);
            for (String protocol : List.of("TLSv1.3", "TLSv1.2")) {
                // Many names make a ClientHello that is too long for the first read.
                for (int names : List.of(0, 50)) {
                    SSLSocket socket =
                            (SSLSocket) connect(listener, tls.client().getSocketFactory());
                    SSLParameters parameters = new SSLParameters(null, new String[] {protocol});
                    parameters.setApplicationProtocols(IntStream.range(0, names)
                            .mapToObj(i -> "x".repeat(100) + i)
                            .toArray(String[]::new));
                    socket.setSSLParameters(parameters);
                    assertEquals("200", ask(socket, Priority.CLIENT));
                    assertEquals("200", ask(socket, Priority.CLIENT));
                }
            }
            Socket half = sockets.get(2);
            half.getOutputStream().write(hello, length / 2, length - length / 2);
            assertEquals(22, half.getInputStream().read(), "the type of a handshake record");
            disconnect();
            awaitMetric("minos_connections 0.0");
        }
    }

    @Test
    void aConnectionWithASlotDoesNotWaitForTheLock() throws Exception {
        try (Listener listener = start(null)) {
            Socket established = connect(listener);
            assertEquals("200", ask(established, Priority.CLIENT));
            synchronized (admission) {
                assertEquals("200", ask(established, Priority.CLIENT));
            }
        }
    }

    @Test
    void boringSslOffersACipherSuiteOfTheJdkThatNettyOmits(@TempDir Path directory) throws Exception {
        Tls tls = selfSigned("EC", directory);
        try (Listener listener = start(tls)) {
            SSLSocket socket = (SSLSocket) connect(listener, tls.client().getSocketFactory());
            socket.setEnabledCipherSuites(new String[] {"TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256"});
            assertEquals("200", ask(socket, Priority.CLIENT));
        }
    }

    private static Tls selfSigned(String algorithm, Path directory) throws Exception {
        TestKeys keys = TestKeys.of(algorithm);
        Path pem = TestKeys.write(
                directory.resolve("node.pem"), keys.certificate(), keys.pair().getPrivate());
        return new Tls(pem, pem, pem);
    }

    private Listener start(@Nullable Tls tls) throws IOException {
        return Listener.start(new InetSocketAddress("127.0.0.1", 0), tls, admission, exchange -> {
            Priority priority = Priority.valueOf(exchange.getRequestPath().substring(1));
            if (admission.admit(exchange, priority) != null) {
                exchange.setStatusCode(503);
            } else if (priority == Priority.WAITING) {
                exchange.dispatch(Runnable::run, () -> {});
            }
        });
    }

    private Socket connect(Listener listener) throws IOException {
        return connect(listener, SocketFactory.getDefault());
    }

    private Socket connect(Listener listener, SocketFactory factory) throws IOException {
        Socket socket = factory.createSocket("127.0.0.1", listener.address().getPort());
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        return socket;
    }

    private static void send(Socket socket, Priority priority) throws IOException {
        socket.getOutputStream().write(("GET /" + priority + " HTTP/1.1\r\nHost: node\r\n\r\n").getBytes(US_ASCII));
    }

    private static String ask(Socket socket, Priority priority) throws IOException {
        send(socket, priority);
        return response(socket);
    }

    private static String response(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            assertTrue(next >= 0, "the connection ended after: " + head);
            head.append((char) next);
        }
        return head.substring(9, 12) + (head.indexOf("Connection: close") < 0 ? "" : " closed");
    }

    private void awaitMetric(String line) {
        Metrics metrics = new Metrics(null, null);
        metrics.include(admission::metrics);
        Await.until(line, () -> new String(metrics.text(List.of()), US_ASCII).contains(line));
    }
}
