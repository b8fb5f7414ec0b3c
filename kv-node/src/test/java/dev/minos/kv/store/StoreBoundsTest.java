package dev.minos.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.kv.store.Result.Rejected.Reason;
import dev.minos.kv.store.txn.Transaction;
import dev.minos.kv.store.txn.Transaction.Kind;
import dev.minos.kv.store.txn.Transaction.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the store does at the limits that keep one log entry from exhausting a replica. */
final class StoreBoundsTest {
    private static final int MIB = 1 << 20;

    private StoreMemory memory;
    private Store store;
    private long index;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        memory = StoreMemory.of(StoreMemory.LEAST_BYTES);
        store = Store.open(directory, new StoreLimits(20, 64 * MIB, 10), memory);
    }

    @AfterEach
    void close() {
        store.close();
        memory.close();
    }

    @Test
    void aTransactionThatReadsOrWritesTooMuchHasNoEffect() {
        List<Operation> gets = new ArrayList<>(List.of(new Operation(Kind.PUT, Change.put(bytes("mark"), bytes("1")))));
        List<Operation> appends = new ArrayList<>(gets);
        for (int i = 0; i < 5; i++) {
            write(Change.put(bytes("k" + i), new byte[MIB - 1]));
            gets.add(new Operation(Kind.GET, Change.delete(bytes("k" + i))));
            appends.add(new Operation(Kind.APPEND, Change.put(bytes("k" + i), bytes("x"))));
        }
        for (List<Operation> operations : List.of(gets, appends)) {
            Result result = apply(txn(operations, null));
            assertEquals(new Result.Rejected(index, Reason.TRANSACTION_TOO_LARGE, false), result);
        }
        assertNull(store.get(bytes("mark")));
    }

    @Test
    void largeResultsWaitOnDiskAndTheOutcomeOutlivesThem() {
        write(Change.put(bytes("k"), new byte[MIB]));
        List<Operation> get = Collections.nCopies(3, new Operation(Kind.GET, Change.delete(bytes("k"))));
        Command first = txn(get, new Session("c", 1));
        assertEquals(new Result.Transacted(2, true, null, false), apply(first));
        assertEquals(3, Objects.requireNonNull(store.results(2)).size());

        for (int i = 0; i < 22; i++) {
            apply(txn(get, null));
        }

        assertNull(store.results(2));
        assertNotNull(store.results(index - 20));
        assertEquals(new Result.Transacted(2, true, null, true), apply(first));
    }

    @Test
    void largeResultsOfASharedEntryAreKeptApartAndDroppedTogether() {
        List<Command.Txn> readers = new ArrayList<>();
        for (String key : List.of("a", "b", "c")) {
            write(Change.put(bytes(key), new byte[MIB]));
            List<Operation> gets =
                    Collections.nCopies(readers.size() + 1, new Operation(Kind.GET, Change.delete(bytes(key))));
            readers.add(new Command.Txn(new Transaction(List.of(), gets, List.of()), MIB, null));
        }
        for (int i = 0; i < 12; i++) {
            apply(new Command.Shared(List.copyOf(readers)));
        }

        for (int i = 0; i < readers.size(); i++) {
            assertEquals(
                    i + 1,
                    Objects.requireNonNull(store.results(index - 9, readers.get(i)))
                            .size());
            assertNull(store.results(index - 10, readers.get(i)));
        }
    }

    @Test
    void deletingMoreKeysThanTheEventLogHoldsTellsWatchersThatTheyMissedChanges() {
        apply(new Command.SetQuota(MIB));
        long lease = apply(new Command.GrantLease(1000, 1, "", 0, 1, null)).index();
        byte[] prefix = {'p', -1};
        for (int i = 0; i < 30; i++) {
            byte[] key = {'p', -1, (byte) (-1 - i)};
            write(i % 2 == 0 ? new Change(key, bytes("v"), 5) : new Change(key, bytes("v"), Change.NEVER, lease));
        }
        write(Change.put(bytes("q"), bytes("stays")));

        assertEquals(new Result.Deleted(index + 1, 30, false), apply(new Command.DeletePrefix(prefix, null)));

        assertEquals(1, store.page(new byte[0], null, 100, MIB).items().size());
        assertNull(store.eventsAfter(Event.Cursor.endOf(index - 1), 100));
        assertEquals(List.of(), store.keysOfLease(lease, key -> true, MIB));
        assertEquals(1001, store.nextExpiryMillis());
        assertEquals(64 + "qstays".length(), store.usedBytes());
        write(Change.put(bytes("r"), bytes("1")));
        assertEquals(
                1,
                Objects.requireNonNull(store.eventsAfter(Event.Cursor.endOf(index - 1), 100))
                        .size());
    }

    @Test
    void aFullLeaseTakesNoFurtherKeyButItsKeysCanBeRewritten() {
        long lease = apply(new Command.GrantLease(1000, 1, "", 0, 1, null)).index();
        write(IntStream.range(0, LeaseState.MAX_KEYS)
                .mapToObj(i -> new Change(bytes("k" + i), bytes("v"), Change.NEVER, lease))
                .toArray(Change[]::new));

        assertEquals(
                new Result.Rejected(3, Reason.LEASE_FULL, false),
                write(new Change(bytes("more"), bytes("v"), Change.NEVER, lease)));
        assertInstanceOf(Result.Done.class, write(new Change(bytes("k1"), bytes("w"), Change.NEVER, lease)));
        apply(new Command.Expire(1001));
        assertEquals(List.of(), store.page(new byte[0], null, 100, MIB).items());
    }

    @Test
    void onlyCommandsThatUseNewFeaturesAreWrittenInFormat2() {
        Command.Write plain = new Command.Write(List.of(new Change(bytes("k"), bytes("v"), 7)), List.of(), null);
        Command.Write leased = new Command.Write(List.of(new Change(bytes("l"), bytes("v"), 0, 7)), List.of(), null);
        assertEquals(1, CommandCodec.encode(new Command.Together(List.of(plain)))[0]);
        assertEquals(1, CommandCodec.encode(new Command.Expire(1))[0]);
        assertEquals(2, CommandCodec.encode(new Command.Together(List.of(plain, leased)))[0]);
        assertEquals(2, CommandCodec.encode(new Command.SetQuota(1))[0]);
    }

    private static Command txn(List<Operation> operations, @Nullable Session session) {
        return new Command.Txn(new Transaction(List.of(), operations, List.of()), MIB, session);
    }

    private Result write(Change... changes) {
        return apply(new Command.Write(List.of(changes), List.of(), null));
    }

    private Result apply(Command command) {
        return store.apply(new Position(1, ++index), command);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
