package dev.minos.kv.raft.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.WriteFailedException;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.Store;
import dev.minos.kv.store.StoreLimits;
import dev.minos.kv.store.StoreMemory;
import dev.minos.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HeavyWritesTest implements HeavyWrites.Replica {
    private static final Result DONE = new Result.Done(1, false, false);
    private static final int MIB = 1 << 20;

    private final List<String> proposed = new CopyOnWriteArrayList<>();
    private StoreMemory memory;
    private Store store;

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
    void smallWritesOvertakeLargeOnesThatWait() {
        HeavyWrites writes = new HeavyWrites(0, this, Duration.ofMinutes(1));
        CompletableFuture<Result> first = new CompletableFuture<>();
        put(writes, "first", MIB, first);
        CompletableFuture<Result> second = put(writes, "second", MIB, CompletableFuture.completedFuture(DONE));
        Await.until("the first to be proposed", () -> proposed.contains("first"));

        assertEquals(
                DONE,
                put(writes, "small", 1, CompletableFuture.completedFuture(DONE)).getNow(null));
        first.completeExceptionally(new IOException("a failure frees the budget too"));

        assertEquals(DONE, second.join());
        assertEquals(List.of("first", "small", "second"), proposed);
        writes.close();
    }

    @Test
    void aLargeWriteThatWaitsTooLongFailsDefinitely() {
        HeavyWrites writes = new HeavyWrites(0, this, Duration.ofSeconds(1));
        put(writes, "first", MIB, new CompletableFuture<>());
        CompletableFuture<Result> second = put(writes, "second", MIB, new CompletableFuture<>());

        Throwable cause = Failure.unwrap(assertThrows(CompletionException.class, second::join));
        Failure failure = ((WriteFailedException) cause).failure();

        assertEquals(Failure.Reason.OVERLOADED, failure.reason());
        assertTrue(failure.definite());
        assertEquals(List.of("first"), proposed);
        writes.close();
    }

    private CompletableFuture<Result> put(HeavyWrites writes, String name, int size, CompletableFuture<Result> result) {
        Command write = new Command.Write(List.of(Change.put(new byte[1], new byte[size])), List.of(), null);
        return writes.submit(write, () -> {
            proposed.add(name);
            return result;
        });
    }

    @Override
    public <T> @Nullable T read(Function<Store, @Nullable T> reader) {
        return reader.apply(store);
    }

    @Override
    public long appliedIndex() {
        return 0;
    }

    @Override
    public long restNanos() {
        return 0;
    }
}
