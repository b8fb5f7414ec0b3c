package dev.minos.kv.raft.group;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.kv.store.Command;
import dev.minos.kv.store.CommandCodec;
import dev.minos.kv.store.Event;
import dev.minos.kv.store.Position;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.Store;
import dev.minos.kv.store.StoreLimits;
import dev.minos.kv.store.StoreMemory;
import dev.minos.kv.store.consul.Answer;
import dev.minos.kv.store.consul.LockSession;
import dev.minos.kv.store.consul.Operation;
import dev.minos.kv.store.consul.Operation.Verb;
import dev.minos.kv.store.consul.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes of Consul's API that arrive while an entry is under way, applied to a real store. */
final class ConsulBatchingTest {
    private final Queue<Runnable> log = new ArrayDeque<>();
    private final WriteBatcher batcher =
            new WriteBatcher(this::propose, Duration.ofHours(1), Duration.ofHours(1), Runnable::run, () -> 0);
    private StoreMemory memory;
    private Store store;
    private long entries;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        memory = StoreMemory.of(StoreMemory.LEAST_BYTES);
        store = Store.open(directory, StoreLimits.DEFAULT, memory);
        write(Verb.SET, "first", 1);
    }

    @AfterEach
    void close() {
        store.close();
        memory.close();
    }

    @Test
    void putsAndDeletesShareAnEntryAndGetTheirOwnResults() {
        var z = write(Verb.SET, "z", 1);
        var deleted = write(Verb.DELETE, "first", 0);
        var a = write(Verb.SET, "a", 1);
        applyAll();

        assertEquals(2, entries);
        assertEquals(List.of("z"), keys(z));
        assertEquals(List.of(), keys(deleted));
        assertEquals(List.of("a"), keys(a));
        assertNull(store.get("first".getBytes(UTF_8)));
    }

    @Test
    void twoPutsOfOneKeyGetDifferentVersions() {
        var earlier = write(Verb.SET, "k", 1);
        var later = write(Verb.SET, "k", 2);
        applyAll();

        assertEquals(earlier.join().index() + 1, later.join().index());
    }

    @Test
    void aFailedConditionFailsNoOtherWrite() {
        var put = write(Verb.SET, "k", 1);
        var create = write(Verb.CAS, "first", 2);
        applyAll();

        assertEquals(List.of("k"), keys(put));
        assertEquals(1, answer(create).failures().size());
    }

    @Test
    void onlyTheWriteThatExceedsTheQuotaIsRejected() {
        propose(new Command.SetQuota(1000));
        var large = write(Verb.SET, "large", 2000);
        var small = write(Verb.SET, "small", 1);
        applyAll();

        assertInstanceOf(Result.Rejected.class, large.getNow(null));
        assertEquals(List.of("small"), keys(small));
        assertNull(store.get("large".getBytes(UTF_8)));
        assertNotNull(store.get("small".getBytes(UTF_8)));
    }

    @ParameterizedTest
    @CsvSource({"3, 5", "4, 2"})
    void renewalsShareAnEntryFromFormat4AndEachExtendsItsOwnSession(int format, int expectedEntries) {
        LockSession a = createSession();
        LockSession b = createSession();
        LockSession idle = createSession();
        LockSession ended = createSession();
        propose(new Command.Consul(new Request.Destroy(ended.id(), 0)));
        applyAll();
        long before = entries;

        var renewals = List.of(
                renew(a, 100, format),
                renew(b, 400, format),
                renew(ended, 500, format),
                renew(a, 300, format),
                renew(b, 200, format));
        applyAll();

        assertEquals(expectedEntries, entries - before);
        assertEquals(
                Arrays.asList(a, b, null, a, b),
                renewals.stream().map(each -> answer(each).session()).toList());
        assertEndsNext(idle, 1000);
        assertEndsNext(a, 1300);
        assertEndsNext(b, 1400);
    }

    @Test
    void sessionsAreCreatedLockedAndDestroyedTogetherFromFormat5() {
        LockSession.Terms terms = new LockSession.Terms("", "n1", 0, false, "", true, "");
        List<LockSession> sessions =
                together(IntStream.range(0, 3).mapToObj(i -> new Request.Create(7, terms, 1000, 0))).stream()
                        .map(answer -> Objects.requireNonNull(answer.session()))
                        .toList();
        assertEquals(3, sessions.stream().map(LockSession::id).distinct().count());
        sessions.forEach(session -> assertEquals(entries, session.createIndex()));

        long before = entries;
        together(sessions.stream()
                        .map(session -> new Request.Transact(
                                List.of(new Operation(
                                        Verb.LOCK,
                                        session.id().toString().getBytes(UTF_8),
                                        new byte[1],
                                        0,
                                        0,
                                        session.id().toString())),
                                0)))
                .forEach(answer -> assertEquals(List.of(), answer.failures()));
        together(sessions.stream().map(session -> new Request.Destroy(session.id(), 0)));

        sessions.forEach(session -> assertNull(store.lease(LockSession.lease(session.id()))));
        assertEquals(
                6,
                Objects.requireNonNull(store.eventsAfter(Event.Cursor.endOf(before), 100)).stream()
                        .filter(event -> event.key().length > 30)
                        .count());
    }

    /** Returns the answers to requests that wait behind one entry, and must share the next. */
    private List<Answer> together(Stream<Request> requests) {
        applyAll();
        long before = entries;
        write(Verb.DELETE, "first", 0);
        var results = requests.map(request -> batcher.add(new Command.Consul(request), 5))
                .toList();
        applyAll();
        assertEquals(before + 2, entries);
        return results.stream().map(ConsulBatchingTest::answer).toList();
    }

    private void assertEndsNext(LockSession session, long millis) {
        assertEquals(millis, store.nextExpiryMillis());
        assertNotNull(store.lease(LockSession.lease(session.id())));
        propose(new Command.Expire(millis));
        applyAll();
        assertNull(store.lease(LockSession.lease(session.id())));
    }

    /** It lasts for 1,000 ms. */
    private LockSession createSession() {
        LockSession.Terms terms = new LockSession.Terms("", "n1", 0, false, "", true, "");
        var created = propose(new Command.Consul(new Request.Create(7, terms, 1000, 0)));
        applyAll();
        return Objects.requireNonNull(answer(created).session());
    }

    private CompletableFuture<Result> renew(LockSession session, long nowMillis, int format) {
        return batcher.add(new Command.Consul(new Request.Renew(session.id(), nowMillis)), format);
    }

    private CompletableFuture<Result> write(Verb verb, String key, int bytes) {
        Operation operation = new Operation(verb, key.getBytes(UTF_8), new byte[bytes], 0, 0, "");
        return batcher.add(new Command.Consul(new Request.Transact(List.of(operation), 0)), 4);
    }

    private CompletableFuture<Result> propose(Command command) {
        Command logged = assertDoesNotThrow(() -> CommandCodec.decode(CommandCodec.encode(command)));
        return CompletableFuture.supplyAsync(() -> store.apply(new Position(1, ++entries), logged), log::add);
    }

    private void applyAll() {
        while (!log.isEmpty()) {
            log.remove().run();
        }
    }

    private static Answer answer(CompletableFuture<Result> result) {
        return assertInstanceOf(Result.Consul.class, result.getNow(null)).answer();
    }

    private static List<String> keys(CompletableFuture<Result> result) {
        return answer(result).items().stream()
                .map(item -> new String(item.key(), UTF_8))
                .toList();
    }
}
