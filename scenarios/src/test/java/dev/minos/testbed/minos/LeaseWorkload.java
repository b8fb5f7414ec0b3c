package dev.minos.testbed.minos;

import dev.minos.checker.Model;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Recorder;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.KvException;
import dev.minos.kv.client.Op;
import dev.minos.kv.client.RequestRefusedException;
import dev.minos.kv.client.Txn;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Each client takes a lease, attaches two keys, reads them and keeps the lease alive; then it revokes the lease or lets
 * it expire. Expiry enters the history as an operation without a response, invoked when the time to live since the last
 * acknowledged extension is over: a lease that ends earlier, comes back, or leaves a key behind is not linearizable.
 */
final class LeaseWorkload {
    static final String PREFIX = "leased/";

    private static final String ENDED = "ended";
    private static final Duration TTL = Duration.ofSeconds(3);
    /** The leader's clock counts whole milliseconds. */
    private static final Duration CLOCK_ERROR = Duration.ofMillis(20);

    private static final int ROUNDS = 3;

    /** The state is {@link #ENDED}, or the value of both keys. */
    static final Model<String> MODEL = new Model<>() {
        @Override
        public String name() {
            return "lease";
        }

        @Override
        public String initial() {
            return "";
        }

        @Override
        public @Nullable String step(String state, Operation operation) {
            boolean alive = !state.equals(ENDED);
            Object expected = operation.f().equals("read") ? List.of(alive ? state : "", alive ? state : "") : alive;
            if (operation.outcome() == Outcome.OK && !expected.equals(operation.result())) {
                return null;
            }
            return switch (operation.f()) {
                case "attach" -> alive ? (String) operation.argument() : state;
                case "revoke", "expire" -> ENDED;
                default -> state;
            };
        }
    };

    private final RecordedCall calls;
    private final AtomicInteger attached = new AtomicInteger();
    private final AtomicInteger expired = new AtomicInteger();
    private final Map<Integer, Holder> holders = new ConcurrentHashMap<>();

    LeaseWorkload(Recorder recorder) {
        calls = new RecordedCall(recorder);
    }

    int attached() {
        return attached.get();
    }

    int expired() {
        return expired.get();
    }

    /** Client 0 lets its leases expire; the others revoke theirs. */
    void step(KvClient kv, int client) throws InterruptedException {
        Holder holder = holders.get(client);
        if (holder == null) {
            long sent = System.nanoTime();
            try {
                holders.put(client, new Holder(kv, kv.grantLease(TTL, null), sent));
            } catch (KvException notGranted) {
                // A lease that was granted all the same has no keys, and expires.
            }
        } else if (holder.rounds < ROUNDS) {
            holder.round();
        } else if (holder.end(client == 0)) {
            holders.remove(client);
        }
    }

    private final class Holder {
        private final KvClient kv;
        private final long id;
        private final String name;
        private long extendedNanos;
        private boolean mayExpire;
        private boolean hadKeys;
        private int rounds;

        Holder(KvClient kv, long id, long sentNanos) {
            this.kv = kv;
            this.id = id;
            this.name = PREFIX + id;
            this.extendedNanos = sentNanos;
        }

        void round() {
            String value = "v" + rounds++;
            if (Boolean.TRUE.equals(call("attach", value, () -> attach(value)))) {
                attached.incrementAndGet();
                hadKeys = true;
            }
            read();
            long sent = System.nanoTime();
            if (Boolean.TRUE.equals(
                    call("keep-alive", null, () -> kv.keepAlive(id).isPresent()))) {
                extendedNanos = sent;
            }
        }

        /** Whether the client is done with this lease. */
        boolean end(boolean byExpiry) throws InterruptedException {
            if (!byExpiry) {
                call("revoke", null, () -> kv.revokeLease(id));
                read();
                return true;
            }
            if (!List.of("", "").equals(read())) {
                TimeUnit.MILLISECONDS.sleep(50); // the pace of polling
                return false;
            }
            call("keep-alive", null, () -> kv.keepAlive(id).isPresent());
            expired.addAndGet(hadKeys ? 1 : 0);
            return true;
        }

        private boolean attach(String value) {
            try {
                return kv.txn(Txn.of(
                                Op.put(name + "/a", value).withLease(id),
                                Op.put(name + "/b", value).withLease(id)))
                        .succeeded();
            } catch (RequestRefusedException e) {
                if (e.error().equals("lease_not_found")) {
                    return false;
                }
                throw e;
            }
        }

        private @Nullable List<String> read() {
            return call(
                    "read",
                    null,
                    () -> kv.txn(Txn.of(Op.get(name + "/a"), Op.get(name + "/b"))).results().stream()
                            .map(TxnWorkload::text)
                            .toList());
        }

        private <T> @Nullable T call(String f, @Nullable String argument, Supplier<T> call) {
            return calls.call(f, name, argument, () -> {
                try {
                    return call.get();
                } finally {
                    if (!mayExpire
                            && System.nanoTime() - extendedNanos
                                    >= TTL.minus(CLOCK_ERROR).toNanos()) {
                        mayExpire = true;
                        calls.begin("expire", name, null);
                    }
                }
            });
        }
    }
}
