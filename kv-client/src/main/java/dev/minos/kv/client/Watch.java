package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientJson;
import dev.minos.kv.client.internal.call.ConnectQueue;
import dev.minos.kv.client.internal.call.ExpectedCluster;
import dev.minos.kv.client.internal.sse.EventParser;
import dev.minos.kv.client.internal.sse.LineSplitter;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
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

    private static final int MOST_WAITING = 500;
    /** The node sends something every five seconds. */
    private static final Duration SILENCE = Duration.ofSeconds(15);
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
    private @Nullable Stream stream;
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

    private boolean hasRoom(int limit) {
        return waiting.size() < limit || (wantsWhole && !waiting.hasWhole());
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
            boolean isServed = !closed && failure == null && stream != null && stream.lines > 0;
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
        Stream next = new Stream(origin);
        String cursor;
        synchronized (lock) {
            if (closed || failure != null) {
                return CompletableFuture.completedFuture(true);
            }
            stream = next;
            cursor = received;
        }
        CompletableFuture<HttpResponse<byte[]>> response =
                client.http().sendAsync(client.watchRequest(origin, prefix, cursor), next::body);
        response.whenComplete((ended, trouble) -> {
            next.responded.complete(false);
            ended(next, ended);
        });
        // Not by the time of the request, which from JDK 26 on is that of the whole answer, and this one has no end.
        Call.after(client.http(), client.settings().attempt()).execute(() -> {
            if (next.isUnanswered()) {
                response.cancel(true);
            }
        });
        return next.responded;
    }

    private void ended(Stream ending, @Nullable HttpResponse<byte[]> response) {
        URI after;
        synchronized (lock) {
            if (stream != ending || closed) {
                return;
            }
            stream = null;
            if (response != null && response.statusCode() != 200 && !ending.cancelled) {
                refused(Answer.of(response));
            }
            if (ending.lines > 0) {
                pauseMillis = FIRST_PAUSE_MILLIS;
            }
            after = response != null && response.statusCode() == 200 && ending.lines > 0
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
        Stream silent;
        synchronized (lock) {
            if (closed || failure != null) {
                return;
            }
            silent = stream != null && stream.isSilent() ? stream : null;
        }
        if (silent != null) {
            silent.abandon();
        }
        Call.after(client.http(), CHECK).execute(this::check);
    }

    /** One connection; reads server-sent events, and asks for more only while there is room. */
    private final class Stream implements Flow.Subscriber<List<ByteBuffer>> {
        private final URI origin;
        private final CompletableFuture<Boolean> responded = new CompletableFuture<>();
        private Flow.@Nullable Subscription subscription;
        private boolean cancelled;
        private boolean full;
        private long heardNanos = System.nanoTime();
        private long lines;
        private final LineSplitter splitter = new LineSplitter();
        private final EventParser parser = new EventParser();

        Stream(URI origin) {
            this.origin = origin;
        }

        HttpResponse.BodySubscriber<byte[]> body(HttpResponse.ResponseInfo info) {
            responded.complete(true);
            client.expected().heard(origin, info.headers());
            info.headers().firstValue(CLUSTER).ifPresent(this::identify);
            return info.statusCode() == 200
                    ? HttpResponse.BodySubscribers.fromSubscriber(this, unused -> new byte[0])
                    : HttpResponse.BodySubscribers.ofByteArray();
        }

        /** A cursor means nothing in another cluster's log. A node that does not know its cluster yet is asked again. */
        private void identify(String theirs) {
            synchronized (lock) {
                if (theirs.equals(UNKNOWN)) {
                    Call.after(client.http(), Duration.ofSeconds(1)).execute(this::abandon);
                }
                if (cluster.equals(UNKNOWN) && isForeign(theirs)) {
                    cancel();
                    client.http().executor().execute(this::abandon);
                } else if (cluster.equals(UNKNOWN)) {
                    cluster = theirs;
                } else if (!cluster.equals(theirs)) {
                    cancel();
                    if (!theirs.equals(UNKNOWN)) {
                        fail(new WatchCompactedException("this watch began in cluster " + cluster + ", but " + origin
                                + " belongs to a different cluster; list the keys, then watch from there"));
                    }
                }
            }
        }

        private boolean isForeign(String theirs) {
            String ours = client.expected().current();
            return client.expected().excludes(origin, ours) || !(ours.equals(UNKNOWN) || ours.equals(theirs));
        }

        void abandon() {
            synchronized (lock) {
                cancel();
            }
            ended(this, null);
        }

        boolean isUnanswered() {
            synchronized (lock) {
                return subscription == null;
            }
        }

        boolean isSilent() {
            return !full && System.nanoTime() - heardNanos > SILENCE.toNanos();
        }

        void cancel() {
            cancelled = true;
            if (subscription != null) {
                subscription.cancel();
            }
        }

        void more() {
            if (full && hasRoom(MOST_WAITING / 2) && subscription != null) {
                full = false;
                heardNanos = System.nanoTime();
                subscription.request(1);
            }
        }

        @Override
        public void onSubscribe(Flow.Subscription begun) {
            synchronized (lock) {
                subscription = begun;
                if (cancelled || stream != this) {
                    begun.cancel();
                } else {
                    begun.request(1);
                }
            }
        }

        @Override
        public void onNext(List<ByteBuffer> buffers) {
            synchronized (lock) {
                if (stream != this || closed || subscription == null) {
                    return;
                }
                heardNanos = System.nanoTime();
                buffers.forEach(bytes -> splitter.accept(bytes, this::onLine));
                if (lines > 0) {
                    servedNanos = heardNanos;
                }
                if (hasRoom(MOST_WAITING)) {
                    subscription.request(1);
                } else {
                    full = true;
                }
            }
        }

        private void onLine(String line) {
            lines++;
            EventParser.Dispatch complete = parser.accept(line);
            if (complete != null && failure == null) {
                dispatch(complete.lastEventId(), complete.type(), complete.data());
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

        @Override
        public void onError(Throwable trouble) {
            // The future of the response fails, too, and goes on from there.
        }

        @Override
        public void onComplete() {}
    }
}
