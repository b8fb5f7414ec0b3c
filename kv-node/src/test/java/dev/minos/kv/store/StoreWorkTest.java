package dev.minos.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.store.Event.Cursor;
import dev.minos.kv.store.state.Spaces;
import dev.minos.kv.store.txn.Transaction;
import dev.minos.kv.store.txn.Transaction.Compare;
import dev.minos.kv.store.txn.Transaction.Kind;
import dev.minos.kv.store.txn.Transaction.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDBException;

/** The work of the applying thread, counted by RocksDB instead of timed, and what watchers of other keys see of it. */
final class StoreWorkTest {
    private static final int HISTORY = 50;

    private StoreMemory memory;
    private Store store;
    private long index;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        memory = StoreMemory.of(StoreMemory.DEFAULT_BYTES);
        store = Store.open(directory, new StoreLimits(HISTORY, 64 << 20, 10), memory);
    }

    @AfterEach
    void close() {
        store.db().setPerfLevel(PerfLevel.DISABLE);
        store.close();
        memory.close();
    }

    @Test
    void onlyGetsAppendsAndComparesOfEqualLengthLoadAValue() throws RocksDBException {
        long lease = apply(new Command.GrantLease(1000, 1, "", 0, 1, null)).index();
        List<String> keys = List.of("compared", "replaced", "appended", "leased", "expiring", "prefix/1");
        for (String key : keys) {
            write(new Change(
                    bytes(key), bytes("long"), key.equals("expiring") ? 5 : 0, key.equals("leased") ? lease : 0));
            // Too short for a record: loading it throws.
            store.db().put(Spaces.data(bytes(key)), new byte[1]);
        }
        assertThrows(RuntimeException.class, () -> store.get(bytes("compared")));

        List<Compare> compares = List.of(
                new Compare(bytes("compared"), new Condition.Present()),
                new Compare(bytes("compared"), new Condition.VersionIn(Set.of(2L))),
                new Compare(bytes("compared"), new Condition.ValueIs(new byte[0])));
        List<Operation> failure = List.of(
                new Operation(Kind.PUT, Change.put(bytes("replaced"), bytes("new"))),
                new Operation(Kind.APPEND, Change.put(bytes("appended"), bytes("er"))),
                new Operation(Kind.DELETE, Change.delete(bytes("appended"))));
        apply(new Command.SetQuota(1 << 20));
        Result result = apply(new Command.Txn(new Transaction(compares, List.of(), failure), 100, null));
        assertFalse(((Result.Transacted) result).succeeded());
        write(Change.delete(bytes("compared")));
        apply(new Command.RevokeLease(lease, null));
        apply(new Command.Expire(5));
        apply(new Command.DeletePrefix(bytes("prefix/"), null));

        assertEquals(List.of("replaced"), keys());
        assertEquals("replacednew".length(), store.usedBytes());
    }

    @Test
    void expiringLeasesDoNotWalkThroughThoseThatExpiredBefore() {
        int leases = 4000;
        for (int i = 0; i < leases; i++) {
            apply(new Command.GrantLease(1000, 1, "", 0, 1, null));
        }
        PerfContext work = countWork();
        while (store.nextExpiryMillis() != Change.NEVER) {
            apply(new Command.Expire(2000));
        }
        assertNull(store.lease(leases));
        assertTrue(
                work.getInternalDeleteSkippedCount() < 20L * leases, () -> "" + work.getInternalDeleteSkippedCount());
    }

    @Test
    void aPreparedPrefixDeleteAndANewQuotaVisitNoKey() {
        writeMany(5000, i -> Change.put(bytes("p/" + i), bytes("v")));
        write(Change.put(bytes("q"), bytes("stays")));
        Command.DeletePrefix delete = new Command.DeletePrefix(bytes("p/"), null);
        assertTrue(store.prepare(delete));
        write(Change.put(bytes("p/late"), bytes("v")));

        PerfContext work = countWork();
        apply(new Command.SetQuota(1 << 20));
        assertEquals(new Result.Deleted(index + 1, 5001, false), apply(delete));

        assertEquals(0, work.getIterReadBytes());
        assertEquals(List.of("q"), keys());
        assertEquals("qstays".length(), store.usedBytes());
    }

    @Test
    void aPreparationTakesAccountOfTheWritesThatRunBesideIt() {
        int keys = 20_000;
        apply(new Command.SetQuota(1 << 30));
        Command.DeletePrefix delete = new Command.DeletePrefix(bytes("p/"), null);
        Random random = new Random(1);
        writeMany(keys, i -> new Change(bytes("p/" + i), bytes("v"), 1 + i));

        CompletableFuture<Boolean> prepared = CompletableFuture.supplyAsync(() -> store.prepare(delete));
        while (!prepared.isDone()) {
            byte[] key = bytes("p/" + random.nextInt(keys + 1000));
            write(random.nextInt(3) == 0 ? Change.delete(key) : new Change(key, bytes("other"), random.nextInt(3)));
        }

        assertTrue(prepared.join());
        long expected = keys().size();
        assertEquals(new Result.Deleted(index + 1, expected, false), apply(delete));
        assertEquals(0, store.usedBytes());
        assertEquals(Change.NEVER, store.nextExpiryMillis());
    }

    @Test
    void aPrefixWithTooManyExpiringKeysCannotBePrepared() {
        String padding = "x".repeat(16_000);
        writeMany(2100, i -> new Change(bytes("p/" + i + padding), bytes("v"), 5));

        assertFalse(store.prepare(new Command.DeletePrefix(bytes("p/"), null)));
        assertTrue(store.prepare(new Command.DeletePrefix(bytes("p/1"), null)));
    }

    @Test
    void aPrefixDeleteWithoutEventsEndsOnlyTheWatchesThatOverlapIt() {
        writeMany(HISTORY + 1, i -> Change.put(bytes("p/" + i), bytes("v")));
        Cursor start = Cursor.endOf(index);
        write(Change.put(bytes("q/before"), bytes("v")));
        Cursor beforeDelete = Cursor.endOf(index);
        apply(new Command.DeletePrefix(bytes("p/"), null));
        write(Change.put(bytes("q/after"), bytes("v")));

        assertEquals(List.of("q/before", "q/after"), watch(start, "q/"));
        assertEquals(List.of("q/before"), watch(start, ""));
        for (String overlapping : List.of("", "p", "p/", "p/1")) {
            assertNull(store.eventsAfter(beforeDelete, bytes(overlapping), 100), overlapping);
        }
    }

    @Test
    void aWatchSkipsCompactedEntriesThatChangedOnlyOtherKeys() {
        write(Change.put(bytes("q/1"), bytes("v")));
        Cursor start = Cursor.endOf(index);
        writeMany(2 * HISTORY, i -> Change.put(bytes("p/" + i), bytes("v")));
        write(Change.put(bytes("q/2"), bytes("v")));

        assertNull(store.eventsAfter(start, 100));
        assertEquals(List.of("q/2"), watch(store.skipUnrelated(start, bytes("q/")), "q/"));
        assertEquals(start, store.skipUnrelated(start, bytes("p/7")));
    }

    @Test
    void theCheckOfALeaseSkipsTheKeysOfEachPrefix() {
        long lease = apply(new Command.GrantLease(1000, 1, "", 0, 1, null)).index();
        long next = apply(new Command.GrantLease(1000, 1, "", 0, 1, null)).index();
        write(new Change(bytes("other"), new byte[0], 0, next));
        writeMany(1000, i -> new Change(bytes("a/" + i), new byte[0], 0, lease));
        List<byte[]> names =
                List.of(bytes("a/"), bytes("a"), bytes("a0"), new byte[] {'b', -1}, bytes("c"), new byte[] {-1});
        writeMany(names.size(), i -> new Change(names.get(i), new byte[0], 0, lease));

        for (long subset = 0; subset < 1L << names.size(); subset++) {
            List<byte[]> prefixes = BitSet.valueOf(new long[] {subset}).stream()
                    .mapToObj(names::get)
                    .toList();
            List<byte[]> scanned = store.keysOfLease(
                    lease, key -> prefixes.stream().noneMatch(prefix -> Spaces.startsWith(key, prefix)), 1);
            PerfContext work = countWork();
            assertArrayEquals(
                    scanned.toArray(),
                    store.view(view -> view.keyOfLeaseOutside(lease, prefixes)).stream()
                            .toArray());
            assertTrue(work.getNextOnMemtableCount() + work.getSeekOnMemtableCount() < 20);
        }
    }

    private List<String> watch(Cursor cursor, String prefix) {
        List<Event> events = store.eventsAfter(cursor, bytes(prefix), 100);
        assertNotNull(events);
        return Objects.requireNonNull(events).stream()
                .map(event -> new String(event.key(), UTF_8))
                .filter(key -> key.startsWith(prefix))
                .toList();
    }

    /** Counts for this thread. */
    private PerfContext countWork() {
        store.db().setPerfLevel(PerfLevel.ENABLE_COUNT);
        PerfContext work = store.db().getPerfContext();
        work.reset();
        return work;
    }

    private List<String> keys() {
        return store.page(new byte[0], null, Integer.MAX_VALUE, Long.MAX_VALUE).items().stream()
                .map(item -> new String(item.key(), UTF_8))
                .toList();
    }

    private void writeMany(int count, IntFunction<Change> change) {
        write(IntStream.range(0, count).mapToObj(change).toArray(Change[]::new));
    }

    private void write(Change... changes) {
        apply(new Command.Write(List.of(changes), List.of(), null));
    }

    private Result apply(Command command) {
        return store.apply(new Position(1, ++index), command);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
