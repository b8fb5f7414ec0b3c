package dev.minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.support.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/** One end of a connection, and what its program has seen. Each byte encodes its position. Belongs to one thread. */
final class ObservedSocket {
    static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int PERIOD = 251;

    private final SocketChannel channel;
    private int sent;
    private int received;
    private boolean hasEnded;
    private boolean wasReset;

    ObservedSocket(SocketChannel channel) throws IOException {
        this.channel = channel;
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
    }

    /** Returns false after an error. */
    boolean write(int count) {
        if (channel.socket().isOutputShutdown()) {
            return false; // Java would hide a pending reset behind an exception of its own.
        }
        byte[] bytes = new byte[count];
        for (int i = 0; i < count; i++) {
            bytes[i] = (byte) ((sent + i) % PERIOD);
        }
        try {
            sent += channel.write(ByteBuffer.wrap(bytes));
            return true;
        } catch (IOException e) {
            // The kernel reports a reset once, to the first read or write.
            wasReset |= String.valueOf(e.getMessage()).contains("reset");
            return false;
        }
    }

    boolean writesUntilAnError() {
        return Waiting.until(() -> !write(2), PATIENCE);
    }

    /** A connected channel is selected for connecting only if it has an error. */
    boolean awaitError() {
        return Waiting.until(
                () -> {
                    try {
                        return isReady(SelectionKey.OP_CONNECT, PATIENCE);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                PATIENCE);
    }

    /** Writes until the buffers on the way are full. */
    void flood() throws IOException {
        while (isReady(SelectionKey.OP_WRITE, Duration.ofMillis(30))) {
            assertTrue(write(64 * 1024));
        }
    }

    /** Includes the end of the stream, if the peer has sent it. */
    void readAllFrom(ObservedSocket peer) throws IOException {
        boolean ends = !peer.isOpen() || peer.channel.socket().isOutputShutdown();
        do {
            read();
        } while (!hasEnded && (ends || isBehind(peer)) && isReady(SelectionKey.OP_READ, PATIENCE));
    }

    private void read() {
        ByteBuffer bytes = ByteBuffer.allocate(4096);
        try {
            hasEnded |= channel.read(bytes) < 0;
        } catch (IOException reset) {
            hasEnded = true;
            wasReset = true;
        }
        for (int i = 0; i < bytes.position(); i++) {
            assertEquals((byte) (received++ % PERIOD), bytes.get(i));
        }
    }

    void awaitUnreadBytes() throws IOException {
        assertTrue(isReady(SelectionKey.OP_READ, PATIENCE), "no byte arrived");
    }

    private boolean isReady(int operation, Duration patience) throws IOException {
        try (Selector selector = Selector.open()) {
            channel.register(selector, operation);
            return selector.select(patience.toMillis()) > 0;
        }
    }

    void halfClose() throws IOException {
        channel.shutdownOutput();
    }

    void resetOnClose() throws IOException {
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
    }

    void close() throws IOException {
        channel.close();
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    boolean isBehind(ObservedSocket peer) {
        return received < peer.sent;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    int received() {
        return received;
    }

    String ending() {
        return wasReset ? "reset" : hasEnded ? "end of stream" : "open";
    }
}
