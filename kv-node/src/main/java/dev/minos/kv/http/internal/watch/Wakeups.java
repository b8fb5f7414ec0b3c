package dev.minos.kv.http.internal.watch;

import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.store.Event;
import dev.minos.kv.store.internal.View;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Wakes the watches or blocking queries of one group that a change concerns. One task reads the changes for all of them,
 * so the cost of a write does not grow with the number of clients that wait for other keys. Any thread.
 */
public final class Wakeups {
    private static final int EVENTS_AT_ONCE = 1000;
    /** Under load, the changes of this long are read together. */
    private static final Executor AFTER_PAUSE =
            CompletableFuture.delayedExecutor(2, TimeUnit.MILLISECONDS, Runnable::run);

    private final KvGroup group;
    private final Executor executor;
    /** By key or prefix; those of the sessions are under null. */
    private final Map<@Nullable ByteBuffer, Set<Waiter>> waiting = new HashMap<>();
    /** How many of the keys and prefixes have each length. */
    private final NavigableMap<Integer, Integer> lengths = new TreeMap<>();

    private boolean isFollowing;
    /** The changes up to here have been compared with everybody who waited at the time. */
    private Event.Cursor compared = Event.Cursor.endOf(-1);

    /** One wait for a change. */
    public final class Waiter {
        private final CompletableFuture<Void> woken = new CompletableFuture<>();
        private final boolean isPrefix;
        private Event.@Nullable Cursor wokenAfter;

        private Waiter(boolean isPrefix) {
            this.isPrefix = isPrefix;
        }

        /** Completes after the next change that concerns it, or earlier. The caller completes it to stop waiting. */
        public CompletableFuture<Void> woken() {
            return woken;
        }

        /** No change up to here concerns it, except those that the store held when the wait began. */
        Event.Cursor unconcernedUpTo() {
            synchronized (Wakeups.this) {
                return wokenAfter != null ? wokenAfter : compared;
            }
        }

        private void freeze() {
            wokenAfter = unconcernedUpTo();
        }
    }

    public Wakeups(KvGroup group, Executor executor) {
        this.group = group;
        this.executor = executor;
    }

    /**
     * Call it before reading the store, so that no change falls between the two.
     *
     * @param wanted a key or prefix; null for the sessions
     */
    public Waiter next(byte @Nullable [] wanted, boolean isPrefix) {
        Waiter waiter = new Waiter(isPrefix);
        ByteBuffer key = wanted == null ? null : ByteBuffer.wrap(wanted);
        synchronized (this) {
            waiting.computeIfAbsent(key, none -> new HashSet<>()).add(waiter);
            count(key, 1);
            if (!isFollowing) {
                isFollowing = true;
                compared = Event.Cursor.endOf(group.appliedIndex());
                follow(compared);
            }
        }
        waiter.woken.whenComplete((done, failure) -> forget(key, waiter));
        return waiter;
    }

    private synchronized void forget(@Nullable ByteBuffer key, Waiter waiter) {
        waiter.freeze();
        waiting.computeIfPresent(key, (same, waiters) -> {
            waiters.remove(waiter);
            return waiters.isEmpty() ? null : waiters;
        });
        count(key, -1);
    }

    private void count(@Nullable ByteBuffer key, int more) {
        if (key != null) {
            lengths.merge(key.remaining(), more, (known, added) -> known + added == 0 ? null : known + added);
        }
    }

    private void follow(Event.Cursor cursor) {
        group.awaitApplied(reported(cursor) + 1)
                .thenRunAsync(() -> wakeAfter(cursor), executor)
                .whenCompleteAsync((done, failure) -> proceed(failure), AFTER_PAUSE);
    }

    private void proceed(@Nullable Throwable failure) {
        if (failure != null) {
            // Each waiter meets the failure itself, and reports it.
            wakeAll();
        }
        synchronized (this) {
            isFollowing = !waiting.isEmpty();
            if (isFollowing) {
                follow(compared);
            }
        }
    }

    private void wakeAfter(Event.Cursor cursor) {
        Event.Cursor applied = Event.Cursor.endOf(group.appliedIndex());
        List<Event> events = group.read(store -> store.eventsAfter(cursor, EVENTS_AT_ONCE));
        boolean sessionsChanged = areSessionsAwaited()
                && Objects.requireNonNull(group.read(store -> store.view(View::sessionIndex))) > reported(cursor);
        Set<Waiter> concerned = new HashSet<>();
        synchronized (this) {
            if (events == null) {
                waiting.values().forEach(concerned::addAll);
            } else {
                events.forEach(event -> collect(event.key(), concerned));
            }
            if (sessionsChanged) {
                concerned.addAll(waiting.getOrDefault(null, Set.of()));
            }
            concerned.forEach(Waiter::freeze);
            compared = events == null || events.isEmpty()
                    ? applied
                    : events.get(events.size() - 1).cursor();
        }
        concerned.forEach(waiter -> waiter.woken.complete(null));
    }

    private synchronized boolean areSessionsAwaited() {
        return waiting.containsKey(null);
    }

    /** The last log index of which everything has been reported. */
    private static long reported(Event.Cursor cursor) {
        return cursor.equals(Event.Cursor.endOf(cursor.index())) ? cursor.index() : cursor.index() - 1;
    }

    /** Those that a change concerns leave the index at once, so that further changes do not visit them again. */
    private void collect(byte[] changed, Set<Waiter> concerned) {
        for (int length : lengths.headMap(changed.length, true).keySet()) {
            Set<Waiter> waiters = waiting.get(ByteBuffer.wrap(changed, 0, length));
            if (waiters != null) {
                waiters.removeIf(waiter -> (waiter.isPrefix || length == changed.length) && concerned.add(waiter));
            }
        }
    }

    public void wakeAll() {
        List<Waiter> all = new ArrayList<>();
        synchronized (this) {
            waiting.values().forEach(all::addAll);
        }
        all.forEach(waiter -> waiter.woken.complete(null));
    }
}
