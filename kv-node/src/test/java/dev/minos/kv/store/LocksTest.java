package dev.minos.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.store.consul.Answer;
import dev.minos.kv.store.consul.LockSession;
import dev.minos.kv.store.consul.Operation;
import dev.minos.kv.store.consul.Operation.Verb;
import dev.minos.kv.store.consul.Request;
import dev.minos.kv.store.consul.Trial;
import dev.minos.kv.store.state.LockDelays;
import dev.minos.kv.store.state.Spaces;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** The bounds and stored forms of what Consul's API adds to the store. */
@SuppressWarnings("NullAway.Init") // by open()
final class LocksTest {
    private static final int HISTORY = 100;
    private static final byte[] KEY = {'k'};
    private StoreMemory memory;
    private Store store;
    private long index;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        memory = StoreMemory.of(StoreMemory.LEAST_BYTES);
        store = Store.open(directory, new StoreLimits(HISTORY, 64 << 20, 10), memory);
    }

    @AfterEach
    void close() {
        store.close();
        memory.close();
    }

    @Test
    void ourOwnPutKeepsItsRecordAndItsLogFormat() throws RocksDBException {
        Command put = put(Change.put(KEY, new byte[] {7}));
        apply(put);

        assertEquals(1, put.format());
        assertArrayEquals(
                ByteBuffer.allocate(17).putLong(index).putLong(0).put((byte) 7).array(),
                store.db().get(Spaces.data(KEY)));
        assertEquals(3, put(new Change(KEY, KEY, 0, 0, Attributes.ofFlags(1))).format());
        assertEquals(3, new Command.Consul(new Request.Renew(new UUID(1, 2), 0)).format());
    }

    @Test
    void aSessionCannotHoldMoreThanOneEntryCanRelease() {
        UUID session = create(100);
        byte[] mebibyte = new byte[1 << 20];
        for (int i = 0; i < 38; i++) {
            assertInstanceOf(Result.Consul.class, run(Verb.LOCK, new byte[] {(byte) i}, mebibyte, session));
        }
        assertInstanceOf(Result.Consul.class, run(Verb.LOCK, KEY, KEY, session));

        Result.Rejected full = new Result.Rejected(index + 1, Result.Rejected.Reason.LEASE_FULL, false);
        assertEquals(full, run(Verb.LOCK, KEY, mebibyte, session));
        assertEquals(full.reason(), ((Result.Rejected) apply(put(Change.put(KEY, mebibyte)))).reason());
    }

    @Test
    void aLockedKeyMayExpireWithItsSessionAndItsOwnLease() {
        UUID session = create(100);
        run(Verb.LOCK, KEY, KEY, session);
        long lease = apply(new Command.GrantLease(100, 0, "", 0, 1, null)).index();
        apply(put(new Change(KEY, KEY, Change.NEVER, lease)));
        assertEquals(
                List.of(lease), store.leases(10).stream().map(LeaseState::id).toList());

        apply(new Command.Expire(100));
        apply(new Command.Expire(100));

        assertNull(store.get(KEY));
        assertEquals(Change.NEVER, store.nextExpiryMillis());
    }

    @Test
    void aLockDelayIsForgottenWhenItIsOver() {
        run(Verb.LOCK, KEY, KEY, create(100));

        apply(new Command.Expire(100));
        assertEquals(60_100, store.nextExpiryMillis());
        apply(new Command.Expire(60_100));

        assertEquals(Change.NEVER, store.nextExpiryMillis());
        assertEquals(0L, store.<Long>view(view -> view.delayedUntilMillis(KEY)));
    }

    @Test
    void aLockDelayLastsFromTheReleaseHoweverLongThatTookToCommit() {
        UUID holder = create(Long.MAX_VALUE / 2);
        UUID next = create(Long.MAX_VALUE / 2);
        run(Verb.LOCK, KEY, KEY, holder);
        long late = Duration.ofHours(1).toMillis();
        Request.Transact lock =
                new Request.Transact(List.of(new Operation(Verb.LOCK, KEY, KEY, 0, 0, next.toString())), late);
        List<Answer.Failure> delayed = List.of(Trial.delayed(0, KEY));

        // Both wait in the log for an hour.
        LockDelays.Screened inFlight = store.screenLocks(lock);
        assertEquals(List.of(), inFlight.delayed());
        apply(new Command.Consul(new Request.Destroy(holder, 0)));
        Result.Consul result = (Result.Consul) apply(new Command.Consul(inFlight.transaction()));
        assertEquals(delayed, result.answer().failures());

        apply(new Command.Expire(late));
        assertEquals(delayed, store.screenLocks(lock).delayed());

        // An older leader proposes it unchecked, and every replica must then apply it.
        assertEquals(
                List.of(),
                ((Result.Consul) apply(new Command.Consul(lock))).answer().failures());
        assertEquals(List.of(), store.screenLocks(lock).delayed());
    }

    @Test
    void sessionsAndValuesCountTowardsTheQuota() {
        apply(new Command.SetQuota(70));
        UUID session = create(100);

        assertInstanceOf(Result.Rejected.class, run(Verb.LOCK, KEY, new byte[6], session));
        assertInstanceOf(Result.Consul.class, run(Verb.LOCK, KEY, new byte[5], session));
        apply(new Command.Consul(new Request.Destroy(session, 0)));
        assertEquals(6, store.usedBytes());
    }

    @Test
    void aTransactionWithTooLargeATreeHasNoEffect() {
        putKeys(Trial.MAX_TREE_KEYS + 1);

        assertInstanceOf(Result.Rejected.class, run(Verb.DELETE_TREE, KEY, KEY, new UUID(0, 0)));
        assertNotNull(store.get("k0".getBytes(UTF_8)));
    }

    @Test
    void aPreparedPrefixDeleteFreesTheLocksOfItsKeys() {
        UUID session = create(100);
        run(Verb.LOCK, KEY, KEY, session);
        putKeys(HISTORY + 1);
        Command.DeletePrefix delete = new Command.DeletePrefix(KEY, null);

        assertTrue(store.prepare(delete));
        apply(delete);

        assertEquals(
                0,
                Objects.requireNonNull(store.lease(LockSession.lease(session))).keys());
        assertEquals(index, store.<Long>view("k5".getBytes(UTF_8), false, Long.MAX_VALUE, (view, deleted) -> deleted));
    }

    /** With a lock delay of an hour, which counts as a minute. */
    private UUID create(long leaseMillis) {
        LockSession.Terms terms =
                new LockSession.Terms("", "n1", Duration.ofHours(1).toNanos(), false, "", true, "");
        Result result = apply(new Command.Consul(new Request.Create(7, terms, leaseMillis, 0)));
        return Objects.requireNonNull(((Result.Consul) result).answer().session())
                .id();
    }

    private Result run(Verb verb, byte[] key, byte[] value, UUID session) {
        Operation operation = new Operation(verb, key, value, 0, 0, session.toString());
        return apply(new Command.Consul(new Request.Transact(List.of(operation), 0)));
    }

    private void putKeys(int count) {
        List<Change> changes = IntStream.range(0, count)
                .mapToObj(i -> Change.put(("k" + i).getBytes(UTF_8), KEY))
                .toList();
        apply(new Command.Write(changes, List.of(), null));
    }

    private static Command put(Change change) {
        return new Command.Write(List.of(change), List.of(), null);
    }

    private Result apply(Command command) {
        return store.apply(new Position(1, ++index), command);
    }
}
