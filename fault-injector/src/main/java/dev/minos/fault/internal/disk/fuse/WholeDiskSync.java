package dev.minos.fault.internal.disk.fuse;

import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.linux.FileProbe;
import dev.minos.fault.internal.linux.SyncTrap;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Performs an intercepted sync(2) or syncfs(2) on one disk. Safe for use by many threads. */
public final class WholeDiskSync {
    private static final int MOST_FLUSHES = 10;

    final Path directory;
    private final Lock lock;
    private final Tree tree;
    private final Troubles troubles;
    private final Operations operations;
    private volatile long device = -1;
    private volatile long outerDevice = -1;

    /** @param directory the real path, as /proc shows it */
    public WholeDiskSync(Path directory, Lock lock, Tree tree, Troubles troubles, Operations operations) {
        this.directory = directory;
        this.lock = lock;
        this.tree = tree;
        this.troubles = troubles;
        this.operations = operations;
    }

    /** Each mount has a device number of its own. */
    public void mounted() throws IOException {
        device = FileProbe.device(directory);
        outerDevice = FileProbe.device(directory.resolveSibling(""));
    }

    /** Another disk may get the number next. */
    public void unmounted() {
        device = -1;
    }

    long device() {
        return device;
    }

    /** The device of the file system that holds the mount point. */
    long outerDevice() {
        return outerDevice;
    }

    /** Records a call that did not act as on Linux, for the verdict. */
    void unsupported(String call) {
        lock.lock();
        try {
            operations.unsupported(call);
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether everything is durable. A fault cannot fail sync(2), which has no way to report it. */
    boolean perform(SyncTrap trap, SyncTrap.Call call) throws IOException {
        Long file = call.descriptor() != null ? inodeOf(call) : null;
        boolean isFlushed = flushMappings();
        Duration delay = locked(() -> troubles.fsyncDelay(false));
        for (long end = System.nanoTime() + delay.toNanos(); end - System.nanoTime() > 0; ) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
        lock.lock();
        try {
            // The call of a killed process must not sync what its successor has written.
            if (!trap.isWaiting(call)) {
                if (trap.isInterrupted(call)) {
                    operations.unsupported(SyncCalls.INTERRUPTED);
                }
                return false;
            }
            if (call.descriptor() != null && fails()) {
                return false;
            }
            tree.sync();
            if (file != null && operations.syncfsErrors.reportsTo(call, file)) {
                return false;
            }
            if (call.descriptor() != null && operations.syncfsErrors.isUnreported()) {
                operations.unsupported("a syncfs(2) that should report an earlier failed fsync");
            }
            return isFlushed;
        } finally {
            lock.unlock();
        }
    }

    /** Null unless the call's descriptor is known to be on this disk. */
    private @Nullable Long inodeOf(SyncTrap.Call call) {
        try {
            Path descriptor = Path.of("/proc/" + call.thread() + "/fd/" + call.descriptor());
            return FileProbe.device(descriptor) == device ? FileProbe.inode(descriptor) : null;
        } catch (IOException unreadable) {
            return null;
        }
    }

    private boolean fails() {
        return troubles.any()
                && tree.volatilePaths().stream().anyMatch(path -> troubles.fails(DiskTrouble.Operation.FSYNC, path));
    }

    /** Only an fsync makes the kernel hand over mapped pages. A file that is renamed meanwhile needs another attempt. */
    private boolean flushMappings() throws IOException {
        boolean isFlushed = true;
        for (int i = 0; i < MOST_FLUSHES; i++) {
            List<Path> files = locked(() -> tree.files().entrySet().stream()
                    .filter(file -> file.getValue().mappable > 0)
                    .map(file -> directory.resolve(Tree.hostPath(file.getKey())))
                    .toList());
            List<IOException> failures = files.isEmpty() ? List.of() : FileProbe.sync(files);
            isFlushed &= failures.stream().allMatch(NoSuchFileException.class::isInstance);
            if (failures.stream().noneMatch(NoSuchFileException.class::isInstance)) {
                return isFlushed;
            }
        }
        unsupported("an intercepted sync(2) or syncfs(2) of mapped files that are renamed all the time");
        return isFlushed;
    }

    private <T> T locked(Supplier<T> access) {
        lock.lock();
        try {
            return access.get();
        } finally {
            lock.unlock();
        }
    }
}
