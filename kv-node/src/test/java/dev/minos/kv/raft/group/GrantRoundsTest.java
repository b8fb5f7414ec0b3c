package dev.minos.kv.raft.group;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.WriteFailedException;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Before format 5, a lease is named after the index of its log entry, so grants wait together but share no entry. */
final class GrantRoundsTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final List<Command> log = new ArrayList<>();
    private final List<CompletableFuture<Result>> outcomes = new ArrayList<>();
    private final WriteBatcher batcher = new WriteBatcher(this::propose, LONG, LONG, Runnable::run, () -> 0);

    private CompletableFuture<Result> propose(Command command) {
        CompletableFuture<Result> outcome = new CompletableFuture<>();
        log.add(command);
        outcomes.add(outcome);
        return outcome;
    }

    @Test
    void grantsWaitTogetherAndGetAnEntryEach() {
        List<CompletableFuture<Result>> answers = add(grant(1), grant(2), grant(3));
        assertEquals(List.of(grant(1)), log);

        apply(0);
        assertEquals(List.of(grant(1), grant(2), grant(3)), log);
        apply(1);
        apply(2);

        assertEquals(
                List.of(0L, 1L, 2L),
                answers.stream().map(answer -> answer.join().index()).toList());
    }

    @Test
    void writesBetweenGrantsStillShareAnEntry() {
        Command.Write first = put("a");
        Command.Write second = put("b");
        add(grant(1), first, grant(2), second, grant(3));

        apply(0);

        assertEquals(List.of(grant(1), new Command.Together(List.of(first, second)), grant(2), grant(3)), log);
    }

    @Test
    void aFailedGrantFailsNoOtherAndTheNextRoundWaitsForAllEntries() {
        List<CompletableFuture<Result>> answers = add(grant(1), grant(2), grant(3));
        apply(0);
        add(grant(4));

        IllegalStateException refused = new IllegalStateException("refused");
        outcomes.get(2).completeExceptionally(new WriteFailedException(Failure.ofWrite(refused, false), refused));
        assertTrue(answers.get(2).isCompletedExceptionally());
        assertFalse(answers.get(1).isDone());
        assertEquals(3, log.size());

        apply(1);
        assertEquals(1, answers.get(1).join().index());
        assertEquals(grant(4), log.get(3));
    }

    private List<CompletableFuture<Result>> add(Command... commands) {
        return Stream.of(commands).map(command -> batcher.add(command, 4)).toList();
    }

    private void apply(int index) {
        outcomes.get(index).complete(new Result.Done(index, false, false));
    }

    private static Command grant(long ttlMillis) {
        return new Command.GrantLease(ttlMillis, 0, "", 0, 1, null);
    }

    private static Command.Write put(String key) {
        return new Command.Write(List.of(Change.put(key.getBytes(UTF_8), new byte[1])), List.of(), null);
    }
}
