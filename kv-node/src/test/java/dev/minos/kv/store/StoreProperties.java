package dev.minos.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.minos.kv.raft.group.WriteBatcher;
import dev.minos.kv.store.state.Spaces;
import dev.minos.kv.store.txn.OperationResult;
import dev.minos.kv.store.txn.Transaction;
import dev.minos.kv.store.txn.Transaction.Kind;
import dev.minos.kv.store.txn.Transaction.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** Random commands, through the codec and across restarts, do to the store what they do to {@link NaiveStore}. */
final class StoreProperties {
    private static final List<String> KEYS = List.of("a", "a/1", "a/2", "ab", "b", "b/1");
    private static final int COMMANDS = 300;

    private Random random = new Random(0);
    private NaiveStore naive = new NaiveStore();
    private long index;

    @Property(tries = 10)
    void theStoreAgreesWithPlainMaps(@ForAll long seed) throws IOException, RocksDBException {
        random = new Random(seed);
        naive = new NaiveStore();
        Path directory = Files.createTempDirectory("minos-store");
        try (StoreMemory memory = StoreMemory.of(StoreMemory.LEAST_BYTES)) {
            Map<String, String> watched = new TreeMap<>();
            for (index = 1; index <= COMMANDS; ) {
                try (Store store = Store.open(directory, StoreLimits.DEFAULT, memory)) {
                    for (int i = 0; i < COMMANDS / 3; i++) {
                        step(store, watched);
                    }
                    if (random.nextBoolean()) {
                        leaveAsAnOlderBuild(store);
                    }
                }
            }
        } finally {
            FileUtils.deleteFully(directory);
        }
    }

    /** The real batcher forms the entries; the plain maps take the commands one by one, in the order of the log. */
    @Property(tries = 10)
    void sharedEntriesDoWhatTheirCommandsDoOneByOne(@ForAll long seed) throws IOException {
        random = new Random(seed);
        naive = new NaiveStore();
        Path directory = Files.createTempDirectory("minos-store");
        try (StoreMemory memory = StoreMemory.of(StoreMemory.LEAST_BYTES);
                Store store = Store.open(directory, StoreLimits.DEFAULT, memory)) {
            Map<String, String> watched = new TreeMap<>();
            Map<Command, String> decided = new LinkedHashMap<>();
            index = 1;
            for (int format : List.of(3, 4, 5)) {
                int newest = 0;
                for (long end = index + COMMANDS; index < end; ) {
                    step(store, watched);
                    List<Command> commands = IntStream.range(0, 8)
                            .mapToObj(i -> sharable(i, decided))
                            .toList();
                    long first = index;
                    newest = Math.max(newest, applyConcurrently(store, commands, format, decided));
                    follow(store, first, watched);
                }
                assertEquals(Math.max(format, 3), Math.max(newest, 3), "the newest format that was proposed");
            }
        } finally {
            FileUtils.deleteFully(directory);
        }
    }

    /** Returns the newest format of the entries. */
    private int applyConcurrently(Store store, List<Command> commands, int format, Map<Command, String> decided)
            throws IOException {
        Queue<Map.Entry<Command, CompletableFuture<Result>>> log = new ArrayDeque<>();
        Function<Command, CompletableFuture<Result>> proposer = command -> {
            CompletableFuture<Result> result = new CompletableFuture<>();
            log.add(Map.entry(command, result));
            return result;
        };
        WriteBatcher batcher =
                new WriteBatcher(proposer, Duration.ofHours(1), Duration.ofHours(1), Runnable::run, () -> 0);
        List<CompletableFuture<Void>> checks = commands.stream()
                .map(command ->
                        batcher.add(command, format).thenAccept(result -> check(store, command, result, decided)))
                .toList();
        int newest = 0;
        for (var entry = log.poll(); entry != null; entry = log.poll()) {
            newest = Math.max(newest, entry.getKey().format());
            entry.getValue().complete(apply(store, entry.getKey()));
        }
        checks.forEach(CompletableFuture::join);
        return newest;
    }

