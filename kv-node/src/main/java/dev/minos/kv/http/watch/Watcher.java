package dev.minos.kv.http.watch;

import dev.minos.kv.body.Body;
import dev.minos.kv.http.request.ServerJson;
import dev.minos.kv.http.response.EventStream;
import dev.minos.kv.http.response.ReadCost;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.http.watch.Dispatcher.Batch;
import dev.minos.kv.http.watch.Dispatcher.Subscription;
import dev.minos.kv.memory.Heap;
import dev.minos.kv.memory.Share;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.store.Event;
import dev.minos.kv.store.Event.Cursor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client that watches. It reads a batch of its changes in one group, and goes on with the next group when they are
 * sent, so a slow client holds one batch in memory. It stays with a group until it has marked the {@linkplain Ends end}
 * of a log entry. Any thread may call it; at most one of its tasks runs at a time.
 */
final class Watcher {
    private static final Logger log = LoggerFactory.getLogger(Watcher.class);

    /** For memory. After that the watch ends, and the client resumes it, here or at another node. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);

    /** What the watchers of a node share. Lagging ones have their own executor, so that they do not delay the others. */
    record Source(List<Dispatcher> groups, EventIds ids, ReadCost load, Executor prompt, Executor lagging) {}

    private final Source source;
    private final EventStream stream;
    private final List<Subscription> groups;
    private final Ends ends;
    private final long markNanos;
    /** Whether a task is queued, running or sending. Only that task changes the fields below. */
    private final AtomicBoolean busy = new AtomicBoolean(true);

    private @Nullable WatchCursor told;
    private volatile long toldNanos;
    private boolean hasBeenChecked;
    private int turn;
    /** Memory that was granted for changes which did not fit before. */
    private @Nullable Share reserved;

    /** The watch begins with {@link #tellPlace}, so that a client that is cut off before its first event can resume. */
    Watcher(Source source, EventStream stream, byte[] prefix, WatchCursor after, Ends ends, Duration heartbeat) {
        this.markNanos = heartbeat.toNanos();
        this.ends = ends;
        this.source = source;
        this.stream = stream;
        this.groups = IntStream.range(0, source.groups().size())
                .mapToObj(group -> source.groups().get(group).subscribe(prefix, after.of(group), this::wake))
                .toList();
    }

    boolean isLagging() {
        return groups.stream().anyMatch(Subscription::isLagging);
    }

    long lag(KvGroup group) {
        return group.appliedIndex() - groups.get(group.number()).position().index();
    }

    private WatchCursor position() {
        return new WatchCursor(groups.stream().map(Subscription::position).toList());
    }

    private Executor executor() {
        return isLagging() ? source.lagging() : source.prompt();
    }

    private void wake() {
        if (stream.isOpen() && busy.compareAndSet(false, true)) {
            executor().execute(this::go);
        }
    }

    private void finishTask() {
        Map.Entry<Integer, Cursor> owed = ends.owed();
        if (owed != null) {
            groups.get(owed.getKey()).wakeAt(owed.getValue());
        }
        busy.set(false);
        if (IntStream.range(0, groups.size()).anyMatch(this::isReady)) {
            wake();
        }
    }

    private boolean isReady(int group) {
        Map.Entry<Integer, Cursor> owed = ends.owed();
        Subscription subscription = groups.get(group);
        return owed == null
                ? subscription.isReady()
                : owed.getKey() == group && (subscription.isReady() || subscription.hasReached(owed.getValue()));
    }

    /** Serves the first group that is ready, beginning behind the one that was served last. */
    private void go() {
        try {
            for (int i = 0; i < groups.size(); i++) {
                int group = (turn + i) % groups.size();
                if (isReady(group)) {
                    source.load().workspace().call(source.load().bytes(), () -> {
                        sendNext(group);
                        return null;
                    });
                    return;
                }
            }
            finishTask();
        } catch (RuntimeException e) {
            log.debug("a watch ended", e);
            end();
        }
    }

    /** Handing over is the last thing that a task does: the callback may start the next task before this one returns. */
    private void sendNext(int group) {
        Subscription subscription = groups.get(group);
        Map.Entry<Integer, Cursor> owed = ends.owed();
        Cursor owedEnd = owed == null ? null : owed.getValue();
        Batch read = owedEnd != null && subscription.hasReached(owedEnd)
                ? new Batch(List.of(), subscription.position())
                : subscription.read();
        if (read == null) {
            sendForgotten();
            return;
        }
        Batch batch = wholeEntries(subscription, read, owedEnd);
        List<Event> events = batch.events();
        Cursor end = events.isEmpty() ? owedEnd : Ends.of(last(events));
        Cursor reached = subscription.positionAfter(batch);
        boolean isFinished = end != null && reached.compareTo(end) >= 0;
        WatchCursor before = position();
        List<Body> parts = bodies(before, group, events, owedEnd);
        if (isFinished) {
            parts.add(mark(before, group, reached));
        }
        Body body = Body.concat(parts);
        Share share = share(body.heapBytes());
        if (share == null) {
            turn = group;
            awaitMemory(body.heapBytes());
            return;
        }
        if (isFinished || !events.isEmpty()) {
            told = before.with(group, isFinished ? reached : last(events));
            toldNanos = System.nanoTime();
        }
        ends.owe(group, isFinished ? null : end);
        subscription.advance(batch);
        turn = group + 1;
        stream.send(body, share, this::finishTask);
    }

