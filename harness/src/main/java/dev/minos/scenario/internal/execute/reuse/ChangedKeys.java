package dev.minos.scenario.internal.execute.reuse;

import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.system.internal.spi.WriteModes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys that one episode changed, and what its indeterminate requests may still store in them. It sees requests, not
 * the history, so it works for every workload. The class is thread-safe.
 */
final class ChangedKeys {
    /** Further keys are ignored. No key is ever dropped, so each one is known from its first change on. */
    private static final int MAX_KEYS = 4096;

    private static final int MAX_PENDING = 64;

    private final Map<String, Key> keys = new LinkedHashMap<>();

    /** One key. Read it only when the clients have stopped. */
    static final class Key {
        final String name;
        /** The values of indeterminate writes; null for an indeterminate delete. */
        final Set<@Nullable Object> pending = new HashSet<>();
        /** The values that clients have tried to store with plain writes, whatever the outcome. */
        final Set<Object> written = new HashSet<>();
        /** How a transaction reads the key; null if no transaction wrote it. */
        Transaction.@Nullable Kind readKind;

        private int acknowledged;
        private boolean isDeleted;
        /** True if the key may change in a way that {@link #pending} does not show, such as by expiry. */
        private boolean isUnpredictable;

        private Key(String name) {
            this.name = name;
        }
    }

    SystemClient following(SystemClient client, ValueSize size) {
        return new SystemClient() {
            @Override
            public Reply execute(Request request) {
                Outcome outcome = Outcome.INFO;
                try {
                    Reply reply = client.execute(request);
                    outcome = reply.outcome();
                    return reply;
                } finally {
                    Request plain = unpadded(request instanceof Request.Once once ? once.write() : request, size);
                    noteValue(plain);
                    if (request.changes() && outcome != Outcome.FAIL) {
                        note(plain, outcome == Outcome.OK);
                    }
                }
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }

    /** Returns the request without the padding of its value. A compare-and-set becomes the write of its value. */
    private static Request unpadded(Request request, ValueSize size) {
        if (request instanceof Request.Cas cas) {
            return new Request.Write(cas.key(), size.plain(cas.value()));
        }
        return request instanceof Request.Write write
                ? new Request.Write(write.key(), size.plain(write.value()))
                : request;
    }

    private synchronized void noteValue(Request request) {
        if (request instanceof Request.Write write) {
            key(write.key()).written.add(write.value());
        }
    }

    private synchronized void note(Request request, boolean isAcknowledged) {
        if (request instanceof WriteModes.Write) {
            // A weak mode may lose its write, or show it late. These keys have a check of their own.
            return;
        }
        if (request instanceof Transaction transaction) {
            transaction.steps().stream().filter(step -> !step.isRead()).forEach(step -> note(step, isAcknowledged));
            return;
        }
        Key key = key(request.key());
        if (request instanceof Request.Write write) {
            note(key, write.value(), isAcknowledged);
        } else if (request instanceof Request.Delete) {
            note(key, null, isAcknowledged);
        } else {
            key.isUnpredictable = true;
        }
    }

    private void note(Transaction.Step step, boolean isAcknowledged) {
        Key key = key(step.key());
        key.readKind = step.kind() == Transaction.Kind.APPEND ? Transaction.Kind.READ_LIST : Transaction.Kind.READ;
        key.acknowledged += isAcknowledged ? 1 : 0;
        key.isUnpredictable |= !isAcknowledged;
    }

    private static void note(Key key, @Nullable String value, boolean isAcknowledged) {
        if (isAcknowledged) {
            key.acknowledged++;
            key.isDeleted = value == null;
        } else if (key.pending.size() < MAX_PENDING) {
            key.pending.add(value);
        } else {
            key.isUnpredictable = true;
        }
    }

    private Key key(String name) {
        return keys.size() < MAX_KEYS ? keys.computeIfAbsent(name, Key::new) : keys.getOrDefault(name, new Key(name));
    }

    /** Returns keys with an acknowledged change: deleted, overwritten and write-once ones in turn. */
    synchronized List<Key> sample(int count, Random random) {
        List<Key> shuffled = new ArrayList<>(keys.values());
        shuffled.removeIf(key -> key.isUnpredictable || key.acknowledged == 0);
        Collections.shuffle(shuffled, random);
        Map<Integer, Deque<Key>> kinds = new TreeMap<>();
        for (Key key : shuffled) {
            int kind = key.isDeleted ? 0 : key.acknowledged > 1 ? 1 : 2;
            kinds.computeIfAbsent(kind, unused -> new ArrayDeque<>()).add(key);
        }
        List<Key> sample = new ArrayList<>();
        while (sample.size() < Math.min(count, shuffled.size())) {
            kinds.values().stream()
                    .filter(kind -> !kind.isEmpty())
                    .limit(count - (long) sample.size())
                    .toList()
                    .forEach(kind -> sample.add(kind.remove()));
        }
        return sample;
    }
}
