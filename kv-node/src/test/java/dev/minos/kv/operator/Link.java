package dev.minos.kv.operator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.minos.kv.fixture.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/**
 * A TCP proxy before one node's Raft port, which can be narrow and can hold messages back. It does only what a network can:
 * the node gets a prefix of each connection's bytes, in order. A held connection stays open at the node after its sender has
 * given it up or died, and new connections pass it. Any thread.
 */
final class Link implements AutoCloseable {
    static final int WIDE = Integer.MAX_VALUE;

    private static final int PIECE_BYTES = 4096;
    private static final int MOST_HELD_PIECES = 1024;

    /** What a sender writes later is lost. That includes its cancellation, on which the node would drop the messages. */
    private static final Duration HELD_SPAN = Duration.ofMillis(500);

    /** Each chunk names its file. */
    private static final Pattern CHUNK = Pattern.compile("snapshot\\.\\d+_\\d+");

    private final ServerSocket server = new ServerSocket();
    private final InetSocketAddress target;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean holdsNextChunk = new AtomicBoolean();
    private final AtomicLong carriedBytes = new AtomicLong();
    private final AtomicLong freeAtNanos = new AtomicLong(System.nanoTime());
    private volatile int bytesPerSecond = WIDE;

    Link(String raft) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        target = new InetSocketAddress(loopback, Integer.parseInt(raft.substring(raft.indexOf(':') + 1)));
        // A large buffer would let a sender believe that the link is wide.
        server.setReceiveBufferSize(32 << 10);
        server.bind(new InetSocketAddress(loopback, FreePorts.next()));
        inOwnThread(this::accept);
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** All connections share the rate. Replies are not limited. */
    void limit(int bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    int bytesPerSecond() {
        return bytesPerSecond;
    }

    /** All that the node has been given, apart from late messages. */
    long carriedBytes() {
        return carriedBytes.get();
    }

    void holdOpenConnections() {
        connections.forEach(Connection::hold);
    }

    /** Holds the next connection with a chunk of a snapshot, from that chunk on. */
    void holdNextChunk() {
        holdsNextChunk.set(true);
    }

    void holdNoMore() {
        holdsNextChunk.set(false);
    }

    /** Returns the number of bytes, which is 0 if the node has restarted since they were held. */
    long deliverHeld() {
        return connections.stream().mapToLong(Connection::deliver).sum();
    }

    private void accept() {
        try {
            while (true) {
                Connection connection = new Connection(server.accept());
                connections.add(connection);
                inOwnThread(connection::carryRequests);
            }
        } catch (IOException closed) {
            connections.forEach(Connection::close);
        }
    }

    private void awaitTurn(int bytes) {
        long nanos = bytes * 1_000_000_000L / bytesPerSecond;
        long due = freeAtNanos.updateAndGet(free -> Math.max(free, System.nanoTime()) + nanos);
        while (bytesPerSecond != WIDE && due - System.nanoTime() > 0) {
            LockSupport.parkNanos(due - System.nanoTime());
        }
    }

    private static void inOwnThread(Runnable work) {
        Thread thread = new Thread(work, "link");
        thread.setDaemon(true);
        thread.start();
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException broken) {
            // It carries nothing more either way.
        }
    }

    @Override
    public void close() {
        closeQuietly(server);
    }

    private final class Connection {
        private final Socket sender;
        private final Socket node = new Socket();
        private final List<byte[]> held = new ArrayList<>();
        private long firstHeldNanos;
        private boolean hasLostBytes;
        private volatile boolean isHeld;

        Connection(Socket sender) {
            this.sender = sender;
        }

        void hold() {
            isHeld = true;
        }

        void carryRequests() {
            try {
                node.connect(target, 5_000);
                node.setTcpNoDelay(true);
                sender.setTcpNoDelay(true);
                inOwnThread(this::carryReplies);
                InputStream in = sender.getInputStream();
                byte[] buffer = new byte[PIECE_BYTES];
                for (int size = in.read(buffer); size > 0; size = in.read(buffer)) {
                    carry(Arrays.copyOf(buffer, size));
                }
            } catch (IOException ended) {
                // As at the end of the stream.
            }
            if (!isHeld || !node.isConnected()) {
                close();
            }
        }

        private void carry(byte[] piece) throws IOException {
            if (holdsNextChunk.get()
                    && CHUNK.matcher(new String(piece, ISO_8859_1)).find()
                    && holdsNextChunk.getAndSet(false)) {
                hold();
            }
            if (isHeld) {
                keep(piece);
            } else {
                awaitTurn(piece.length);
                carriedBytes.addAndGet(piece.length);
                node.getOutputStream().write(piece);
            }
        }

        private synchronized void keep(byte[] piece) {
            if (held.isEmpty()) {
                firstHeldNanos = System.nanoTime();
            }
            hasLostBytes |= held.size() == MOST_HELD_PIECES || System.nanoTime() - firstHeldNanos > HELD_SPAN.toNanos();
            if (!hasLostBytes) {
                held.add(piece);
            }
        }

        synchronized long deliver() {
            long bytes = 0;
            try {
                for (byte[] piece : held) {
                    hasLostBytes = true;
                    node.getOutputStream().write(piece);
                    bytes += piece.length;
                }
            } catch (IOException ended) {
                close();
            }
            held.clear();
            return bytes;
        }

        private void carryReplies() {
            try {
                InputStream in = node.getInputStream();
                byte[] buffer = new byte[PIECE_BYTES];
                for (int size = in.read(buffer); size > 0; size = in.read(buffer)) {
                    if (!isHeld) {
                        sender.getOutputStream().write(buffer, 0, size);
                    }
                }
            } catch (IOException ended) {
                // As at the end of the stream.
            }
            close();
        }

        void close() {
            closeQuietly(sender);
            closeQuietly(node);
            connections.remove(this);
        }
    }
}
