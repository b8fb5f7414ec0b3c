package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientThreads;
import dev.minos.kv.client.internal.call.ConnectQueue;
import dev.minos.kv.client.internal.call.Connections;
import dev.minos.kv.client.internal.call.Endpoints;
import dev.minos.kv.client.internal.call.ExpectedCluster;
import dev.minos.kv.client.internal.call.Lanes;
import dev.minos.kv.client.internal.call.Settings;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** What the calls, leases and watches of one client share, and the order in which it ends. Any thread. */
final class ClientContext {
    private static final int CALLS_AT_ONCE = 128;
    private static final int RENEWALS_AT_ONCE = 64;
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(5);

    final Settings settings;
    final ClientThreads threads = new ClientThreads();
    final Connections http;
    final Endpoints endpoints;
    final ExpectedCluster expected;
    final Lanes lanes = new Lanes();
    final CallQueue calls = new CallQueue(CALLS_AT_ONCE, threads);
    final CallQueue renewals = new CallQueue(RENEWALS_AT_ONCE, threads);
    final Leases leases;

    private final Map<URI, ConnectQueue> connectQueues = new ConcurrentHashMap<>();
    private final Set<Watch> watches = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    /** @param tls null for the JDK's default */
    ClientContext(Settings settings, @Nullable SSLContext tls, Duration connectTimeout) {
        this.settings = settings;
        this.http = new Connections(tls, connectTimeout, threads);
        this.endpoints = new Endpoints(settings.endpoints());
        this.expected = new ExpectedCluster(settings, http, endpoints);
        this.leases = new Leases(new AsyncKvClient(this, AsyncKvClient.Mode.RENEWAL), threads);
    }

    ConnectQueue connectQueue(URI origin) {
        return connectQueues.computeIfAbsent(origin, unused -> new ConnectQueue(threads));
    }

    /** Makes a watch end with the client. */
    void add(Watch watch) {
        watches.add(watch);
        requireOpen();
    }

    void remove(Watch watch) {
        watches.remove(watch);
    }

    boolean isClosed() {
        return isClosed;
    }

    void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the client is closed");
        }
    }

    /** Accepted writes end before the leases are released, because a lock may be guarding them. */
    void close() {
        isClosed = true;
        watches.forEach(Watch::close);
        calls.awaitEmpty(CLOSE_PATIENCE);
        leases.close();
        http.close();
        calls.awaitEmpty(Duration.ofSeconds(1));
        threads.close();
    }
}
