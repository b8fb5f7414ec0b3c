package dev.minos.drivers.maelstrom;

import dev.minos.fault.internal.support.Threads;
import java.time.Duration;
import java.util.PriorityQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs deliveries one at a time, by their time and then in the order of their scheduling. Those that are due at once run on
 * the thread that scheduled them, which saves a hand-off; a timer thread runs the others. Thread-safe.
 */
final class Courier implements AutoCloseable {
    private static final long MAX_BYTES = 64 << 20;
    private static final long IDLE_NANOS = Duration.ofSeconds(10).toNanos();

    private final PriorityQueue<Delivery> queue = new PriorityQueue<>();
    private long sequence;
    private boolean isRunning;
    private volatile long bytes;
    private volatile long wakeNanos;
    private volatile boolean isClosed;
    private final Thread timer = Threads.start("minos-messages", this::runLater);

    private record Delivery(long dueNanos, long number, int bytes, Runnable action) implements Comparable<Delivery> {
        @Override
        public int compareTo(Delivery that) {
            return dueNanos == that.dueNanos
                    ? Long.compare(number, that.number)
                    : Long.signum(dueNanos - that.dueNanos);
        }
    }

    /**
     * The caller must then call {@link #runDue}, without holding a lock.
     *
     * @param size the bytes of memory that the action holds
     * @param action must not block
     */
    synchronized void at(long dueNanos, int size, Runnable action) {
        if (!isClosed) {
            queue.add(new Delivery(dueNanos, sequence++, size, action));
            bytes += size;
        }
    }

    /** Returns at once if deliveries are already being run: that thread takes the new ones too. */
    void runDue() {
        synchronized (this) {
            if (isRunning) {
                return;
            }
            isRunning = true;
        }
        for (Delivery due = nextDue(); due != null; due = nextDue()) {
            try {
                due.action().run();
            } catch (RuntimeException bug) {
                // It must not stop all other deliveries, nor end the thread of an unrelated sender.
                timer.getUncaughtExceptionHandler().uncaughtException(timer, bug);
            }
        }
    }

    private synchronized @Nullable Delivery nextDue() {
        Delivery first = queue.peek();
        if (first != null && first.dueNanos() - System.nanoTime() <= 0) {
            bytes -= first.bytes();
            return queue.poll();
        }
        isRunning = false;
        if (first != null && first.dueNanos() - wakeNanos < 0) {
            wakeNanos = first.dueNanos();
            if (!Thread.currentThread().equals(timer)) {
                LockSupport.unpark(timer);
            }
        }
        return null;
    }

    private void runLater() {
        while (!isClosed) {
            synchronized (this) {
                wakeNanos = System.nanoTime() + IDLE_NANOS;
            }
            runDue();
            LockSupport.parkNanos(wakeNanos - System.nanoTime());
        }
    }

    /** Blocks a sender while too much is in flight, as a full socket buffer would. A delivery must not call it. */
    void awaitRoom() {
        while (bytes > MAX_BYTES && !isClosed) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        queue.clear();
        LockSupport.unpark(timer);
    }
}
