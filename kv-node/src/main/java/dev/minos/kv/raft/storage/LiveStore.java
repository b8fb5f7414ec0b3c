package dev.minos.kv.raft.storage;

import dev.minos.kv.raft.GroupClosedException;
import dev.minos.kv.store.CommandCodec;
import dev.minos.kv.store.DamagedStoreException;
import dev.minos.kv.store.Position;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.Store;
import dev.minos.kv.store.StoreCheck;
import dev.minos.kv.store.StoreLimits;
import dev.minos.kv.store.StoreMemory;
import dev.minos.kv.support.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store that a group works with, which may be replaced by a snapshot while it is being read. Readers hold a lock
 * as long as they touch RocksDB, whose native code does not survive being closed under a reader. The thread that
 * applies also opens, replaces and closes.
 *
 * <p>Every failure of the store passes {@link #stopIfDamaged} on its way to the caller.
 */
public final class LiveStore {
    private static final Logger log = LoggerFactory.getLogger(LiveStore.class);

    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private final StoreLimits limits;
    private final StoreMemory memory;
    private final Consumer<String> wrong;
    private volatile @Nullable Path home;
    private @Nullable Store store;

    /** @param wrong stops the node for good, with a reason */
    public LiveStore(StoreLimits limits, StoreMemory memory, Consumer<String> wrong) {
        this.wrong = wrong;
        this.limits = limits;
        this.memory = memory;
    }

    /**
     * Opens the store left by the last run where it is usable and not older than the newest snapshot, else makes it
     * anew from the snapshot. Either way the log has all that is missing.
     */
    void open(Path directory, @Nullable Path snapshot, Position snapshotPosition) throws IOException {
        home = directory;
        Store existing = openExisting(directory, snapshotPosition);
        swap(existing != null ? existing : watching(() -> rebuild(directory, snapshot, snapshotPosition)));
    }

    /** Stops the node if a failure shows damage in the files of this store or of its snapshots. Any thread. */
    public void stopIfDamaged(Throwable failure) {
        String damage = DamagedStoreException.describe(failure);
        if (damage != null) {
            wrong.accept("the store in " + home + " cannot be used: " + damage + LogCheck.ADVICE);
        }
    }

    private <T, E extends Exception> T watching(CheckedSupplier<T, E> access) throws E {
        try {
            return access.get();
        } catch (Exception e) {
            stopIfDamaged(e);
            throw e;
        }
    }

    /** For the applying thread alone. */
    public Result apply(Position position, CommandCodec.Timed entry) {
        return watching(() -> current().apply(position, entry));
    }

    void checkpoint(Position position, Path directory) throws IOException {
        watching(() -> {
            current().checkpoint(position, directory);
            return directory;
        });
    }

    /**
     * Closes the store and continues with a copy of the snapshot. Reads go on while the copy is made, which syncs as much
     * as there is.
     */
    public void replace(Path directory, Path snapshot, Position snapshotPosition) throws IOException {
        Path copy = copy(directory, snapshot);
        lock.writeLock().lock();
        try {
            close();
            FileUtils.deleteFully(directory);
            Files.move(copy, directory);
            store = watching(() -> whole(directory, snapshotPosition));
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** A store made from a snapshot; files that were cut short can leave one that opens and has lost its end. */
    private Store whole(Path directory, Position promised) throws IOException {
        Store opened = Store.open(directory, limits, memory);
        long end = opened.applied().index();
        if (end < promised.index()) {
            opened.close();
            throw new DamagedStoreException("the snapshot at " + promised + " is damaged: it ends at index " + end);
        }
        return opened;
    }

    public <T> @Nullable T read(Function<Store, @Nullable T> reader) {
        lock.readLock().lock();
        try {
            return reader.apply(current());
        } catch (RuntimeException e) {
            stopIfDamaged(e);
            throw e;
        } finally {
            lock.readLock().unlock();
        }
    }

    /** For the applying thread alone, which is also the one that replaces the store: it needs no lock. */
    public Store current() {
        if (store == null) {
            throw new GroupClosedException();
        }
        return store;
    }

    public void close() {
        lock.writeLock().lock();
        try {
            if (store != null) {
                store.close();
                store = null;
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void swap(Store opened) {
        lock.writeLock().lock();
        try {
            store = opened;
        } finally {
            lock.writeLock().unlock();
        }
    }

    private @Nullable Store openExisting(Path directory, Position snapshotPosition) {
        if (!Files.isDirectory(directory)) {
            return null;
        }
        try {
            Store existing = Store.open(directory, limits, memory);
            if (existing.applied().index() >= snapshotPosition.index()) {
                return existing;
            }
            existing.close();
            log.info("the store in {} is older than the snapshot at {}: made anew", directory, snapshotPosition);
        } catch (IOException e) {
            log.warn("the store in {} is unusable; rebuilding it from the snapshot and the log", directory, e);
        }
        return null;
    }

    private Store rebuild(Path directory, @Nullable Path snapshot, Position snapshotPosition) throws IOException {
        if (snapshot != null) {
            StoreCheck.verify(snapshot);
        }
        FileUtils.deleteFully(directory);
        if (snapshot != null) {
            Files.move(copy(directory, snapshot), directory);
        }
        return whole(directory, snapshotPosition);
    }

    /** A copy beside the store's directory; it gets its name when it is complete, so a crash leaves no half of a store. */
    private static Path copy(Path directory, Path snapshot) throws IOException {
        Path unfinished = directory.resolveSibling(directory.getFileName() + ".unfinished");
        FileUtils.deleteFully(unfinished);
        Files.createDirectories(unfinished);
        try (Stream<Path> children = Files.list(snapshot)) {
            List<Path> files =
                    children.filter(SnapshotDirectory::belongsToStore).toList();
            for (Path file : files) {
                copyFile(file, unfinished.resolve(Objects.requireNonNull(file.getFileName())));
            }
        }
        DurableFiles.sync(unfinished);
        return unfinished;
    }

    private static void copyFile(Path from, Path to) throws IOException {
        // RocksDB never changes a table file, so a hard link will do; the small files are changed in place.
        if (from.toString().endsWith(".sst")) {
            DurableFiles.sync(from);
            Files.createLink(to, from);
        } else {
            Files.copy(from, to);
            DurableFiles.sync(to);
        }
    }
}
