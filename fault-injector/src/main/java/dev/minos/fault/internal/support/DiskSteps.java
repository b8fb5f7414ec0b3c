package dev.minos.fault.internal.support;

import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The steps of a node on its disk, and what a fault can do at them. Safe for use by many threads. */
public interface DiskSteps {
    /** The key, in the evidence of a power failure, of what the disk did that ext4 on a usual device does not. */
    String HARSHNESS = "disk";

    /** A store that gives its files random names has no end of steps. */
    int MOST_STEPS = 400;

    /** What becomes of a held step. */
    enum Fate {
        /** It waits until its process is killed, and never happens. */
        CRASH,
        /** The same, but a torn power failure finds its data on the way to the disk. */
        TEAR,
        /** It fails with EIO. */
        ERROR
    }

    /**
     * Begins a run, or with null ends it. Names that ext4 would keep by now are durable on a strict disk too, and so
     * is data whose fsync failed in an earlier run.
     *
     * @param listener hears of each step before it happens, and says whether it is still to be held
     * @return the steps that no listener has heard of, such as those of the first start
     */
    Set<FileStep> listen(@Nullable Function<DiskCall, BooleanSupplier> listener);

    /** The next steps are those of a new process. */
    void restarted();

    /**
     * Decides the fate of the step that is held; null if there is none that can have it.
     *
     * @param first runs only if there is one, before the node can notice
     */
    @Nullable
    FileStep strike(Fate fate, Runnable first);

    /** Counts the reads that have failed. The kernel retries a read, so the file stays unreadable from there on. */
    long failedReads();

    /** Makes that file readable again. */
    void healReads();

    /** The paths with changes that a power failure would lose now. */
    Set<String> unsynced();

    /**
     * Makes the next power failure undo every change of a directory since that directory's own fsync.
     *
     * @return the paths whose changes ext4 would have kept
     */
    Set<String> forgetUnsyncedNames();
}
