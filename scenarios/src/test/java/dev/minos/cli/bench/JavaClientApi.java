package dev.minos.cli.bench;

import dev.minos.kv.client.Compare;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Op;
import dev.minos.kv.client.Txn;
import dev.minos.kv.client.Watch;
import dev.minos.testbed.minos.NodeCommandLine;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.function.IntPredicate;

/** Minos through one {@link KvClient}, which all clients of the benchmark share, as the threads of an application do. */
final class JavaClientApi implements RegistryApi {
    private static final Duration TTL = Duration.ofHours(1);

    private final KvClient kv;

    JavaClientApi(BenchCluster cluster) {
        kv = KvClient.connect(cluster.nodes().stream()
                .map(node -> "http://" + NodeCommandLine.text(cluster.httpOf(node)))
                .toArray(String[]::new));
    }

    @Override
    public String name() {
        return "Java client";
    }

    @Override
    public Session open(Request request, String node) {
        return switch (request) {
            case PUT -> calling(key -> kv.put("bench-" + key, VALUE) > 0);
            case LINEARIZABLE_READ -> calling(key -> kv.get("bench-" + key).isPresent());
            case TRANSACTION ->
                calling(key -> kv.txn(Txn.when(Compare.absent("lock-" + key)).then(Op.put("bench-" + key, VALUE)))
                        .succeeded());
            case LEASE_GRANT -> calling(key -> kv.grantLease(TTL, null) > 0);
            case LEASE_RENEWAL -> {
                long lease = kv.grantLease(TTL, null);
                yield calling(key -> kv.keepAlive(lease).isPresent());
            }
            case WATCHED_PUT -> watchedPuts("watched/" + UUID.randomUUID());
        };
    }

    static Session calling(IntPredicate call) {
        return new Session() {
            @Override
            public boolean perform(int key) {
                return call.test(key);
            }

            @Override
            public void close() {}
        };
    }

    private Session watchedPuts(String name) {
        Watch watch = kv.watch(name);
        return new Session() {
            @Override
            public boolean perform(int key) throws IOException {
                kv.put(name, VALUE);
                try {
                    return watch.next(BenchCluster.ANSWER).isPresent();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IOException(e);
                }
            }

            @Override
            public void close() {
                watch.close();
            }
        };
    }

    @Override
    public void close() {
        kv.close();
    }
}
