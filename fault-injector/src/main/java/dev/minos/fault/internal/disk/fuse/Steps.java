package dev.minos.fault.internal.disk.fuse;

import dev.minos.fault.internal.support.DiskCall;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.FileStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Names the steps of one disk, and holds one for a fault. The disk's lock guards it.
 *
 * <p>The context of a step is the step before it in the same file or, for a change of names, in the same directory. The
 * step before it on the whole disk would depend on how the store's threads interleave, and would rarely come again.
 */
public final class Steps implements DiskSteps {
    /** Some faults cannot complete before the operation does: a thread that waits for the disk cannot be paused. */
    private static final long HOLD_NANOS = Duration.ofMillis(500).toNanos();

    /** The file's next fsync would cover up a failed one, so it is held this long for a power failure. */
    private static final long AFTER_ERROR_NANOS = Duration.ofMillis(150).toNanos();

    private static final long KILL_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long GLANCE_NANOS = Duration.ofMillis(2).toNanos();

    private final Tree tree;
    private final Lock lock;
    private Set<FileStep> unheard = new LinkedHashSet<>();
    private @Nullable Function<DiskCall, BooleanSupplier> listener;
    private @Nullable Hold hold;

    /** The latest, even if the fault came too late for it. */
    private @Nullable Hold latest;

    private @Nullable Fate fate;
    private @Nullable Inode torn;
    private @Nullable Inode failed;
    private @Nullable Inode unreadable;
    private long unreadableFrom;
    private long directorySteps;
    private final AtomicLong failedReads = new AtomicLong();
    private volatile long processNanos = System.nanoTime();
    private long errorNanos = System.nanoTime() - AFTER_ERROR_NANOS;

    private record Hold(FileStep step, Inode inode, BooleanSupplier lasts, long sinceNanos) {}

    public Steps(Tree tree, Lock lock) {
        this.tree = tree;
        this.lock = lock;
    }

    /** Announces a step in a file or directory. */
    FileStep begin(String operation, String path, Inode inode) {
        FileStep step = new FileStep(operation, inode.masked(path), inode.lastStep);
        inode.lastStep = operation + " " + step.path();
        hold(
                step,
                inode,
                () -> operation.equals("fsync")
                        && inode.equals(failed)
                        && System.nanoTime() - errorNanos < AFTER_ERROR_NANOS);
        if (listener != null) {
            boolean isClean =
                    inode.content == null ? inode.entries.equals(inode.syncedEntries) : !inode.content.isVolatile();
            long file = inode.isDirectory() ? --directorySteps : inode.number;
            hold(
                    step,
                    inode,
                    listener.apply(new DiskCall(step, file, operation.equals("fsync") && isClean, processNanos)));
        } else if (unheard.size() < MOST_STEPS) {
            unheard.add(step);
        }
        return step;
    }

    /** Announces a read, waits while it is held, and refuses it if a fault has struck there. */
    void read(Inode file, long offset, int length, BooleanSupplier isKilled) throws Refusal {
        if (file.equals(unreadable) && offset + length > unreadableFrom) {
            failedReads.incrementAndGet();
            throw new Refusal(Refusal.EIO);
        }

        FileStep step = new FileStep(FileStep.READ, file.masked(tree.path(file)), file.lastRead);
        file.lastRead = FileStep.READ + " " + step.path();
        if (listener != null) {
            hold(step, file, listener.apply(new DiskCall(step, file.number, false, processNanos)));
        }
        if (await(isKilled) != null) {
            unreadableFrom = offset;
            throw new Refusal(Refusal.EIO);
        }
    }

    @Override
    public long failedReads() {
        return failedReads.get();
    }

    @Override
    public void healReads() {
        lock.lock();
        try {
            unreadable = null;
        } finally {
            lock.unlock();
        }
    }

    void hold(FileStep step, Inode inode, BooleanSupplier lasts) {
        if (lasts.getAsBoolean()) {
            hold = new Hold(step, inode, lasts, System.nanoTime());
            latest = hold;
        }
    }

    /**
     * Waits while a step is held, and gives up the lock meanwhile. The whole disk stands still.
     *
     * @return null if the step is to happen as usual
     */
    @Nullable
    Fate await(BooleanSupplier isKilled) {
        try {
            while (hold != null) {
                if (fate == Fate.ERROR || isKilled.getAsBoolean()) {
                    return fate;
                }
                long nanos = System.nanoTime() - hold.sinceNanos();
                if (fate == null ? nanos > HOLD_NANOS || !hold.lasts().getAsBoolean() : nanos > KILL_NANOS) {
                    break;
                }
                lock.unlock();
                try {
                    LockSupport.parkNanos(GLANCE_NANOS);
                } finally {
                    lock.lock();
                }
            }
            return null;
        } finally {
            hold = null;
            fate = null;
        }
    }

    /** The file or directory of the step at which a write is to be torn, once. */
    public @Nullable Inode takeTorn() {
        Inode inode = torn;
        torn = null;
        return inode;
    }

    @Override
    public @Nullable FileStep strike(Fate chosen, Runnable first) {
        lock.lock();
        try {
            if (hold == null
                    || fate != null
                    || (chosen == Fate.ERROR && hold.step().previous().isEmpty())) {
                if (chosen == Fate.TEAR && latest != null && latest.lasts().getAsBoolean()) {
                    // A late tear is no harsher than a timely one.
                    torn = latest.inode();
                }
                return null;
            }
            first.run();
            fate = chosen;
            errorNanos = chosen == Fate.ERROR ? System.nanoTime() : errorNanos;
            failed = hold.inode();
            unreadable = chosen == Fate.ERROR && hold.step().operation().equals(FileStep.READ) ? failed : null;
            torn = chosen == Fate.TEAR ? hold.inode() : null;
            return hold.step();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Set<FileStep> listen(@Nullable Function<DiskCall, BooleanSupplier> other) {
        return locked(() -> {
            Set<FileStep> earlier = unheard;
            unheard = new LinkedHashSet<>();
            listener = other;
            tree.settle();
            if (other != null) {
                syncForsaken();
            }
            return earlier;
        });
    }

    /** Otherwise a power failure would blame a run for an error that its scenario does not have. */
    private void syncForsaken() {
        try {
            for (Inode inode : tree.all()) {
                if (inode.content != null) {
                    inode.content.syncForsaken();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void restarted() {
        processNanos = System.nanoTime();
        healReads();
        for (Inode inode : locked(tree::all)) {
            inode.lastStep = FileStep.START;
            inode.lastRead = FileStep.START;
        }
    }

    @Override
    public Set<String> unsynced() {
        return locked(tree::volatilePaths);
    }

    @Override
    public Set<String> forgetUnsyncedNames() {
        return locked(tree::uncommit);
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
