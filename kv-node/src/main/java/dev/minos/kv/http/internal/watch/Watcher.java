package dev.minos.kv.http.internal.watch;

import dev.minos.kv.http.internal.request.ServerJson;
import dev.minos.kv.http.internal.response.EventStream;
import dev.minos.kv.http.internal.response.ReadCost;
import dev.minos.kv.http.internal.response.Replies;
import dev.minos.kv.internal.body.Body;
import dev.minos.kv.internal.memory.Heap;
import dev.minos.kv.internal.memory.Share;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.store.Event;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client that watches. It reads some changes of one group, sends them, and goes on with the next group when they are
 * sent: a slow client holds no more than that in memory. When there is nothing more anywhere it waits for a change
 * with its prefix in any group. At most one task of it runs at a time; whatever happens meanwhile is noted and looked at
 * when the task ends.
 */
final class Watcher {
    private static final Logger log = LoggerFactory.getLogger(Watcher.class);
    private static final int AT_ONCE = 100;
    private static final long MARK_NANOS = Duration.ofSeconds(5).toNanos();
    /** For memory. After that the watch ends, and the client resumes it, here or at another node. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);

    /** What all watchers of a node read from. Each group has its own wakeups. */
    record Source(List<KvGroup> groups, List<Wakeups> wakeups, ReadCost load, Executor executor) {}

    /** The outcome of one look at a group's changes. */
    private enum Step {
        /** Something is being sent or waits for memory; its callback continues the watch. */
        HANDED_OVER,
        SKIPPED,
        AT_END
    }

    private final List<KvGroup> groups;
    private final List<Wakeups> wakeups;
    private final ReadCost load;
    private final Executor executor;
    private final EventStream stream;
    private final byte[] prefix;

    /** By group: the wait that began before this watch last found nothing more to read there. */
    private final Map<Integer, Wakeups.Waiter> waits = new ConcurrentHashMap<>();

    /** The running task alone. */
    private WatchCursor cursor;

    private WatchCursor told;
    private volatile long toldNanos;
    private int turn;
    /** Memory that was granted for changes which did not fit before. */
    private @Nullable Share reserved;

    /** Guarded by this: whether a task runs, and whether there may be more. */
    private boolean busy;

    private boolean again;
    private volatile boolean hasEnded;

    Watcher(Source source, EventStream stream, byte[] prefix, WatchCursor cursor) {
        this.groups = source.groups();
        this.wakeups = source.wakeups();
        this.load = source.load();
        this.executor = source.executor();
        this.stream = stream;
        this.prefix = prefix;
        this.cursor = cursor;
        this.told = cursor;
    }

    /** Says at once where the watch begins: a client that is cut off before its first event can go on from there. */
    void begin() {
        synchronized (this) {
            busy = true;
        }
        tellPlace(this::goOn);
    }

    /** There may be something new. */
    void wake() {
        synchronized (this) {
            if (busy) {
                again = true;
                return;
            }
            busy = true;
        }
        executor.execute(this::go);
    }

    /** Looks through the groups, beginning behind the one that was served last. Ends in a send or in waiting. */
    private void go() {
        try {
            while (stream.isOpen()) {
                synchronized (this) {
                    again = false;
                }
                for (int i = 0; i < groups.size(); i++) {
                    KvGroup group = groups.get((turn + i) % groups.size());
                    if (sendNext(group)) {
                        return;
                    }
                }
                if (System.nanoTime() - toldNanos > MARK_NANOS) {
                    if (!told.equals(cursor)) {
                        // Every group is awaited, so only a wake-up meanwhile needs another task.
                        tellPlace(() -> {
                            if (!isIdle()) {
                                goOn();
                            }
                        });
                        return;
                    }
                    toldNanos = System.nanoTime();
                    stream.keepAlive(0);
                }
                if (isIdle()) {
                    return;
                }
            }
        } catch (RuntimeException e) {
            log.debug("a watch ended", e);
            end();
        }
    }

    private boolean isIdle() {
        synchronized (this) {
            busy = again;
            return !again;
        }
    }

