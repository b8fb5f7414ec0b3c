package example;

import dev.minos.system.InProcessSystem;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/** A store in memory. A {@code snapshot} read sees one state; a {@code scan} read fetches one key after another. */
final class Ledger extends InProcessSystem {
    static final String SNAPSHOT = "snapshot";
    static final String SCAN = "scan";
    /** Stands for the round trip that a real store would need for each key. */
    private static final Duration FETCH_TIME = Duration.ofMillis(2);

    private final Map<String, String> values = new HashMap<>();

    Ledger(int nodes) {
        super("ledger", nodes);
    }

    @Override
    public SystemClient client(String node, Duration timeout) {
        return new SystemClient() {
            @Override
            public Reply execute(Request request) {
                if (request instanceof Requests.Transfer transfer) {
                    return transfer(transfer) ? Reply.ok(null, -1, node) : Reply.mismatch(null, -1, node);
                }
                if (request instanceof Requests.ReadAll read) {
                    return Reply.data(read.mode().equals(SCAN) ? scan(read.keys()) : snapshot(read.keys()), node);
                }
                if (request instanceof Request.Write write) {
                    put(write.key(), write.value());
                    return Reply.ok(null, -1, node);
                }
                if (request instanceof Request.Read read) {
                    return Reply.ok(get(read.key()), -1, node);
                }
                return Reply.unsupported(request);
            }

            @Override
            public void close() {}
        };
    }

    private synchronized String get(String key) {
        return values.get(key);
    }

    private synchronized void put(String key, String value) {
        values.put(key, value);
    }

    private synchronized long balance(String account) {
        return Long.parseLong(values.getOrDefault(account, "0"));
    }

    private synchronized boolean transfer(Requests.Transfer transfer) {
        if (balance(transfer.from()) < transfer.amount()) {
            return false;
        }
        put(transfer.from(), String.valueOf(balance(transfer.from()) - transfer.amount()));
        put(transfer.to(), String.valueOf(balance(transfer.to()) + transfer.amount()));
        return true;
    }

    private synchronized Map<String, Long> snapshot(List<String> accounts) {
        Map<String, Long> balances = new TreeMap<>();
        accounts.forEach(account -> balances.put(account, balance(account)));
        return balances;
    }

    private Map<String, Long> scan(List<String> accounts) {
        Map<String, Long> balances = new TreeMap<>();
        for (String account : accounts) {
            balances.put(account, balance(account));
            LockSupport.parkNanos(FETCH_TIME.toNanos());
        }
        return balances;
    }
}