    /** Cuts an unfinished entry off a batch that finishes another one, so that the next group gets its turn. */
    private static Batch wholeEntries(Subscription subscription, Batch batch, @Nullable Cursor owedEnd) {
        if (batch.events().isEmpty()) {
            return batch;
        }
        Cursor last = last(batch.events());
        if (subscription.positionAfter(batch).compareTo(Ends.of(last)) >= 0) {
            return batch;
        }
        List<Event> whole = batch.events().stream()
                .filter(event -> event.cursor().index() < last.index())
                .toList();
        boolean finishesOwed = owedEnd != null && owedEnd.index() < last.index();
        return whole.isEmpty() && !finishesOwed ? batch : new Batch(whole, Cursor.endOf(last.index() - 1));
    }

    private static Cursor last(List<Event> events) {
        return events.get(events.size() - 1).cursor();
    }

    /** The events, with a mark before each one that shows the previous entry to be finished. */
    private List<Body> bodies(WatchCursor before, int group, List<Event> events, @Nullable Cursor owedEnd) {
        List<Body> parts = new ArrayList<>();
        Cursor end = owedEnd;
        for (Event event : events) {
            if (end != null && event.cursor().compareTo(end) > 0) {
                parts.add(mark(before, group, end));
            }
            parts.add(body(before, group, event));
            end = Ends.of(event.cursor());
        }
        return parts;
    }

    private Body mark(WatchCursor before, int group, Cursor place) {
        return ends.mark(group, source.ids().of(before.with(group, place)));
    }

    /** Null if that much is not free. */
    private @Nullable Share share(long bytes) {
        Share granted = reserved;
        reserved = null;
        if (granted != null && granted.bytes() >= bytes) {
            granted.shrinkTo(bytes);
            return granted;
        }
        if (granted != null) {
            granted.close();
        }
        return Heap.EVENTS.tryTake(bytes);
    }

    /** The changes are read again afterwards. More may have arrived by then, so the request has a margin. */
    private void awaitMemory(long bytes) {
        Heap.EVENTS
                .take(bytes + bytes / 4, LONGEST_WAIT)
                .whenCompleteAsync(
                        (share, timeout) -> {
                            if (timeout != null) {
                                end();
                            } else if (stream.closeWithStream(share)) {
                                reserved = share;
                                go();
                            }
                        },
                        executor());
    }

    /**
     * Called once a second, by one thread. An idle watch is told its place, so that it can resume although older changes are
     * compacted. That also happens at the first call, because a client that has just listed the keys waits to hear that it has
     * passed its last page.
     */
    void keepAlive() {
        boolean isDue = System.nanoTime() - toldNanos >= markNanos;
        if (!isDue && hasBeenChecked) {
            return;
        }
        if (!busy.compareAndSet(false, true)) {
            stream.keepAlive(markNanos);
            return;
        }
        hasBeenChecked = true;
        // A client that resumed behind an unfinished entry would not get its mark.
        if (ends.owed() == null && !position().equals(told)) {
            tellPlace(position());
            return;
        }
        if (isDue) {
            toldNanos = System.nanoTime();
            stream.keepAlive(0);
        }
        finishTask();
    }

    /** At once, in the midst of what is being sent: an end with manners would wait for the client to read it. */
    void end() {
        stream.close();
    }

    /** The connection has closed. */
    void ended() {
        groups.forEach(Subscription::close);
    }

    /** An id without an event: what lies before it need not be looked through again, and cannot be forgotten. */
    void tellPlace(WatchCursor cursor) {
        told = cursor;
        toldNanos = System.nanoTime();
        stream.send(EventStream.position(source.ids().of(cursor)), Share.NONE, this::finishTask);
    }

    private void sendForgotten() {
        Map<String, Object> error = Replies.errorBody(
                "compacted", "this watch fell behind: the changes after its last event have been compacted", true);
        stream.send(EventStream.event(null, "error", error), Share.NONE, stream::close);
    }

    private Body body(WatchCursor cursor, int group, Event event) {
        Map<String, Object> json = new LinkedHashMap<>();
        ServerJson.put(json, "key", event.key());
        byte[] value = event.value();
        if (value != null) {
            ServerJson.put(json, "value", value);
        }
        json.put("version", event.cursor().index());
        if (groups.size() > 1) {
            json.put("group", group);
        }
        String id = source.ids().of(cursor.with(group, event.cursor()));
        return EventStream.event(id, event.kind().name().toLowerCase(Locale.ROOT), json);
    }
}
