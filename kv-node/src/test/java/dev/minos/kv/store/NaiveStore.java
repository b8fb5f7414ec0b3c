package dev.minos.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.kv.store.txn.Transaction;
import dev.minos.kv.store.txn.Transaction.Kind;
import dev.minos.kv.store.txn.Transaction.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The meaning of the commands on plain maps: changes a copy, and keeps the copy if it is allowed. */
final class NaiveStore {
    record Value(String text, long version, long expires, long lease) {
        static Value of(Entry entry) {
            return new Value(new String(entry.value(), UTF_8), entry.version(), entry.expiresMillis(), entry.lease());
        }

        Entry entry() {
            return new Entry(text.getBytes(UTF_8), version, expires, lease);
        }
    }

    record Lease(long ttl, long expires) {}

    Map<String, Value> keys = new TreeMap<>();
    final Map<Long, Lease> leases = new TreeMap<>();
    long quota;
    private long lastLease;

    long used(Map<String, Value> of) {
        return 64L * leases.size()
                + of.entrySet().stream()
                        .mapToLong(
                                e -> e.getKey().length() + e.getValue().text().length())
                        .sum();
    }

    /** The result, in the words of {@link StoreProperties#describe}. */
    String apply(long index, Command command) {
        if (command instanceof Command.Together together) {
            return together.writes().stream()
                    .map(write -> apply(index, write))
                    .toList()
                    .toString();
        } else if (command instanceof Command.Write write) {
            Change change = write.changes().get(0);
            if (!write.conditions().stream().allMatch(condition -> holds(change.key(), condition))) {
                return "refused";
            }
            String done = "done " + keys.containsKey(text(change.key()));
            TreeMap<String, Value> copy = new TreeMap<>(keys);
            set(copy, change, index);
            return commit(copy, done);
        } else if (command instanceof Command.Txn txn) {
            return transact(index, txn);
        } else if (command instanceof Command.DeletePrefix delete) {
            int before = keys.size();
            keys.keySet().removeIf(key -> key.startsWith(text(delete.prefix())));
            return "deleted " + (before - keys.size());
        } else if (command instanceof Command.GrantLease grant) {
            if (quota != 0 && used(keys) + 64 > quota) {
                return "QUOTA_EXCEEDED";
            }
            lastLease = Math.max(index, lastLease + 1);
            leases.put(lastLease, new Lease(grant.ttlMillis(), grant.nowMillis() + grant.ttlMillis()));
            return "lease " + lastLease;
        } else if (command instanceof Command.KeepAlive alive) {
            Lease lease = leases.computeIfPresent(
                    alive.lease(),
                    (id, old) -> new Lease(old.ttl(), Math.max(old.expires(), alive.nowMillis() + old.ttl())));
            return lease == null ? "LEASE_NOT_FOUND" : "alive " + lease.ttl();
        } else if (command instanceof Command.Grace grace) {
            apply(index, new Command.KeepAlive(grace.lease(), grace.fromMillis()));
            return "done " + leases.containsKey(grace.lease());
        } else if (command instanceof Command.RevokeLease revoke) {
            keys.values().removeIf(value -> value.lease() == revoke.lease());
            return "done " + (leases.remove(revoke.lease()) != null);
        } else if (command instanceof Command.Expire expire) {
            leases.values().removeIf(lease -> lease.expires() <= expire.nowMillis());
            keys.values()
                    .removeIf(value ->
                            isOrphan(value) || (value.expires() != 0 && value.expires() <= expire.nowMillis()));
        } else {
            quota = ((Command.SetQuota) command).bytes();
        }
        return "done false";
    }

    private String transact(long index, Command.Txn txn) {
        Transaction asked = txn.transaction();
        boolean succeeded = asked.compares().stream().allMatch(compare -> holds(compare.key(), compare.condition()));
        TreeMap<String, Value> copy = new TreeMap<>(keys);
        List<String> results = new ArrayList<>();
        for (Operation operation : succeeded ? asked.success() : asked.failure()) {
            Value before = copy.get(text(operation.key()));
            results.add((before != null) + " " + (operation.kind() == Kind.GET ? before : null));
            if (operation.kind() == Kind.APPEND && before != null) {
                String longer = before.text()
                        + text(Objects.requireNonNull(operation.change().value()));
                if (longer.length() > txn.maxValueBytes()) {
                    return "VALUE_TOO_LARGE";
                }
                copy.put(text(operation.key()), new Value(longer, index, before.expires(), before.lease()));
            } else if (operation.kind() != Kind.GET) {
                set(copy, operation.change(), index);
            }
        }
        return commit(copy, succeeded + " " + results);
    }

    private String commit(Map<String, Value> copy, String result) {
        if (copy.values().stream().anyMatch(this::isOrphan)) {
            return "LEASE_NOT_FOUND";
        }
        if (quota != 0 && used(copy) > used(keys) && used(copy) > quota) {
            return "QUOTA_EXCEEDED";
        }
        keys = copy;
        return result;
    }

    private boolean isOrphan(Value value) {
        return value.lease() != 0 && !leases.containsKey(value.lease());
    }

    private boolean holds(byte[] key, Condition condition) {
        Value value = keys.get(text(key));
        return condition.holds(value == null ? null : value.entry());
    }

    private static void set(Map<String, Value> in, Change change, long index) {
        byte[] value = change.value();
        if (value == null) {
            in.remove(text(change.key()));
        } else {
            in.put(text(change.key()), new Value(text(value), index, change.expiresMillis(), change.lease()));
        }
    }

    static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }
}
