package dev.minos.kv.raft.read;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * The times at which a growing number, such as a call id or a commit index, had values that are still awaited. When it is
 * full it forgets the oldest, so it may report an earlier time than the true one or none, but never a later one. Any thread.
 */
public final class Timeline {
    private static final int CAPACITY = 1024;

    private final Deque<Mark> marks = new ArrayDeque<>();

    private record Mark(long number, long nanos) {}

    /** Returns the later of two values of {@link System#nanoTime}, which may overflow. */
    static long later(long nanos, long otherNanos) {
        return nanos - otherNanos > 0 ? nanos : otherNanos;
    }

    public synchronized void add(long number, long nanos) {
        if (marks.size() == CAPACITY) {
            marks.removeFirst();
        }
        marks.addLast(new Mark(number, nanos));
    }

    /** Removes the values up to this one, and returns the time of the last that it removed. */
    public synchronized OptionalLong reach(long number) {
        Mark last = null;
        while (!marks.isEmpty() && marks.getFirst().number() <= number) {
            last = marks.removeFirst();
        }
        return last == null ? OptionalLong.empty() : OptionalLong.of(last.nanos());
    }
}
