package dev.minos.fault.internal.support;

import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reports a node's file operations (steps), and lets a fault crash or fail one of them. Safe for use by many threads.
 */
public interface DiskSteps {
    /**
     * The key of a fact in a power failure's evidence. The fact says what the disk did that ext4 on a usual device does
     * not.
     */
    String HARSHNESS = "disk";

    /** The key of the evidence on why a power failure may have dropped data that sync(2) or syncfs(2) had saved. */
    String MISSED_SYNC = "sync";

    /** The limit on distinct steps. A store that gives its files random names has infinitely many. */
    int MOST_STEPS = 400;

    /** The outcome of a held step. */
    enum Fate {
        /** The step waits until its process is killed, and never happens. */
        CRASH,
        /** The step waits until its process is killed, and a torn power failure then writes a part of its data. */
        TEAR,
        /** The step fails with EIO. */
        ERROR
    }

    /**
     * Sets the listener at the start of a run; null ends the run. Names that ext4 would keep by now become durable on a
     * strict disk too, and so does data whose fsync failed in an earlier run.
     *
     * @param listener is notified of each step before it happens, and says whether the step is still to be held
     * @return the steps that no listener was notified of, such as those of the first start
     */
    Set<FileStep> listen(@Nullable Function<DiskCall, BooleanSupplier> listener);

    /** Records that the next steps are those of a new process. */
    void restarted();

    /**
     * Decides the fate of the held step, and returns that step. Returns null if no held step can have this fate.
     *
     * @param first runs only if there is such a step, before the node can notice
     */
    @Nullable
    FileStep strike(Fate fate, Runnable first);

    /** Counts the reads that have failed. The kernel retries a read, so the file stays unreadable from there on. */
    long failedReads();

    /** Makes the file whose read has failed readable again. */
    void healReads();

    /** Returns the paths with changes that a power failure would lose now. */
    Set<String> unsynced();

    /**
     * Makes the next power failure undo every change of a directory since that directory's own fsync.
     *
     * @return the paths whose changes ext4 would have kept
     */
    Set<String> forgetUnsyncedNames();
}
