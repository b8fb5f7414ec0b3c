package dev.minos.kv.raft.group;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.WriteFailedException;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.Session;
import dev.minos.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class WriteBatcherProperties {
    private static final Duration LONG = Duration.ofMinutes(1);

    /** Entries that have been proposed and wait for their answer. */
    private final Deque<Entry> proposed = new ConcurrentLinkedDeque<>();

    private final AtomicLong nanos = new AtomicLong();

    private record Entry(List<Command.Write> writes, CompletableFuture<Result> answer) {
        /** Each write is told the number of its own value. */
        void succeed() {
            List<Result> results = writes.stream().map(Entry::result).toList();
            answer.complete(results.size() == 1 ? results.get(0) : new Result.Each(0, results));
        }

        private static Result result(Command.Write write) {
            byte[] value = write.changes().get(0).value();
            return new Result.Done(Long.parseLong(new String(value, UTF_8)), false, false);
        }
    }

    private WriteBatcher entries(Duration timeout) {
        return entries(LONG, timeout);
    }

    private WriteBatcher entries(Duration longestWait, Duration timeout) {
        return new WriteBatcher(
                command -> {
                    Entry entry = new Entry(
                            command instanceof Command.Together together
                                    ? together.writes()
                                    : List.of((Command.Write) command),
                            new CompletableFuture<>());
                    proposed.add(entry);
                    return entry.answer;
                },
                longestWait,
                timeout,
                Runnable::run,
                nanos::get);
    }

    private static Command.Write write(int key, int value, @Nullable String client) {
        return new Command.Write(
                List.of(Change.put(("k" + key).getBytes(UTF_8), ("" + value).getBytes(UTF_8))),
                List.of(),
                client == null ? null : new Session(client, value + 1));
    }

    @Test
    void theNextEntryWaitsForTheClientsThatWereJustAnswered() {
        WriteBatcher entries = threeWaitAfterAnEntryThatTook(LONG);
        assertTrue(proposed.isEmpty());

        entries.add(write(0, 4, null), 1);
        assertEquals(4, proposed.remove().writes().size());
    }

    @Test
    void clientsThatDoNotWriteAgainHoldUpNoWrite() {
        WriteBatcher entries = threeWaitAfterAnEntryThatTook(Duration.ofMillis(1));
        Await.until(() -> "the waiting writes", LONG.dividedBy(4), () -> !proposed.isEmpty());
        entries.add(write(4, 4, null), 1);
        nanos.addAndGet(1_000_000);
        assertEquals(3, proposed.getFirst().writes().size());

        proposed.remove().succeed();
        Await.until(() -> "the last write", LONG.dividedBy(4), () -> !proposed.isEmpty());
        assertEquals(1, proposed.remove().writes().size());
    }

    private WriteBatcher threeWaitAfterAnEntryThatTook(Duration time) {
        WriteBatcher entries = entries(LONG);
        for (int key = 0; key < 4; key++) {
            entries.add(write(key, key, null), 1);
        }
        nanos.addAndGet(time.toNanos());
        proposed.remove().succeed();
        return entries;
    }

    /** Whatever comes, and whenever entries are answered (a step of 0): every write is answered once, as its own. */
    @Property(tries = 300)
    void everyWriteGetsItsOwnAnswer(@ForAll @Size(max = 60) List<@IntRange(max = 9) Integer> steps) {
        proposed.clear();
        WriteBatcher entries = entries(LONG);
        List<CompletableFuture<Result>> answers = new ArrayList<>();
        for (int step : steps) {
            if (step == 0) {
                answerOne();
            } else {
                String client = step % 3 == 0 ? "c" + step / 4 : null;
                answers.add(entries.add(write(step, answers.size(), client), 1));
            }
        }
        while (!proposed.isEmpty()) {
            answerOne();
        }
        for (int i = 0; i < answers.size(); i++) {
            assertTrue(answers.get(i).isDone(), "write " + i);
            assertEquals(i, answers.get(i).join().index());
        }
    }

    private void answerOne() {
        Entry entry = proposed.poll();
        if (entry != null) {
            Set<Object> apart = new HashSet<>();
            for (Command.Write write : entry.writes) {
                assertTrue(apart.add(new String(write.changes().get(0).key(), UTF_8)), "a key twice");
                Session session = write.session();
                assertTrue(session == null || apart.add("client " + session.client()), "a client twice");
            }
            entry.succeed();
        }
    }

    @Test
    void whoComesMeanwhileSharesTheNextEntry() {
        WriteBatcher entries = entries(LONG);
        for (int i = 0; i < 5; i++) {
            CompletableFuture<Result> ignored = entries.add(write(i, i, null), 1);
        }
        assertEquals(List.of(1), sizes());
        proposed.remove().succeed();
        assertEquals(List.of(4), sizes());
    }

    @Test
    void nobodyWaitsLongForASlowEntry() {
        WriteBatcher entries = entries(Duration.ofMillis(1), LONG);
        for (int i = 0; i < 3; i++) {
            CompletableFuture<Result> ignored = entries.add(write(i, i, null), 1);
        }
        Await.until("three writes to be proposed", LONG, () -> writesProposed() >= 3);
        assertEquals(3, writesProposed(), "though nothing was answered");
    }

    private int writesProposed() {
        return sizes().stream().mapToInt(Integer::intValue).sum();
    }

    private List<Integer> sizes() {
        return proposed.stream().map(entry -> entry.writes.size()).toList();
    }

    @Test
    void whoDoesNotFitHoldsNobodyUp() {
        WriteBatcher entries = entries(LONG);
        for (int i = 0; i < 10; i++) {
            CompletableFuture<Result> ignored = entries.add(write(1, i, null), 1);
        }
        assertEquals(9, proposed.size(), "writes of one key cannot share an entry, and only the last one waits");
        while (proposed.size() > 1) {
            proposed.remove().succeed();
        }
        assertEquals(List.of(1), sizes());
    }

    @Test
    void aFailureIsThatOfEveryWriteOfItsEntryAndOfNoOther() {
        WriteBatcher entries = entries(LONG);
        List<CompletableFuture<Result>> answers = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            answers.add(entries.add(write(i, i, null), 1));
        }
        proposed.remove().succeed();
        IllegalStateException why = new IllegalStateException("lost");
        proposed.remove().answer.completeExceptionally(new WriteFailedException(Failure.ofWrite(why, true), why));
        for (int i = 0; i < 5; i++) {
            assertEquals(i >= 1, answers.get(i).isCompletedExceptionally(), "write " + i);
        }
    }

    @Test
    void whoWaitsTooLongIsToldThatNobodyKnows() {
        WriteBatcher entries = entries(Duration.ofMillis(1));
        List<CompletableFuture<Result>> answers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            answers.add(entries.add(write(i, i, null), 1));
        }
        assertEquals(1, proposed.size());
        CompletionException failure = assertThrows(CompletionException.class, answers.get(2)::join);
        WriteFailedException said = assertInstanceOf(WriteFailedException.class, failure.getCause());
        assertEquals(Failure.Effect.UNKNOWN, said.failure().effect());
    }
}
