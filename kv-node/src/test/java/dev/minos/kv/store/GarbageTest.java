package dev.minos.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.store.state.Garbage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.FlushOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;

final class GarbageTest {
    /** The manual's size of one copy, for a state of up to 32 MiB. */
    private static final long BOUND = 80 << 20;

    @ParameterizedTest
    @ValueSource(ints = {20_000, 1_000_000})
    void aQuotaBoundsTheTablesEvenIfRocksDbNeverCompacts(int valueBytes, @TempDir Path directory) throws Exception {
        try (StoreMemory memory = StoreMemory.of(StoreMemory.DEFAULT_BYTES);
                Store store = Store.open(directory, new StoreLimits(10, 64 << 20, 1), memory)) {
            store.db()
                    .setOptions(MutableColumnFamilyOptions.builder()
                            .setDisableAutoCompactions(true)
                            .build());
            store.apply(new Position(1, 0), new Command.SetQuota(16 << 20));
            SplittableRandom random = new SplittableRandom(1);
            byte[] value = new byte[valueBytes];
            for (int i = 1; i < BOUND / valueBytes; i++) {
                random.nextBytes(value);
                byte[] key = ("k" + i % (15_000_000 / valueBytes)).getBytes(UTF_8);
                store.apply(new Position(1, i), new Command.Write(List.of(Change.put(key, value)), List.of(), null));
                assertEquals(
                        -1,
                        Arrays.mismatch(
                                value, Objects.requireNonNull(store.get(key)).value()),
                        "the first wrong byte");
                long tables = store.db().getLongProperty("rocksdb.live-sst-files-size");
                assertTrue(tables <= BOUND, tables + " bytes after write " + i);
            }
        }
    }

    @Test
    void aWriteGoesOnIfTheCompactionDoesNotEnd(@TempDir Path directory) throws Exception {
        List<Runnable> compactions = new ArrayList<>();
        try (StoreMemory memory = StoreMemory.of(StoreMemory.DEFAULT_BYTES);
                Store store = Store.open(directory, StoreLimits.DEFAULT, memory);
                FlushOptions flush = new FlushOptions();
                Garbage garbage = new Garbage(store.db(), compactions::add)) {
            byte[] value = new byte[49 << 20];
            new SplittableRandom(1).nextBytes(value);
            store.db().put(new byte[1], value);
            store.db().flush(flush);
            try {
                garbage.written(1, 36 << 20);
                garbage.written(20 << 20, 36 << 20);
                assertEquals(1, compactions.size());
                assertEquals(0, garbage.waitedNanos());
                assertTimeoutPreemptively(Duration.ofSeconds(30), () -> garbage.written(1 << 20, 0));
                assertTrue(garbage.waitedNanos() >= Duration.ofMillis(500).toNanos());
            } finally {
                compactions.forEach(Runnable::run);
            }
        }
    }

    @Test
    void aFailedCompactionStopsNeitherWritesNorLaterCompactions(@TempDir Path directory) throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        Executor failingOnce = compaction -> {
            if (attempts.incrementAndGet() == 1) {
                throw new StoreException("compacting the store failed", new RocksDBException("No space left"));
            }
            compaction.run();
        };
        try (StoreMemory memory = StoreMemory.of(StoreMemory.DEFAULT_BYTES);
                Store store = Store.open(directory, StoreLimits.DEFAULT, memory);
                FlushOptions flush = new FlushOptions();
                Garbage garbage = new Garbage(store.db(), failingOnce)) {
            store.db().put(new byte[1], new byte[1]);
            store.db().flush(flush);
            store.db().delete(new byte[1]);
            assertTrue(garbage.collect().isCompletedExceptionally());
            assertTrue(garbage.tableBytes() > 0);

            garbage.written(1 << 20, 0);
            garbage.collect().join();

            assertEquals(0, garbage.tableBytes());
        }
    }
}
