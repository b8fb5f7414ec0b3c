package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientJson;
import dev.minos.kv.client.internal.call.ConnectQueue;
import dev.minos.kv.client.internal.call.ExpectedCluster;
import dev.minos.kv.client.internal.sse.EventParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The changes of keys with a prefix, each once and in order. A broken connection is reopened, at another node if
 * necessary, and resumes after the last change received. Changes are fetched as they are consumed: a slow reader holds
 * few of them, until the cluster has compacted the next change ({@link WatchCompactedException}).
 *
 * <p>Thread-safe, but the order is kept only if one thread at a time calls {@link #next} or {@link #nextTransaction}.
 */
public final class Watch implements AutoCloseable {
    static final String CLUSTER = ExpectedCluster.HEADER;
    static final String UNKNOWN = ExpectedCluster.UNKNOWN;

    /** The status shows silence sooner than a connection is given up, because a false alarm costs nothing there. */
    private static final Duration OVERDUE = Duration.ofSeconds(8);

    private static final long FIRST_PAUSE_MILLIS = 100;
    /** For a round through all nodes. */
    private static final long LONGEST_PAUSE_MILLIS = 3000;

    private static final Duration CHECK = Duration.ofSeconds(5);

    private final AsyncKvClient client;
    private final Bytes prefix;
    private final ListedPages listed;
    private final Object lock = new Object();
    private final EventQueue waiting = new EventQueue();
    private @Nullable String received;
    private @Nullable String taken;
    private @Nullable KvException failure;
    private @Nullable WatchStream stream;
    private String cluster;
    private boolean closed;
    /** Whether the reader last asked for a transaction, which is then fetched whole however large it is. */
    private boolean wantsWhole;

    private long servedNanos = System.nanoTime();
    private long pauseMillis = FIRST_PAUSE_MILLIS;

    Watch(AsyncKvClient client, Bytes prefix, @Nullable String cursor, ListedPages listed) {
        this.listed = listed;
        String[] parts = cursor == null ? new String[0] : cursor.split("@", 2);
        this.cluster = parts.length == 2 ? parts[1] : listed.cluster();
        this.client = client;
        this.prefix = prefix;
        this.received = parts.length == 2 ? parts[0] : cursor;
        this.taken = received;
    }

    /** Returns when a node has confirmed the start of the watch; every later change is delivered. */
    void begin() {
        long deadline = System.nanoTime() + client.settings().deadline().toNanos();
        client.expected().surveyed(client.settings().deadline()).join();
        URI nearest = client.endpoints().nearest();
        // Throws here, on the caller's thread, if the cursor or the token cannot be sent.
        client.watchRequest(nearest, prefix, cursor());
        client.connectQueue(nearest).addFirst(attempt(nearest));
        Call.after(client.http(), CHECK).execute(this::check);
        synchronized (lock) {
            while (received == null && failure == null) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    close();
                    throw new UnavailableException("no node accepted the watch in time"
                            + client.expected().conflict(client.expected().current()));
                }
                try {
                    TimeUnit.NANOSECONDS.timedWait(lock, left);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    close();
                    throw new UnavailableException("the caller was interrupted");
                }
            }
        }
    }

    /**
     * The next change; empty when none came in time.
     *
     * @throws WatchCompactedException when the cluster has compacted the next change, or a different cluster responds
     * @throws RequestRefusedException when it does not let this client watch
     * @throws IllegalStateException when the watch is closed
     */
    public Optional<Event> next(Duration patience) throws InterruptedException {
        synchronized (lock) {
            wantsWhole = false;
            if (!await(() -> waiting.size() > 0, patience)) {
                return Optional.empty();
            }
            Event event = waiting.take();
            consumed(event);
            return Optional.of(event);
        }
    }

    /**
     * The changes of the next transaction, batch, prefix delete or expiry; empty when none was complete in time. Concurrent
     * writes that share a log entry come together. After {@link #next}, or a start at the cursor of a change, these may be the
     * rest of a transaction. A node up to 0.8.0 shows the end only with its next change, or after five seconds.
     *
     * <p>It throws as {@link #next} does, and then withholds a transaction of which only a part has arrived.
     */
    public List<Event> nextTransaction(Duration patience) throws InterruptedException {
        return nextWhole(waiting::hasWhole, patience);
    }

    /** As {@link #nextTransaction}, but also returns when the watch has read past these indexes without a change. */
    List<Event> nextProgress(List<Long> known, Duration patience) throws InterruptedException {
        return nextWhole(() -> waiting.hasWhole() || !waiting.consumed().equals(known), patience);
    }

    private List<Event> nextWhole(BooleanSupplier isOver, Duration patience) throws InterruptedException {
        synchronized (lock) {
            wantsWhole = true;
            if (stream != null) {
                stream.more();
            }
            if (!await(isOver, patience) || !waiting.hasWhole()) {
                return List.of();
            }
            List<Event> events = waiting.takeWhole();
            consumed(events.get(events.size() - 1));
            return events;
        }
    }

    /** The caller holds the lock. Returns whether the condition came to hold in time. */
    private boolean await(BooleanSupplier condition, Duration patience) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.NANOSECONDS.convert(patience);
        while (!condition.getAsBoolean()) {
            if (closed) {
                throw new IllegalStateException("this watch is closed");
            }
            if (failure != null) {
                throw failure;
            }
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(lock, left);
        }
        return true;
    }

    private void consumed(Event last) {
        taken = last.cursor();
        if (stream != null) {
            stream.more();
        }
    }

    /**
     * Where to resume later: after the last change that was consumed. Null until a change or the confirmation of the
     * watch's start has arrived.
     */
    public @Nullable String cursor() {
        synchronized (lock) {
            return waiting.size() == 0 ? received : taken;
        }
    }

    /** Returns whether this watch is connected, and how far it has been read. */
    public WatchStatus status() {
        synchronized (lock) {
            Duration silence = Duration.ofNanos(System.nanoTime() - servedNanos);
            boolean isServed = !closed && failure == null && stream != null && stream.hasLines();
            return new WatchStatus(isServed && silence.compareTo(OVERDUE) < 0, silence, waiting.consumed());
        }
    }

    /**
     * The {@link #cursor} together with its cluster, if the nodes name one. A watch that resumes at a bookmark fails in a
     * different cluster, also if the cursor is from an older node, which does not name the cluster in it. Pass it to {@link KvClient#watch(Bytes, String)}.
     */
    public @Nullable String bookmark() {
        synchronized (lock) {
            String cursor = cursor();
            return cursor == null || cluster.equals(UNKNOWN) ? cursor : cursor + "@" + cluster;
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
            if (stream != null) {
                stream.cancel();
            }
            lock.notifyAll();
        }
    }

    private ConnectQueue.Attempt attempt(URI origin) {
        return new ConnectQueue.Attempt(
                () -> connect(origin), () -> reconnect(client.endpoints().behind(origin)));
    }

    /** Exponential backoff with jitter, so that the watches of a failed node do not all return at once. */
    private void reconnect(URI origin) {
        long longest = Math.max(
                FIRST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS / client.endpoints().size());
        Duration pause;
        synchronized (lock) {
            pause = Duration.ofMillis(ThreadLocalRandom.current().nextLong(pauseMillis / 4, pauseMillis));
            pauseMillis = Math.min(longest, pauseMillis * 3 / 2);
        }
        Call.after(client.http(), pause)
                .execute(() -> client.connectQueue(origin).addLast(attempt(origin)));
    }

    /** The result is false if the node did not respond. */
    private CompletableFuture<Boolean> connect(URI origin) {
        WatchStream next = new WatchStream(origin, lock, new Inbox());
        String cursor;
        synchronized (lock) {
            if (closed || failure != null) {
                return CompletableFuture.completedFuture(true);
            }
            stream = next;
            cursor = received;
        }
        CompletableFuture<HttpResponse<byte[]>> response =
                client.http().sendAsync(client.watchRequest(origin, prefix, cursor), info -> body(next, info));
        response.whenComplete((ended, trouble) -> {
            next.responded.complete(false);
            ended(next, ended);
        });
        // Not by the time of the request, which from JDK 26 on is that of the whole answer, and this one has no end.
        Call.after(client.http(), client.settings().attempt()).execute(() -> {
            boolean isUnanswered;
            synchronized (lock) {
                isUnanswered = next.isUnanswered();
            }
            if (isUnanswered) {
                response.cancel(true);
            }
        });
        return next.responded;
    }

    private void ended(WatchStream ending, @Nullable HttpResponse<byte[]> response) {
        URI after;
        synchronized (lock) {
            if (stream != ending || closed) {
                return;
            }
            stream = null;
            if (response != null && response.statusCode() != 200 && !ending.isCancelled()) {
                refused(Answer.of(response));
            }
            if (ending.hasLines()) {
                pauseMillis = FIRST_PAUSE_MILLIS;
            }
            after = response != null && response.statusCode() == 200 && ending.hasLines()
                    ? ending.origin
                    : client.endpoints().after(ending.origin);
        }
        reconnect(after);
    }

    private void refused(Answer answer) {
        if (answer.status() == 410) {
            fail(new WatchCompactedException(answer.message()));
        } else if (answer.meaning(Call.Need.Effect.READS) == Answer.Meaning.FINAL) {
            fail(new RequestRefusedException(answer.status(), answer.error(), answer.message()));
        }
    }

    private void fail(KvException why) {
        synchronized (lock) {
            failure = why;
            lock.notifyAll();
        }
    }

    /** A connection over which packets are dropped stays silent: it is given up, and made again elsewhere. */
    private void check() {
        WatchStream silent;
        synchronized (lock) {
            if (closed || failure != null) {
                return;
            }
            silent = stream != null && stream.isSilent() ? stream : null;
        }
        if (silent != null) {
            abandon(silent);
        }
        Call.after(client.http(), CHECK).execute(this::check);
    }

    private HttpResponse.BodySubscriber<byte[]> body(WatchStream next, HttpResponse.ResponseInfo info) {
        next.responded.complete(true);
        client.expected().heard(next.origin, info.headers());
        info.headers().firstValue(CLUSTER).ifPresent(theirs -> identify(next, theirs));
        return info.statusCode() == 200
                ? HttpResponse.BodySubscribers.fromSubscriber(next, unused -> new byte[0])
                : HttpResponse.BodySubscribers.ofByteArray();
    }

    /** A cursor means nothing in another cluster's log. A node that does not know its cluster yet is asked again. */
    private void identify(WatchStream next, String theirs) {
        synchronized (lock) {
            if (theirs.equals(UNKNOWN)) {
                Call.after(client.http(), Duration.ofSeconds(1)).execute(() -> abandon(next));
            }
            if (cluster.equals(UNKNOWN) && isForeign(next.origin, theirs)) {
                next.cancel();
                client.http().executor().execute(() -> abandon(next));
            } else if (cluster.equals(UNKNOWN)) {
                cluster = theirs;
            } else if (!cluster.equals(theirs)) {
                next.cancel();
                if (!theirs.equals(UNKNOWN)) {
                    fail(new WatchCompactedException("this watch began in cluster " + cluster + ", but " + next.origin
                            + " belongs to a different cluster; list the keys, then watch from there"));
                }
            }
        }
    }

    private boolean isForeign(URI origin, String theirs) {
        String ours = client.expected().current();
        return client.expected().excludes(origin, ours) || !(ours.equals(UNKNOWN) || ours.equals(theirs));
    }

    private void abandon(WatchStream given) {
        synchronized (lock) {
            given.cancel();
        }
        ended(given, null);
    }

    /** Takes the events of the current connection into the queue. */
    private final class Inbox implements WatchStream.Receiver {
        @Override
        public boolean isCurrent(WatchStream sender) {
            return stream == sender && !closed;
        }

        @Override
        public boolean hasRoom(int limit) {
            return waiting.size() < limit || (wantsWhole && !waiting.hasWhole());
        }

        @Override
        public void served(long nanos) {
            servedNanos = nanos;
        }

        @Override
        public void receive(EventParser.Dispatch event) {
            if (failure == null) {
                dispatch(event.lastEventId(), event.type(), event.data());
            }
        }

        private void dispatch(@Nullable String id, String kind, @Nullable String data) {
            try {
                if (data != null && "error".equals(kind)) {
                    fail(new WatchCompactedException("this watch fell behind: its next events have been compacted"));
                    return;
                }
                if (id != null) {
                    waiting.reach(id);
                }
                if (data != null && id != null) {
                    if (waiting.size() == 0) {
                        taken = received; // what came before was taken, or was no change
                    }
                    Map<String, @Nullable Object> json = ClientJson.read(data.getBytes(StandardCharsets.UTF_8));
                    Event event = Event.of(kind, json, id);
                    if (!listed.reflect(event, json.get("group"))) {
                        waiting.add(event, json.get("group"));
                    }
                }
                if (id != null) {
                    received = id;
                    lock.notifyAll();
                }
            } catch (IOException | IllegalArgumentException e) {
                // No node of ours sends this; to go on would be to leave out a change.
                fail(new RequestRefusedException(200, "not_understood", "malformed event: " + data));
            }
        }
    }
}