    private void check(Store store, Command command, Result result, Map<Command, String> decided) {
        assertEquals(decided.containsKey(command), result.repeated());
        String expected =
                result.repeated() ? decided.get(command) : (index - 1) + " " + naive.apply(index - 1, command);
        Result whole = result instanceof Result.Transacted txn && txn.results() == null
                ? new Result.Transacted(
                        txn.index(), txn.succeeded(), store.results(txn.index(), (Command.Txn) command), true)
                : result;
        assertEquals(expected, result.index() + " " + describe(store, whole));
        if (command.session() != null) {
            decided.put(command, expected);
        }
    }

    /** A command with few keys, or a retry. */
    private Command sharable(int number, Map<Command, String> decided) {
        Session session = random.nextBoolean() ? new Session(index + "-" + random.nextInt(4), number + 1) : null;
        return switch (random.nextInt(decided.isEmpty() ? 7 : 9)) {
            case 0 -> write(key(), session);
            case 1 -> new Command.KeepAlive(lease(), now());
            case 5 -> new Command.GrantLease(1 + random.nextInt(60), now(), "owner", 0, 1, session);
            case 6 -> new Command.RevokeLease(lease(), session);
            case 7, 8 -> pick(List.copyOf(decided.keySet()));
            default ->
                new Command.Txn(
                        new Transaction(
                                List.of(new Transaction.Compare(key(), condition())),
                                operations().stream().limit(random.nextInt(3)).toList(),
                                operations().stream().limit(random.nextInt(2)).toList()),
                        12,
                        session);
        };
    }

    /** It writes the position without a count, and lets the index of the keys go stale. */
    private static void leaveAsAnOlderBuild(Store store) throws RocksDBException {
        byte[] applied = {Spaces.META, 'a'};
        store.db().put(applied, Arrays.copyOf(store.db().get(applied), 2 * Long.BYTES));
        for (String key : KEYS) {
            store.db().put(((char) Spaces.HEAD + key).getBytes(UTF_8), new byte[20]);
        }
    }

    private void step(Store store, Map<String, String> watched) throws IOException {
        Command command = command();
        String expected = naive.apply(index, command);
        long first = index;
        assertEquals(expected, describe(store, apply(store, command)), "result at " + first);
        if (command.session() != null && random.nextBoolean()) {
            Result again = apply(store, command);
            assertEquals(expected, describe(store, again), "repetition of " + first);
            assertEquals(first, again.index());
        }
        follow(store, first, watched);
    }

    private void follow(Store store, long first, Map<String, String> watched) {
        for (Event event : Objects.requireNonNull(store.eventsAfter(Event.Cursor.endOf(first - 1), 100))) {
            byte[] value = event.value();
            if (value == null) {
                assertNotNull(watched.remove(NaiveStore.text(event.key())), "an event for an absent key");
            } else {
                watched.put(NaiveStore.text(event.key()), NaiveStore.text(value));
            }
        }
        compareState(store, watched);
    }

    private Result apply(Store store, Command command) throws IOException {
        return store.apply(new Position(1, index++), CommandCodec.decode(CommandCodec.encode(command)));
    }

    private void compareState(Store store, Map<String, String> watched) {
        Map<String, NaiveStore.Value> stored = new TreeMap<>();
        Map<String, String> texts = new TreeMap<>();
        for (Page.Item item : store.page(new byte[0], null, 100, 1 << 20).items()) {
            stored.put(NaiveStore.text(item.key()), NaiveStore.Value.of(item.entry()));
            texts.put(NaiveStore.text(item.key()), NaiveStore.text(item.entry().value()));
        }
        assertEquals(naive.keys, stored);
        assertEquals(texts, watched);
        assertEquals(naive.quota == 0 ? 0 : naive.used(naive.keys), store.usedBytes());
        List<Long> deadlines = new ArrayList<>();
        naive.leases.forEach((id, lease) -> {
            List<String> keys = KEYS.stream()
                    .filter(key -> stored.containsKey(key) && stored.get(key).lease() == id)
                    .toList();
            assertEquals(new LeaseState(id, lease.ttl(), lease.expires(), keys.size(), "owner"), store.lease(id));
            assertEquals(
                    keys,
                    store.keysOfLease(id, key -> true, 1 << 20).stream()
                            .map(NaiveStore::text)
                            .toList());
            deadlines.add(lease.expires());
        });
        stored.values().stream()
                .map(NaiveStore.Value::expires)
                .filter(at -> at != 0)
                .forEach(deadlines::add);
        assertEquals(deadlines.stream().mapToLong(at -> at).min().orElse(Change.NEVER), store.nextExpiryMillis());
    }

