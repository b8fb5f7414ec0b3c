package dev.minos.drivers.zookeeper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * A session that lasts as long as its first connection, to one server. The library would reconnect, and then send calls
 * that were made in the meantime. Thread-safe.
 */
final class ZooKeeperSession {
    /** The server clamps it to its own bounds. The library gives a connection up after two thirds of it in silence. */
    private static final int SESSION_TIMEOUT_MILLIS = 20_000;

    private static final int CLOSE_TIMEOUT_MILLIS = 1_000;

    /** Whether the server accepted the session. */
    private final CompletableFuture<Boolean> established = new CompletableFuture<>();

    private final CountDownLatch closing = new CountDownLatch(1);
    private final ZooKeeper zooKeeper;
    private volatile boolean isLost;
    private volatile boolean isUnauthorized;

    /** Starts to connect. */
    ZooKeeperSession(InetSocketAddress server, Map<String, String> auth) throws IOException {
        if (server.isUnresolved()) {
            throw new IOException("unknown host " + server.getHostString());
        }
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        // Bounds only close(): all other calls are asynchronous.
        config.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, Integer.toString(CLOSE_TIMEOUT_MILLIS));
        // With a name, the address needs no reverse look-up.
        InetAddress host = InetAddress.getByAddress(
                server.getHostString(), server.getAddress().getAddress());
        HostProvider once = new OneConnection(new InetSocketAddress(host, server.getPort()));
        // The library only parses this string; the provider decides where it connects.
        zooKeeper = new ZooKeeper("server:1", SESSION_TIMEOUT_MILLIS, this::changed, false, once, config);
        auth.forEach((scheme, secret) -> zooKeeper.addAuthInfo(scheme, secret.getBytes(StandardCharsets.UTF_8)));
    }

    private void changed(WatchedEvent event) {
        if (event.getState() == KeeperState.SyncConnected) {
            established.complete(true);
        } else {
            if (event.getState() == KeeperState.AuthFailed) {
                isUnauthorized = true;
            }
            lose();
        }
    }

    void lose() {
        isLost = true;
        established.complete(false);
    }

    boolean isLost() {
        return isLost;
    }

    /** The library's handle, once the session is established. */
    ZooKeeper await(long deadlineNanos) throws IOException {
        try {
            if (!established.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS) || isLost) {
                throw new IOException(isUnauthorized ? "the server rejected 'auth'" : "session refused");
            }
            return zooKeeper;
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException("timeout while opening a session", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Ends the session and the library's two threads. Takes at least 100 ms, which the library sleeps. */
    void close() {
        closing.countDown();
        try {
            zooKeeper.close(CLOSE_TIMEOUT_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Gives the library the address once. Only the library's sending thread calls it. */
    private final class OneConnection implements HostProvider {
        private final InetSocketAddress address;
        private boolean isUsed;

        OneConnection(InetSocketAddress address) {
            this.address = address;
        }

        @Override
        public InetSocketAddress next(long spinDelayMillis) {
            if (!isUsed) {
                isUsed = true;
                return address;
            }
            lose();
            try {
                closing.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            // The library treats this like a failed connection attempt, and ends because it is being closed.
            throw new IllegalStateException("the session is not reconnected");
        }

        @Override
        public int size() {
            return 1;
        }

        @Override
        public void onConnected() {}

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return false;
        }
    }
}
