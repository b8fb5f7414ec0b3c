package dev.minos.kv.http.internal.consul;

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
 * Wakes the blocking queries of one group that a change concerns. One task reads the changes for all of them, so the
 * cost of a write does not grow with the number of clients that wait for other keys. Any thread.
 */
final class Wakeups {
    private static final int EVENTS_AT_ONCE = 1000;
    /** Under load, the changes of this long are read together. */
    private static final long PAUSE_MILLIS = 2;

    private final KvGroup group;
    private final Executor executor;
    /** By key or prefix; those of the sessions are under null. */
    private final Map<@Nullable ByteBuffer, Map<CompletableFuture<Void>, Query>> waiting = new HashMap<>();
    /** How many of the keys and prefixes have each length. */
    private final NavigableMap<Integer, Integer> lengths = new TreeMap<>();

    private boolean isFollowing;

    Wakeups(KvGroup group, Executor executor) {
        this.group = group;
        this.executor = CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, executor);
    }

    /** Completes after the next change that concerns the query, or earlier. The caller completes it to stop waiting. */
    CompletableFuture<Void> next(Query query) {
        CompletableFuture<Void> woken = new CompletableFuture<>();
        ByteBuffer key = query.key() == null ? null : ByteBuffer.wrap(query.key());
        synchronized (this) {
            waiting.computeIfAbsent(key, none -> new HashMap<>()).put(woken, query);
            count(key, 1);
            if (!isFollowing) {
                isFollowing = true;
                follow(Event.Cursor.endOf(group.appliedIndex()));
            }
        }
        woken.whenComplete((done, failure) -> forget(key, woken));
        return woken;
    }

    @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
    private synchronized void forget(@Nullable ByteBuffer key, CompletableFuture<Void> woken) {
        waiting.computeIfPresent(key, (same, queries) -> {
            queries.remove(woken);
            return queries.isEmpty() ? null : queries;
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
                .thenApplyAsync(applied -> wakeAfter(cursor), executor)
                .whenComplete(this::proceed);
    }

    private void proceed(Event.@Nullable Cursor next, @Nullable Throwable failure) {
        synchronized (this) {
            isFollowing = next != null && !waiting.isEmpty();
            if (next != null && isFollowing) {
                follow(next);
            }
        }
        if (failure != null) {
            // Each query meets the failure itself, and reports it.
            wakeAll();
        }
    }

    /** Returns how far it has read. */
    private Event.Cursor wakeAfter(Event.Cursor cursor) {
        Event.Cursor applied = Event.Cursor.endOf(group.appliedIndex());
        List<Event> events = group.read(store -> store.eventsAfter(cursor, EVENTS_AT_ONCE));
        if (events == null) {
            wakeAll();
            return applied;
        }
        boolean sessionsChanged =
                Objects.requireNonNull(group.read(store -> store.view(View::sessionIndex))) > reported(cursor);
        Set<CompletableFuture<Void>> concerned = new HashSet<>();
        synchronized (this) {
            events.forEach(event -> collect(event.key(), concerned));
            if (sessionsChanged) {
                concerned.addAll(waiting.getOrDefault(null, Map.of()).keySet());
            }
        }
        concerned.forEach(woken -> woken.complete(null));
        return events.isEmpty() ? applied : events.get(events.size() - 1).cursor();
    }

    /** The last log index of which everything has been reported. */
    private static long reported(Event.Cursor cursor) {
        return cursor.equals(Event.Cursor.endOf(cursor.index())) ? cursor.index() : cursor.index() - 1;
    }

    private void collect(byte[] changed, Set<CompletableFuture<Void>> concerned) {
        for (int length : lengths.headMap(changed.length, true).keySet()) {
            waiting.getOrDefault(ByteBuffer.wrap(changed, 0, length), Map.of()).forEach((woken, query) -> {
                if (query.isPrefix() || length == changed.length) {
                    concerned.add(woken);
                }
            });
        }
    }

    void wakeAll() {
        List<CompletableFuture<Void>> all = new ArrayList<>();
        synchronized (this) {
            waiting.values().forEach(queries -> all.addAll(queries.keySet()));
        }
        all.forEach(woken -> woken.complete(null));
    }
}