    /** Whether something is on its way to the client, which then goes on; else this group's next change is awaited. */
    private boolean sendNext(KvGroup group) {
        Wakeups.Waiter waiter = waits.get(group.number());
        if (waiter != null) {
            Event.Cursor passed = waiter.unconcernedUpTo();
            if (passed.compareTo(cursor.of(group.number())) > 0) {
                cursor = cursor.with(group.number(), passed);
            }
            if (!waiter.woken().isDone()) {
                return false;
            }
            waits.remove(group.number());
        }
        Step step;
        do {
            step = load.workspace().call(load.bytes(), () -> step(group));
        } while (step == Step.SKIPPED);
        return step == Step.HANDED_OVER;
    }

    /** Handing over is the last thing that a task does: the callback may start the next task before this one returns. */
    private Step step(KvGroup group) {
        List<Event> events = readOrAwait(group);
        if (events == null) {
            sendForgotten();
            return Step.HANDED_OVER;
        }
        if (events.isEmpty()) {
            return Step.AT_END;
        }
        WatchCursor seen =
                cursor.with(group.number(), events.get(events.size() - 1).cursor());
        List<Event> wanted = events.stream().filter(this::isWanted).toList();
        if (wanted.isEmpty()) {
            cursor = seen;
            return Step.SKIPPED;
        }
        Body body = Body.concat(wanted.stream().map(event -> body(group, event)).toList());
        Share share = share(body.heapBytes());
        if (share == null) {
            turn = group.number();
            awaitMemory(body.heapBytes());
            return Step.HANDED_OVER;
        }
        told = cursor.with(group.number(), wanted.get(wanted.size() - 1).cursor());
        toldNanos = System.nanoTime();
        cursor = seen;
        turn = group.number() + 1;
        stream.send(body, share, this::goOn);
        return Step.HANDED_OVER;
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
                        executor);
    }

    private void goOn() {
        executor.execute(this::go);
    }

    /** Called once a second. An idle watch is told its place, so that it can resume although older changes are compacted. */
    synchronized void keepAlive() {
        if (busy) {
            stream.keepAlive(MARK_NANOS);
        } else if (System.nanoTime() - toldNanos > MARK_NANOS) {
            wake();
        }
    }

    /** At once, in the midst of what is being sent: an end with manners would wait for the client to read it. */
    void end() {
        stream.close();
    }

    /** The connection has closed. */
    void ended() {
        hasEnded = true;
        waits.values().forEach(waiter -> waiter.woken().complete(null));
    }

    private boolean isWanted(Event event) {
        return event.key().length >= prefix.length
                && Arrays.equals(event.key(), 0, prefix.length, prefix, 0, prefix.length);
    }

    /** The next changes, or null if they are compacted. If there are none, the next one with the prefix wakes this watch. */
    private @Nullable List<Event> readOrAwait(KvGroup group) {
        Wakeups.Waiter waiter = wakeups.get(group.number()).next(prefix, true);
        boolean isWaiting = false;
        try {
            Event.Cursor from =
                    Objects.requireNonNull(group.read(store -> store.skipUnrelated(cursor.of(group.number()), prefix)));
            cursor = cursor.with(group.number(), from);
            List<Event> events = group.read(store -> store.eventsAfter(from, prefix, AT_ONCE));
            if (events != null && events.isEmpty()) {
                waits.put(group.number(), waiter);
                waiter.woken().thenRun(this::wake);
                isWaiting = !hasEnded;
            }
            return events;
        } finally {
            if (!isWaiting) {
                waiter.woken().complete(null);
            }
        }
    }

    /** An id without an event: what lies before it need not be looked through again, and cannot be forgotten. */
    private void tellPlace(Runnable then) {
        told = cursor;
        toldNanos = System.nanoTime();
        stream.send(EventStream.position(cursor.toString()), Share.NONE, then);
    }

    private void sendForgotten() {
        Map<String, Object> error = Replies.errorBody(
                "compacted", "this watch fell behind: the changes after its last event have been compacted", true);
        stream.send(EventStream.event(null, "error", error), Share.NONE, stream::close);
    }

    private Body body(KvGroup group, Event event) {
        Map<String, Object> json = new LinkedHashMap<>();
        ServerJson.put(json, "key", event.key());
        byte[] value = event.value();
        if (value != null) {
            ServerJson.put(json, "value", value);
        }
        json.put("version", event.cursor().index());
        if (groups.size() > 1) {
            json.put("group", group.number());
        }
        String id = cursor.with(group.number(), event.cursor()).toString();
        return EventStream.event(id, event.kind().name().toLowerCase(Locale.ROOT), json);
    }
}
