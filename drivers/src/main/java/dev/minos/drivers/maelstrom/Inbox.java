package dev.minos.drivers.maelstrom;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The messages that wait for one process to read them. A paused process blocks no other. Thread-safe. */
final class Inbox {
    private static final String DOWN = "node down";

    private final Journal journal;
    private final long maxBytes;
    private List<Waiting> waiting = new ArrayList<>();
    private long bytes;
    private boolean isClosed;
    private volatile @Nullable Thread writer;

    private record Waiting(Message message, long sinceNanos) {}

    /** @param maxBytes beyond this, messages are dropped, as by a full socket buffer */
    Inbox(Journal journal, long maxBytes) {
        this.journal = journal;
        this.maxBytes = maxBytes;
    }

    void add(Message message) {
        synchronized (this) {
            if (isClosed || bytes >= maxBytes) {
                journal.dropped(message, isClosed ? DOWN : "input full");
                return;
            }
            bytes += message.weightBytes();
            waiting.add(new Waiting(message.waiting(message.passage()), System.nanoTime()));
        }
        LockSupport.unpark(writer);
    }

    /** Blocks until this is closed or the process is gone, and then closes its stdin. */
    void writeTo(OutputStream stdin) {
        writer = Thread.currentThread();
        Deque<Waiting> batch = new ArrayDeque<>();
        try (stdin) {
            while (!isDone()) {
                // A write blocks while the node does not read, so only the time since the last one is added by Minos.
                long idleSinceNanos = System.nanoTime();
                while (!batch.addAll(take()) && !isDone()) {
                    LockSupport.park();
                }
                long now = System.nanoTime();
                for (Waiting next = batch.poll(); next != null; next = batch.poll()) {
                    long handOff = Math.min(now - idleSinceNanos, now - next.sinceNanos());
                    journal.delivered(next.message(), next.sinceNanos() + handOff);
                    stdin.write(next.message().bytes());
                    stdin.write('\n');
                    release(next.message());
                }
                stdin.flush();
            }
        } catch (IOException gone) {
            // The exit of the process is reported by its owner.
            close();
            batch.addAll(take());
            batch.forEach(lost -> journal.dropped(lost.message(), DOWN));
        }
    }

    private synchronized boolean isDone() {
        return isClosed && waiting.isEmpty();
    }

    private synchronized List<Waiting> take() {
        List<Waiting> taken = waiting;
        waiting = new ArrayList<>();
        return taken;
    }

    private synchronized void release(Message message) {
        bytes -= message.weightBytes();
    }

    synchronized void close() {
        isClosed = true;
        LockSupport.unpark(writer);
    }
}
