package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order and the cost of waiting for a lock, at one node with several groups. */
@Timeout(120)
final class LockQueueIT {
    private static final Duration LONG = Duration.ofSeconds(90);

    @TempDir
    static Path directory;

    static TestCluster cluster;
    static KvClient kv;

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.embedded(directory, 1, "--groups", "3");
        kv = KvClient.connect(cluster.node("n1").http);
    }

    @AfterAll
    static void stop() throws Exception {
        kv.close();
        cluster.close();
    }

    private static long keys(String prefix) {
        return kv.page(Bytes.of(prefix), null, 1000, Level.CONSISTENT).entries().size();
    }

    /** Returns when the waiter has its place. Its result is its token. */
    private static FutureTask<Long> enqueue(KvClient client, String name) {
        String folder = name.substring(0, name.indexOf('/'));
        long before = keys(folder);
        FutureTask<Long> waiter = waiter(client, name);
        Await.until("a place in the queue", Duration.ofSeconds(10), () -> keys(folder) > before);
        return waiter;
    }

    private static FutureTask<Long> waiter(KvClient client, String name) {
        FutureTask<Long> waiter = new FutureTask<>(() -> {
            try (Lease lock = client.lock(name, "waiter", LONG, LONG).orElseThrow()) {
                return lock.token();
            }
        });
        new Thread(waiter, "waiter").start();
        return waiter;
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain/lock", "{tag}a/lock", "tagged/{tag}lock"})
    void waitersAreServedInTheirOrderAtFourEntriesEach(String name) throws Exception {
        Lease holder = kv.lock(name, "holder", LONG, LONG).orElseThrow();
        List<FutureTask<Long>> waiters =
                IntStream.range(0, 8).mapToObj(i -> enqueue(kv, name)).toList();

        holder.close();
        long again = waiter(kv, name).get();

        long token = holder.token();
        for (FutureTask<Long> waiter : waiters) {
            assertTrue(waiter.get() > token);
            token = waiter.get();
        }
        assertTrue(again > token, "the former holder went to the end of the queue");
        assertTrue(again - holder.token() <= 4 * 9 + 1, again - holder.token() + " entries");
        assertEquals(0, keys(name.substring(0, name.indexOf('/'))));
    }

    @Test
    void waitersThatLeaveDoNotHoldUpOrAdmitThoseBehind() throws Exception {
        String name = "leaving/lock";
        KvClient other = KvClient.connect(cluster.node("n1").http);
        Lease holder = kv.lock(name, "holder", LONG, LONG).orElseThrow();
        FutureTask<Long> first = enqueue(kv, name);
        FutureTask<Long> interrupted = enqueue(kv, name);
        FutureTask<Long> closed = enqueue(other, name);
        FutureTask<Long> last = enqueue(kv, name);

        assertEquals(Optional.empty(), kv.lock(name, "impatient", LONG, Duration.ofMillis(200)));
        interrupted.cancel(true);
        other.close();
        assertThrows(ExecutionException.class, closed::get);
        Await.until("two waiters to remain", () -> keys("leaving/") == 3);
        assertFalse(first.isDone() || last.isDone());
        holder.close();

        assertTrue(first.get(30, TimeUnit.SECONDS) < last.get(30, TimeUnit.SECONDS));
    }

    @Test
    void aWatchOfAnElectionShowsOnlyItsLeaders() throws Exception {
        String name = "watched/boss";
        try (Watch watch = kv.watch(name)) {
            Leadership term = kv.election(name).campaign("first", LONG, LONG).orElseThrow();
            FutureTask<Long> next = enqueue(kv, name);
            // An operator deposes the leader.
            kv.delete(name);
            assertTrue(next.get(20, TimeUnit.SECONDS) > term.token());
            term.close();
            for (int i = 0; i < 4; i++) {
                assertEquals(name, watch.next(LONG).orElseThrow().key().text());
            }
        }
    }

    @Test
    void aNameThatCanHaveNoQueueStillExcludes() throws Exception {
        for (String name : List.of("odd/{}", "odd/}", "odd/{", "long/" + "n".repeat(4000))) {
            Lease holder = kv.lock(name, "holder", LONG, LONG).orElseThrow();
            List<FutureTask<Long>> waiters = List.of(waiter(kv, name), waiter(kv, name));
            assertEquals(Optional.empty(), kv.lock(name, "impatient", LONG, Duration.ofMillis(100)));
            holder.close();
            assertNotEquals(waiters.get(0).get(), waiters.get(1).get());
        }
    }
}
