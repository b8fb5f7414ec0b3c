package dev.minos.search;

import java.io.IOException;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Lets one job run alone, while the others wait without a cluster. The class is thread-safe. */
final class Turns {
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock(true);

    interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** Waits until no job runs alone. A job calls this before it starts a cluster. */
    void enter() {
        lock.readLock().lock();
    }

    void leave() {
        lock.readLock().unlock();
    }

    /** Returns whether a job runs alone, or waits to. */
    boolean isWanted() {
        return lock.isWriteLocked() || lock.hasQueuedThreads();
    }

    /** Does the work once all other jobs have left. The calling job has entered. */
    void alone(Work work) throws IOException, InterruptedException {
        leave();
        lock.writeLock().lock();
        try {
            work.run();
        } finally {
            lock.writeLock().unlock();
            enter();
        }
    }
}
