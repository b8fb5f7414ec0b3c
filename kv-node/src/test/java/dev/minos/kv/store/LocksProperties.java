package dev.minos.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.store.consul.Answer;
import dev.minos.kv.store.consul.LockSession;
import dev.minos.kv.store.consul.Operation;
import dev.minos.kv.store.consul.Operation.Verb;
import dev.minos.kv.store.consul.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;

/**
 * Random requests of Consul's API, mixed with our own writes and expiry, do to the store what they do to plain maps. They
 * go through the codec, and the store is reopened in between.
 */
final class LocksProperties {
    private static final List<String> KEYS = List.of("a", "a/1", "a/2", "b");
    private static final List<String> PREFIXES = List.of("", "a", "a/", "b", "c");
    private static final int TTL = 40;

    private record Held(
            String value,
            long version,
            long created,
            long flags,
            long locks,
            @Nullable UUID session,
            long expires) {}

    private record Open(boolean deletes, long delay, long expires) {}

    private Random random = new Random(0);
    private TreeMap<String, Held> keys = new TreeMap<>();
    private final Map<UUID, Open> sessions = new HashMap<>();
    private final List<UUID> known = new ArrayList<>();
    private final Map<String, Long> delays = new HashMap<>();
    /** Keys that store their attributes. */
    private final Set<String> marked = new HashSet<>();

    private final Map<String, Long> indexes = new HashMap<>();
    private final Map<String, String> contents = new HashMap<>();
    private long index;
    private long now;

    @Property(tries = 10)
    void theStoreAgreesWithPlainMaps(@ForAll long seed) throws IOException {
        random = new Random(seed);
        List.<Map<?, ?>>of(keys, sessions, delays, indexes, contents).forEach(Map::clear);
        marked.clear();
        known.clear();
        known.add(new UUID(1, 2));
        index = 1;
        now = 1;
        Path directory = Files.createTempDirectory("minos-locks");
        try (StoreMemory memory = StoreMemory.of(StoreMemory.LEAST_BYTES)) {
            for (int run = 0; run < 3; run++) {
                // A short history, so that deletions are forgotten.
                try (Store store = Store.open(directory, new StoreLimits(30, 1 << 20, 10), memory)) {
                    for (int i = 0; i < 150; i++) {
                        now += random.nextInt(3);
                        step(store);
                        compare(store);
                    }
                }
            }
        } finally {
            FileUtils.deleteFully(directory);
        }
    }

    private void step(Store store) throws IOException {
        int choice = random.nextInt(20);
        if (choice < 2) {
            Open open = new Open(random.nextBoolean(), random.nextInt(2) * 8L, now + TTL);
            LockSession.Terms terms =
                    new LockSession.Terms("", "n1", open.delay * 1_000_000, open.deletes, "", true, "");
            UUID id = Objects.requireNonNull(ask(store, new Request.Create(random.nextLong(), terms, TTL, now))
                            .session())
                    .id();
            known.add(id);
            sessions.put(id, open);
        } else if (choice < 4) {
            UUID id = session();
            Request request = choice == 2 ? new Request.Renew(id, now) : new Request.Destroy(id, now);
            assertEquals(sessions.containsKey(id), ask(store, request).session() != null);
            if (choice == 2) {
                sessions.computeIfPresent(id, (same, open) -> new Open(open.deletes, open.delay, now + TTL));
            } else if (sessions.containsKey(id)) {
                end(id);
            }
        } else if (choice < 6) {
            expire(store);
        } else if (choice < 9) {
            writeThroughOurApi(store);
        } else {
            transact(store);
        }
    }

    private void expire(Store store) throws IOException {
        apply(store, new Command.Expire(now));
        if (!keys.values().removeIf(held -> held.expires != 0 && held.expires <= now)) {
            known.stream()
                    .filter(id -> sessions.containsKey(id) && Objects.requireNonNull(sessions.get(id)).expires <= now)
                    .forEachOrdered(this::end);
        }
    }

    private void end(UUID id) {
        Open open = Objects.requireNonNull(sessions.remove(id));
        new TreeMap<>(keys).forEach((key, held) -> {
            if (id.equals(held.session)) {
                delays.put(key, now + open.delay);
                keys.put(key, new Held(held.value, index, held.created, held.flags, held.locks, null, held.expires));
                if (open.deletes) {
                    keys.remove(key);
                }
            }
        });
    }

    private void writeThroughOurApi(Store store) throws IOException {
        String key = any(KEYS);
        if (random.nextInt(4) == 0) {
            apply(store, new Command.DeletePrefix(bytes(key), null));
            keys.keySet().removeIf(each -> each.startsWith(key));
            return;
        }
        long expires = random.nextBoolean() ? now + 10 : 0;
        Attributes flags = random.nextInt(4) == 0 ? Attributes.ofFlags(-2) : null;
        apply(
                store,
                new Command.Write(List.of(new Change(bytes(key), bytes("own"), expires, 0, flags)), List.of(), null));
        if (flags != null) {
            marked.add(key);
        }
        Held old = keys.get(key);
        Held kept = old != null && marked.contains(key) ? old : new Held("", 0, index, 0, 0, null, 0);
        keys.put(
                key,
                new Held(
                        "own",
                        index,
                        kept.created,
                        flags == null ? kept.flags : -2,
                        kept.locks,
                        kept.session,
                        expires));
    }

