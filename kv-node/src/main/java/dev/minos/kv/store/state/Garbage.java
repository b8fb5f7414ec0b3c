package dev.minos.kv.store.state;

import dev.minos.kv.store.StoreException;
import dev.minos.kv.support.RareWarning;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the old versions in a store's tables, for which RocksDB has only targets. Once the tables exceed the state by a
 * quarter, a full compaction begins, and while they exceed it by half, each further MiB waits a limited time for it.
 * The applying thread alone may call it, except for {@link #waitedNanos} and {@link #collect}.
 */
public final class Garbage implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Garbage.class);
    private static final long LONGEST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long LEAST_STATE_BYTES = 32 << 20;
    private static final long CHECK_BYTES = 1 << 20;

    private final RocksDB db;
    private final Executor executor;
    private final CompactRangeOptions options = new CompactRangeOptions()
            .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);
    /** Yields the size that it left, which includes the indexes and sessions that no counter covers. */
    private volatile CompletableFuture<Long> compaction;

    private final RareWarning failures = new RareWarning(Garbage.class, "a compaction failed, and will be repeated");
    private final AtomicLong waitedNanos = new AtomicLong();
    private long nextWarningNanos = System.nanoTime();
    private long untilCheckBytes;
    private long compactedBytes;

    public Garbage(RocksDB db, Executor executor) {
        this.db = db;
        this.executor = executor;
        this.compaction = CompletableFuture.completedFuture(lowestLevelBytes());
    }

    /** @param allowedBytes what the state may take according to its counters */
    public void written(long bytes, long allowedBytes) throws RocksDBException {
        untilCheckBytes -= bytes;
        if (untilCheckBytes > 0) {
            return;
        }
        untilCheckBytes = CHECK_BYTES;
        CompletableFuture<Long> last = compaction;
        boolean isIdle = last.isDone();
        if (isIdle) {
            compactedBytes = last.exceptionally(logged -> compactedBytes).join();
        }
        long state = Math.max(compactedBytes, Math.max(allowedBytes, LEAST_STATE_BYTES));
        long excess = tableBytes() - state;
        if (excess > state / 4 && isIdle) {
            collect();
        }
        if (excess > state / 2) {
            awaitRoom(state + state / 2);
        }
    }

    /**
     * Starts a full compaction, after the one that may be running, whether that succeeds or not: RocksDB recovers from a
     * full disk by itself, and reports a lasting error to the next write. Any thread, but not during {@link #close}.
     */
    public synchronized CompletableFuture<Long> collect() {
        compaction = compaction.exceptionally(logged -> 0L).thenApplyAsync(before -> compact(), executor);
        return compaction;
    }

    /** A committed entry cannot be refused, and a long wait would stall the node, so the write goes on at the time limit. */
    private void awaitRoom(long mostBytes) throws RocksDBException {
        long began = System.nanoTime();
        if (began - nextWarningNanos >= 0) {
            nextWarningNanos = began + TimeUnit.MINUTES.toNanos(1);
            log.warn("writes to {} are throttled until a compaction frees disk space", db.getName());
        }
        // One of RocksDB's own compactions often makes room first.
        while (!compaction.isDone() && tableBytes() > mostBytes && System.nanoTime() - began < LONGEST_WAIT_NANOS) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        waitedNanos.addAndGet(System.nanoTime() - began);
    }

    public long waitedNanos() {
        return waitedNanos.get();
    }

    public long tableBytes() throws RocksDBException {
        return db.getLongProperty("rocksdb.live-sst-files-size");
    }

    private long lowestLevelBytes() {
        return db.getColumnFamilyMetaData().levels().stream()
                .mapToLong(LevelMetaData::size)
                .reduce(0, (upper, lower) -> lower > 0 ? lower : upper);
    }

    private long compact() {
        try {
            db.compactRange(db.getDefaultColumnFamily(), null, null, options);
            return lowestLevelBytes();
        } catch (RocksDBException e) {
            if (!options.canceled()) {
                failures.log(String.valueOf(e.getMessage()));
            }
            throw new StoreException("compacting the store failed", e);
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
