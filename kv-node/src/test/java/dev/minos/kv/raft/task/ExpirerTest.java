package dev.minos.kv.raft.task;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.CommandCodec;
import dev.minos.kv.store.Position;
import dev.minos.kv.store.Store;
import dev.minos.kv.store.StoreLimits;
import dev.minos.kv.store.StoreMemory;
import dev.minos.kv.store.state.LogTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When leaders end leases, with times in milliseconds. */
final class ExpirerTest {
    private StoreMemory memory;
    private Store store;
    private long index;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        memory = StoreMemory.of(StoreMemory.LEAST_BYTES);
        store = Store.open(directory, StoreLimits.DEFAULT, memory);
    }

    @AfterEach
    void close() {
        store.close();
        memory.close();
    }

    @Test
    void underOneLeaderALeaseEndsOnTime() throws IOException {
        long lease = grant(100, 10);
        lead(10, 109);
        assertNotNull(store.lease(lease));
        lead(10, 110);
        assertNull(store.lease(lease));
    }

    @Test
    void afterAnOutageEachLeaseHasOneTimeToLiveButKeysExpire() throws IOException {
        byte[] key = {'k'};
        apply(new Command.Write(List.of(new Change(key, key, 500)), List.of(), null));
        long first = index + 1;
        for (int i = 0; i < 1100; i++) {
            grant(100, 10);
        }
        long longer = grant(200, 10);

        lead(1000, 1000);
        assertNull(store.get(key));
        lead(1000, 1099);
        assertEquals(List.of(), store.overdueLeases(1099, 1));
        assertEquals(1101, store.overdueLeases(Long.MAX_VALUE, 2000).size());
        lead(1000, 1100);
        assertNull(store.lease(first));
        assertEquals(1, store.overdueLeases(Long.MAX_VALUE, 2000).size());
        lead(1000, 1200);
        assertNull(store.lease(longer));
    }

    @Test
    void repeatedElectionsDoNotKeepALeaseAlive() throws IOException {
        long lease = grant(100, 0);
        for (long now = 10; now < 200; now += 10) {
            lead(now, now);
            assertNotNull(store.lease(lease));
        }
        lead(200, 200);
        assertNull(store.lease(lease));
    }

    @Test
    void aRenewalEarnsAnotherGracePeriod() throws IOException {
        long lease = grant(100, 0);
        lead(1000, 1000);
        apply(new Command.KeepAlive(lease, 1001));
        lead(2000, 2099);
        assertNotNull(store.lease(lease));
        lead(3000, 3000);
        assertNull(store.lease(lease));
    }

    @Test
    void aBuildWithoutGracePeriodsReadsOneAsAKeepAlive() {
        byte[] keepAlive = CommandCodec.encode(new Command.KeepAlive(7, 1000));
        assertArrayEquals(keepAlive, Arrays.copyOf(CommandCodec.encode(new Command.Grace(7, 1000)), keepAlive.length));
    }

    @Test
    void anIdleLeaderLogsItsTimeOnlyWhileThereAreDeadlines() throws IOException {
        assertFalse(Expirer.isTimeDue(store, new LogTime(1_000_000, 0)));
        grant(1_000_000, 0);
        assertTrue(Expirer.isTimeDue(store, new LogTime(0, 0)));
        store.apply(new Position(1, ++index), new CommandCodec.Timed(new Command.Barrier(), new LogTime(0, 0)));
        assertFalse(Expirer.isTimeDue(store, new LogTime(59_999, 0)));
        assertTrue(Expirer.isTimeDue(store, new LogTime(60_000, 0)));
        assertTrue(Expirer.isTimeDue(store, new LogTime(1, 5_000)));
    }

    @Test
    void theTimeFollowsACommandWithoutChangingIt() throws IOException {
        for (Command command : List.of(new Command.KeepAlive(7, 9), new Command.Grace(7, 9), new Command.Barrier())) {
            byte[] plain = CommandCodec.encode(command);
            CommandCodec.Timed timed = new CommandCodec.Timed(command, new LogTime(1, -1));
            assertArrayEquals(plain, Arrays.copyOf(CommandCodec.encode(timed), plain.length));
            assertEquals(timed, CommandCodec.decodeTimed(CommandCodec.encode(timed)));
            assertNull(CommandCodec.decodeTimed(plain).time());
        }
    }

    private void lead(long since, long now) throws IOException {
        for (List<Command> due = Expirer.due(store, since, now); !due.isEmpty(); due = Expirer.due(store, since, now)) {
            for (Command command : due) {
                apply(command);
            }
        }
    }

    private long grant(long ttl, long now) throws IOException {
        apply(new Command.GrantLease(ttl, now, "", 0, 1, null));
        return index;
    }

    private void apply(Command command) throws IOException {
        store.apply(new Position(1, ++index), CommandCodec.decode(CommandCodec.encode(command)));
    }
}
