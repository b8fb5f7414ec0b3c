package dev.minos.kv.store.internal;

import dev.minos.kv.internal.support.Daemons;
import dev.minos.kv.store.StoreException;
import java.util.concurrent.CompletableFuture;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Bounds the old versions in a store's tables, for which RocksDB has only targets. Once the tables exceed the state by a
 * quarter, a full compaction begins, and after another quarter, writes wait for it. The applying thread alone.
 */
public final class Garbage implements AutoCloseable {
    private static final long LEAST_STATE_BYTES = 32 << 20;
    private static final long CHECK_BYTES = 1 << 20;

    private final RocksDB db;
    private final CompactRangeOptions options = new CompactRangeOptions()
            .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);
    /** Yields the size that it left, which includes the indexes and sessions that no counter covers. */
    private CompletableFuture<Long> compaction = CompletableFuture.completedFuture(0L);

    private long untilCheckBytes;

    public Garbage(RocksDB db) {
        this.db = db;
    }

    /** @param allowedBytes what the state may take according to its counters */
    public void written(long bytes, long allowedBytes) throws RocksDBException {
        untilCheckBytes -= bytes;
        if (untilCheckBytes > 0) {
            return;
        }
        long state = Math.max(compaction.join(), Math.max(allowedBytes, LEAST_STATE_BYTES));
        untilCheckBytes = CHECK_BYTES;
        if (db.getLongProperty("rocksdb.live-sst-files-size") - state > state / 4) {
            untilCheckBytes = state / 4;
            compaction = CompletableFuture.supplyAsync(this::compact, task -> Daemons.start("minos-compaction", task));
        }
    }

    private long compact() {
        try {
            db.compactRange(db.getDefaultColumnFamily(), null, null, options);
            return db.getColumnFamilyMetaData().levels().stream()
                    .mapToLong(LevelMetaData::size)
                    .reduce(0, (upper, lower) -> lower > 0 ? lower : upper);
        } catch (RocksDBException e) {
            throw new StoreException("compacting the store failed: " + e.getMessage(), e);
        }
    }

    /** Call it before the database is closed. */
    @Override
    public void close() {
        if (!compaction.isDone()) {
            options.setCanceled(true);
            compaction.exceptionally(cancelled -> 0L).join();
        }
        options.close();
    }
}