    private void transact(Store store) throws IOException {
        List<Operation> operations = new ArrayList<>();
        for (int i = random.nextInt(4) == 0 ? 3 : 1; i > 0; i--) {
            Verb verb = random.nextInt(3) == 0 ? Verb.LOCK : any(List.of(Verb.values()));
            String key = any(KEYS);
            long version = random.nextBoolean() && keys.get(key) != null ? keys.get(key).version : random.nextInt(2);
            operations.add(new Operation(
                    verb,
                    bytes(key),
                    bytes(any(List.of("", "1"))),
                    -random.nextInt(2),
                    version,
                    session().toString()));
        }
        Answer answer = ask(store, new Request.Transact(operations, now));
        TreeMap<String, Held> before = new TreeMap<>(keys);
        List<Integer> failed = new ArrayList<>();
        for (int i = 0; i < operations.size(); i++) {
            if (!run(operations.get(i))) {
                failed.add(i);
            }
        }
        assertEquals(
                failed,
                answer.failures().stream().map(Answer.Failure::operation).toList(),
                "at " + index);
        keys = failed.isEmpty() ? keys : before;
        keys.forEach((key, held) -> {
            if (held.version == index) {
                marked.add(key);
            }
        });
    }

    private boolean run(Operation operation) {
        String key = new String(operation.key(), UTF_8);
        Held old = keys.get(key);
        UUID session = UUID.fromString(operation.session());
        UUID holder = old == null ? null : old.session;
        long locks = old == null ? 0 : old.locks;
        boolean matches = operation.index() == (old == null ? 0 : old.version);
        return switch (operation.verb()) {
            case SET -> put(operation, 0, holder);
            case CAS -> matches && put(operation, 0, holder);
            case LOCK ->
                sessions.containsKey(session)
                        && delays.getOrDefault(key, 0L) <= now
                        && (holder == null
                                ? put(operation, locks + 1, session)
                                : holder.equals(session) && put(operation, locks, session));
            case UNLOCK -> session.equals(holder) && put(operation, locks, null);
            case DELETE -> remove(key::equals);
            case DELETE_CAS -> old == null || (matches && remove(key::equals));
            case DELETE_TREE -> remove(each -> each.startsWith(key));
            case GET -> old != null;
            case GET_OR_EMPTY, GET_TREE -> true;
            case CHECK_INDEX -> old != null && matches;
            case CHECK_SESSION -> session.equals(holder);
            case CHECK_NOT_EXISTS -> old == null;
        };
    }

    private boolean remove(Predicate<String> which) {
        keys.keySet().removeIf(which);
        return true;
    }

    private boolean put(Operation operation, long locks, @Nullable UUID session) {
        String key = new String(operation.key(), UTF_8);
        String value = new String(operation.value(), UTF_8);
        Held old = keys.get(key);
        if (old == null
                || !old.equals(new Held(value, old.version, old.created, operation.flags(), locks, session, 0))) {
            keys.put(
                    key,
                    new Held(value, index, old == null ? index : old.created, operation.flags(), locks, session, 0));
        }
        return true;
    }

    private void compare(Store store) {
        marked.retainAll(keys.keySet());
        Map<String, Held> stored = new TreeMap<>();
        store.page(new byte[0], null, 100, 1 << 20).items().forEach(item -> {
            Entry entry = item.entry();
            Attributes has = Attributes.of(entry);
            stored.put(
                    new String(item.key(), UTF_8),
                    new Held(
                            new String(entry.value(), UTF_8),
                            entry.version(),
                            has.createIndex(),
                            has.flags(),
                            has.lockIndex(),
                            has.session(),
                            entry.expiresMillis()));
        });
        assertEquals(keys, stored, "at " + index);
        for (UUID id : known) {
            LeaseState lease = store.lease(LockSession.lease(id));
            long locked = keys.values().stream()
                    .filter(held -> id.equals(held.session))
                    .count();
            assertEquals(sessions.containsKey(id) ? locked : -1, lease == null ? -1 : lease.keys());
            assertEquals(sessions.containsKey(id), store.view(view -> view.session(id) != null));
        }
        for (String prefix : PREFIXES) {
            compareIndex(store, prefix, true);
        }
        for (String key : KEYS) {
            compareIndex(store, key, false);
        }
    }

    /** The index that Consul's API derives never decreases, and grows with every change of the result. */
    private void compareIndex(Store store, String key, boolean isPrefix) {
        Map<String, Held> result = keys.subMap(key, true, isPrefix ? key + "~" : key, true);
        long deleted = !isPrefix && !result.isEmpty()
                ? 0
                : store.view(bytes(key), isPrefix, Long.MAX_VALUE, (view, last) -> last);
        long current = result.values().stream().mapToLong(Held::version).reduce(Math.max(1, deleted), Math::max);
        String name = key + " " + isPrefix;
        long previous = Objects.requireNonNullElse(indexes.put(name, current), 1L);
        boolean changed =
                !result.toString().equals(Objects.requireNonNullElse(contents.put(name, result.toString()), "{}"));
        assertTrue(current <= index && current >= previous + (changed ? 1 : 0), name + " at " + index);
    }

    private Answer ask(Store store, Request request) throws IOException {
        return ((Result.Consul) apply(store, new Command.Consul(request))).answer();
    }

    private Result apply(Store store, Command command) throws IOException {
        return store.apply(new Position(1, ++index), CommandCodec.decode(CommandCodec.encode(command)));
    }

    private UUID session() {
        return any(known.subList(Math.max(0, known.size() - 3), known.size()));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
