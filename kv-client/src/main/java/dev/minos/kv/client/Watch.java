package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientJson;
import dev.minos.kv.client.internal.call.ConnectQueue;
import dev.minos.kv.client.internal.call.Exchange;
import dev.minos.kv.client.internal.call.ExpectedCluster;
import dev.minos.kv.client.internal.call.Head;
import dev.minos.kv.client.internal.call.Request;
import dev.minos.kv.client.internal.sse.EventParser;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a key, or of the keys with a prefix, each once and in order. A broken connection is reopened, at another node if
 * necessary, and resumes after the last change received. Changes are fetched as they are consumed: a slow reader holds
 * few of them, until the cluster has compacted the next change ({@link WatchCompactedException}).
 *
 * <p>Thread-safe, but the order is kept only if one thread at a time calls {@link #next} or {@link #nextTransaction}.
 */
public final class Watch implements AutoCloseable {
    static final String CLUSTER = ExpectedCluster.HEADER;
    static final String UNKNOWN = ExpectedCluster.UNKNOWN;

    private static final long FIRST_PAUSE_MILLIS = 100;
    /** For a round through all nodes. */
    private static final long LONGEST_PAUSE_MILLIS = 3000;

    private final ClientContext client;
    private final Bytes prefix;
    private final Predicate<Bytes> wanted;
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

    Watch(ClientContext client, Bytes prefix, Predicate<Bytes> wanted, @Nullable String cursor, ListedPages listed) {
        this.wanted = wanted;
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
        long deadline = System.nanoTime() + client.settings.deadline().toNanos();
        client.expected.surveyed(client.settings.deadline()).join();
        URI nearest = client.endpoints.nearest();
        // Throws here, on the caller's thread, if the cursor or the token cannot be sent.
        request(cursor());
        client.add(this);
        client.connectQueue(nearest).addFirst(attempt(nearest));
        synchronized (lock) {
            while (received == null && failure == null) {
                client.requireOpen();
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    close();
                    throw new UnavailableException(
                            "no node accepted the watch in time" + client.expected.conflict(client.expected.current()));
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
            boolean isServed = !closed && failure == null && stream != null && stream.isServed();
            return new WatchStatus(isServed, silence, waiting.consumed());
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
        client.remove(this);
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
                () -> CompletableFuture.completedFuture(connect(origin)),
                () -> reconnect(client.endpoints.behind(origin)));
    }

    /** Exponential backoff with jitter, so that the watches of a failed node do not all return at once. */
    private void reconnect(URI origin) {
        long longest = Math.max(FIRST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS / client.endpoints.size());
        Duration pause;
        synchronized (lock) {
            pause = Duration.ofMillis(ThreadLocalRandom.current().nextLong(pauseMillis / 4, pauseMillis));
            pauseMillis = Math.min(longest, pauseMillis * 3 / 2);
        }
        client.threads.after(pause, () -> client.connectQueue(origin).addLast(attempt(origin)));
    }

    private Request request(@Nullable String cursor) {
        return client.settings.authorize(Request.of("GET", "/watch?prefix=" + prefix.percentEncoded())
                .with("Accept", "text/event-stream")
                .with(WatchStream.HEARTBEAT, "true")
                .with("Last-Event-ID", cursor));
    }

    /** Blocks until the node has responded, and returns false if it did not. */
    private boolean connect(URI origin) {
        Exchange exchange;
        WatchStream next;
        synchronized (lock) {
            if (closed || failure != null) {
                return true;
            }
            exchange = client.http.exchange(origin, request(received));
            next = new WatchStream(origin, exchange, lock, new Inbox());
            stream = next;
        }
        try {
            Head head = exchange.send(client.settings.attempt());
            client.expected.heard(origin, head);
            head.header(CLUSTER).ifPresent(theirs -> identify(next, theirs));
            Answer refusal = head.status() == 200 ? null : Answer.of(head, exchange.readAll(client.settings.attempt()));
            synchronized (lock) {
                if (next.isCancelled()) {
                    return true;
                }
                if (refusal == null) {
                    next.follow(head, client.threads);
                } else {
                    refused(refusal);
                    ended(next, refusal.message());
                }
            }
            return true;
        } catch (IOException | RuntimeException e) {
            synchronized (lock) {
                if (next.isCancelled()) {
                    return true;
                }
                ended(next, exchange.trouble(e));
                return false;
            }
        }
    }

    /** @param trouble null to ask the same node again */
    private void ended(WatchStream ending, @Nullable String trouble) {
        synchronized (lock) {
            ending.cancel();
            if (stream != ending || closed || failure != null) {
                return;
            }
            stream = null;
            if (ending.hasLines()) {
                pauseMillis = FIRST_PAUSE_MILLIS;
            }
        }
        if (trouble != null) {
            client.endpoints.failed(ending.origin, trouble);
        }
        reconnect(trouble == null ? ending.origin : client.endpoints.after(ending.origin));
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
            if (stream != null) {
                stream.cancel();
            }
            lock.notifyAll();
        }
    }

    /** A cursor means nothing in another cluster's log. A node that does not know its cluster yet is asked again. */
    private void identify(WatchStream next, String theirs) {
        synchronized (lock) {
            if (theirs.equals(UNKNOWN)) {
                client.threads.after(Duration.ofSeconds(1), () -> ended(next, "it does not know its cluster"));
            }
            if (cluster.equals(UNKNOWN) && isForeign(next.origin, theirs)) {
                ended(next, "it belongs to a different cluster");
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
        String ours = client.expected.current();
        return client.expected.excludes(origin, ours) || !(ours.equals(UNKNOWN) || ours.equals(theirs));
    }

    /** Takes the events of the current connection into the queue. */
    private final class Inbox implements WatchStream.Receiver {
        @Override
        public void ended(WatchStream ending, @Nullable String trouble) {
            Watch.this.ended(ending, trouble);
        }

        @Override
        public boolean hasRoom(int limit) {
            return waiting.size() < limit || (wantsWhole && !waiting.hasWhole());
        }

        @Override
        public void served(URI origin, long nanos) {
            client.endpoints.served(origin);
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
                    if (wanted.test(event.key()) && !listed.reflect(event, json.get("group"))) {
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
