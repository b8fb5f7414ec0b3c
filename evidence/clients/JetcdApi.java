package dev.minos.cli.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/** etcd through one jetcd client. It talks only to the leader, which spares etcd the forwarding of requests. */
final class JetcdApi implements RegistryApi {
    private static final long TTL_SECONDS = 3600;
    private static final ByteSequence BYTES = bytes(VALUE);

    private final Client client;
    private final KV kv;

    JetcdApi(BenchCluster cluster) throws IOException, InterruptedException {
        client = Client.builder()
                .endpoints("http://127.0.0.1:" + cluster.httpOf(cluster.awaitLeader()).getPort())
                .build();
        kv = client.getKVClient();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    @Override
    public String name() {
        return "jetcd";
    }

    CompletableFuture<?> put(int key) {
        return kv.put(bytes("bench-" + key), BYTES);
    }

    @Override
    public Session open(Request request, String node) {
        return switch (request) {
            case PUT -> JavaClientApi.calling(key -> put(key).join() != null);
            case LINEARIZABLE_READ -> JavaClientApi.calling(key -> kv.get(bytes("bench-" + key)).join().getCount() > 0);
            case TRANSACTION -> JavaClientApi.calling(this::transaction);
            case LEASE_GRANT -> JavaClientApi.calling(key -> grant() != 0);
            case LEASE_RENEWAL -> {
                long lease = grant();
                yield JavaClientApi.calling(key -> client.getLeaseClient().keepAliveOnce(lease).join().getTTL() > 0);
            }
            case WATCHED_PUT -> watchedPuts(bytes("watched/" + UUID.randomUUID()));
        };
    }

    private long grant() {
        return client.getLeaseClient().grant(TTL_SECONDS).join().getID();
    }

    private boolean transaction(int key) {
        return kv.txn()
                .If(new Cmp(bytes("lock-" + key), Cmp.Op.EQUAL, CmpTarget.version(0)))
                .Then(Op.put(bytes("bench-" + key), BYTES, PutOption.DEFAULT))
                .commit()
                .join()
                .isSucceeded();
    }

    /** One lease serves all acquisitions of a thread, which is the cheapest use of etcd's locks. */
    IntPredicate locker() {
        long lease = grant();
        return key -> {
            ByteSequence held = client.getLockClient().lock(bytes("locks/one"), lease).join().getKey();
            return client.getLockClient().unlock(held).join() != null;
        };
    }

    private Session watchedPuts(ByteSequence name) {
        Semaphore responses = new Semaphore(0);
        WatchOption confirmed = WatchOption.builder().withCreateNotify(true).build();
        Watch.Watcher watcher = client.getWatchClient().watch(name, confirmed, response -> responses.release());
        responses.acquireUninterruptibly();
        return new Session() {
            @Override
            public boolean perform(int key) throws IOException {
                kv.put(name, BYTES).join();
                try {
                    return responses.tryAcquire(10, TimeUnit.SECONDS);
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }

            @Override
            public void close() {
                watcher.close();
            }
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
