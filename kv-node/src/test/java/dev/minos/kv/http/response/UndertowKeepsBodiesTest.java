package dev.minos.kv.http.response;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.undertow.Undertow;
import io.undertow.server.HttpServerExchange;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Why a long body is never handed to Undertow as it is. */
final class UndertowKeepsBodiesTest {
    private static final int LENGTH = 1 << 20;

    private volatile WeakReference<byte[]> sent = new WeakReference<>(null);

    @Test
    void whatWasSentIsKeptAsLongAsTheConnection() throws IOException {
        assertTrue(isKept((exchange, body) -> exchange.getResponseSender().send(ByteBuffer.wrap(body))));
    }

    @Test
    void ofOursNothingIs() throws IOException {
        assertFalse(isKept((exchange, body) -> Replies.sendBytes(exchange, 200, "text/plain", body)));
    }

    /** Whether a body is still there when its client has read it and keeps the connection. */
    private boolean isKept(BiConsumer<HttpServerExchange, byte[]> sender) throws IOException {
        Undertow server = Undertow.builder()
                .setIoThreads(1)
                .addHttpListener(0, "127.0.0.1")
                .setHandler(exchange -> {
                    byte[] body = new byte[exchange.getRequestPath().equals("/long") ? LENGTH : 1];
                    sent = body.length == LENGTH ? new WeakReference<>(body) : sent;
                    sender.accept(exchange, body);
                })
                .build();
        server.start();
        InetSocketAddress address =
                (InetSocketAddress) server.getListenerInfo().get(0).getAddress();
        try (Socket client = new Socket(address.getAddress(), address.getPort());
                Socket another = new Socket(address.getAddress(), address.getPort())) {
            ask(client, "/long", LENGTH);
            // The server's one thread has put the first exchange away when it answers this.
            ask(another, "/short", 1);
            System.gc();
            return sent.get() != null;
        } finally {
            server.stop();
        }
    }

    private static void ask(Socket socket, String path, int length) throws IOException {
        socket.setSoTimeout(20_000);
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: x\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) socket.getInputStream().read());
        }
        assertTrue(head.toString().contains("Content-Length: " + length + "\r\n"), head.toString());
        assertEquals(length, socket.getInputStream().readNBytes(length).length);
    }
}