    static String describe(Store store, Result result) {
        if (result instanceof Result.Each each) {
            return each.results().stream()
                    .map(one -> describe(store, one))
                    .toList()
                    .toString();
        } else if (result instanceof Result.Transacted txn) {
            List<OperationResult> results = txn.results() != null ? txn.results() : store.results(txn.index());
            return txn.succeeded() + " "
                    + Objects.requireNonNull(results).stream()
                            .map(one ->
                                    one.existed() + " " + (one.read() == null ? null : NaiveStore.Value.of(one.read())))
                            .toList();
        } else if (result instanceof Result.Rejected rejected) {
            return rejected.reason().name();
        } else if (result instanceof Result.Deleted deleted) {
            return "deleted " + deleted.keys();
        } else if (result instanceof Result.Granted granted) {
            return "lease " + granted.number();
        } else if (result instanceof Result.KeptAlive alive) {
            return "alive " + alive.ttlMillis();
        }
        return result instanceof Result.Refused ? "refused" : "done " + ((Result.Done) result).existed();
    }

    private Command command() {
        Session session = random.nextBoolean() ? new Session("client", index) : null;
        return switch (random.nextInt(14)) {
            case 0, 1 -> write(key(), session);
            case 2, 3 ->
                new Command.Together(KEYS.stream()
                        .map(key -> write(key.getBytes(UTF_8), null))
                        .toList());
            case 4 ->
                new Command.DeletePrefix(pick(List.of("", "a", "a/", "b/", "c")).getBytes(UTF_8), session);
            case 5 -> new Command.GrantLease(1 + random.nextInt(60), now(), "owner", 0, 1, session);
            case 6 -> random.nextBoolean() ? new Command.KeepAlive(lease(), now()) : new Command.Grace(lease(), now());
            case 7 -> random.nextInt(3) == 0 ? new Command.RevokeLease(lease(), session) : new Command.Expire(now());
            case 8 -> new Command.SetQuota(random.nextBoolean() ? 0 : 1 + random.nextInt(300));
            default -> new Command.Txn(transaction(), 12, session);
        };
    }

    private Transaction transaction() {
        List<Transaction.Compare> compares = IntStream.range(0, random.nextInt(3))
                .mapToObj(i -> new Transaction.Compare(key(), condition()))
                .toList();
        return new Transaction(compares, operations(), operations());
    }

    private List<Operation> operations() {
        return IntStream.range(0, random.nextInt(6))
                .mapToObj(i -> pick(List.of(Kind.values())))
                .map(kind -> new Operation(
                        kind,
                        switch (kind) {
                            case GET, DELETE -> Change.delete(key());
                            case PUT -> put(key());
                            case APPEND -> Change.put(key(), value());
                        }))
                .toList();
    }

    private Command.Write write(byte[] key, @Nullable Session session) {
        Change change = random.nextInt(4) == 0 ? Change.delete(key) : put(key);
        return new Command.Write(List.of(change), random.nextBoolean() ? List.of() : List.of(condition()), session);
    }

    private Change put(byte[] key) {
        return switch (random.nextInt(4)) {
            case 0 -> new Change(key, value(), now() + random.nextInt(30));
            case 1 -> new Change(key, value(), Change.NEVER, lease());
            default -> Change.put(key, value());
        };
    }

    private Condition condition() {
        return pick(List.of(
                new Condition.Absent(),
                new Condition.Present(),
                new Condition.ValueIs(value()),
                new Condition.VersionIn(Set.of(index - 1, index - 2, index - 3))));
    }

    /** Clocks of successive leaders differ, so time does not only grow. */
    private long now() {
        return 100 + index + random.nextInt(10);
    }

    private long lease() {
        return naive.leases.isEmpty() || random.nextInt(8) == 0 ? index : pick(List.copyOf(naive.leases.keySet()));
    }

    private byte[] key() {
        return pick(KEYS).getBytes(UTF_8);
    }

    private byte[] value() {
        return pick(List.of("", "x", "yy", "zzzzzzz")).getBytes(UTF_8);
    }

    private <T> T pick(List<T> among) {
        return among.get(random.nextInt(among.size()));
    }
}
