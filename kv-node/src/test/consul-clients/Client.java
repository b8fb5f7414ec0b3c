import com.orbitz.consul.Consul;
import com.orbitz.consul.KeyValueClient;
import com.orbitz.consul.SessionClient;
import com.orbitz.consul.cache.KVCache;
import com.orbitz.consul.model.kv.ImmutableOperation;
import com.orbitz.consul.model.kv.Value;
import com.orbitz.consul.model.session.ImmutableSession;
import com.orbitz.consul.option.ImmutablePutOptions;
import com.orbitz.consul.option.PutOptions;
import com.orbitz.consul.option.QueryOptions;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;

/** Uses Orbitz's consul-client against the address in CONSUL_HTTP_ADDR. Passes on a real Consul and on a node. */
public final class Client {
    private final KeyValueClient kv;
    private final SessionClient sessions;

    private Client(Consul consul) {
        kv = consul.keyValueClient();
        sessions = consul.sessionClient();
    }

    public static void main(String[] args) throws Exception {
        Consul consul = Consul.builder()
                .withUrl("http://" + System.getenv("CONSUL_HTTP_ADDR"))
                .withReadTimeoutMillis(60_000)
                .build();
        try {
            expect(consul.statusClient().getPeers().contains(consul.statusClient().getLeader()), true);
            expect(consul.agentClient().getAgent().getConfig().getDatacenter(), "dc1");
            Client client = new Client(consul);
            client.keysAndValues();
            client.transaction();
            client.cache();
            client.session();
            client.lock();
            client.kv.deleteKeys("java/");
            expect(client.kv.getValues("java/"), List.of());
            System.out.println("client: consul-client for Java ok");
        } finally {
            consul.destroy();
        }
    }

    private void keysAndValues() {
        expect(kv.getValue("java/a"), Optional.empty());
        expect(kv.putValue("java/a", "one", 7, cas(0)), true);
        expect(kv.putValue("java/a", "again", 0, cas(0)), false);
        Value entry = kv.getValue("java/a").orElseThrow();
        expect(entry.getValueAsString(), Optional.of("one"));
        expect(entry.getFlags(), 7L);
        expect(kv.putValue("java/a", "two", 0, cas(entry.getModifyIndex())), true);
        expect(kv.putValue("java/b/c", "three"), true);
        expect(kv.getKeys("java/", "/"), List.of("java/a", "java/b/"));
        expect(kv.getValuesAsString("java/"), List.of("two", "three"));
    }

    private void transaction() {
        var set = ImmutableOperation.builder().verb("set").key("java/t").value("1");
        expect(kv.performTransaction(set.build()).getResponse().results().size(), 1);
        expect(kv.getValueAsString("java/t"), Optional.of("1"));
    }

    /** The cache follows a prefix with blocking queries. */
    private void cache() throws InterruptedException {
        BlockingQueue<Set<String>> seen = new LinkedBlockingQueue<>();
        try (KVCache cache = KVCache.newCache(kv, "java/w/", 30)) {
            cache.addListener(entries -> seen.add(entries.keySet()));
            kv.putValue("java/w/1", "one");
            cache.start();
            expect(seen.take(), Set.of("1"));
            kv.putValue("java/w/2", "two");
            expect(seen.take(), Set.of("1", "2"));
            kv.deleteKey("java/w/1");
            expect(seen.take(), Set.of("2"));
        }
    }

    private void session() {
        String id = createSession();
        expect(sessions.renewSession(id).orElseThrow().getTtl(), Optional.of("60s"));
        expect(sessions.listSessions().stream().anyMatch(each -> each.getId().equals(id)), true);
        expect(kv.acquireLock("java/held", id), true);
        expect(kv.getSession("java/held"), Optional.of(id));
        sessions.destroySession(id);
        expect(kv.getSession("java/held"), Optional.empty());
        expect(sessions.getSessionInfo(id), Optional.empty());
    }

    private void lock() throws Exception {
        kv.putValue("java/count", "0");
        ExecutorService pool = Executors.newFixedThreadPool(4);
        try {
            Callable<Object> tenIncrements = Executors.callable(() -> incrementUnderLock(10));
            for (Future<Object> done : pool.invokeAll(Collections.nCopies(4, tenIncrements))) {
                done.get();
            }
        } finally {
            pool.shutdownNow();
        }
        expect(kv.getValueAsString("java/count"), Optional.of("40"));
        expect(kv.getValue("java/lock").orElseThrow().getLockIndex(), 40L);
    }

    private void incrementUnderLock(int times) {
        String id = createSession();
        for (int i = 0; i < times; i++) {
            while (!kv.acquireLock("java/lock", id)) {
                Value lock = kv.getValue("java/lock").orElseThrow();
                if (lock.getSession().isPresent()) {
                    BigInteger index = BigInteger.valueOf(lock.getModifyIndex());
                    kv.getValue("java/lock", QueryOptions.blockSeconds(30, index).build());
                }
            }
            int count = Integer.parseInt(kv.getValueAsString("java/count").orElseThrow());
            kv.putValue("java/count", String.valueOf(count + 1));
            expect(kv.releaseLock("java/lock", id), true);
        }
        sessions.destroySession(id);
    }

    private String createSession() {
        return sessions.createSession(ImmutableSession.builder().name("java").ttl("60s").build())
                .getId();
    }

    private static PutOptions cas(long index) {
        return ImmutablePutOptions.builder().cas(index).build();
    }

    private static void expect(Object actual, Object expected) {
        if (!expected.equals(actual)) {
            throw new AssertionError("expected " + expected + ", got " + actual);
        }
    }
}
