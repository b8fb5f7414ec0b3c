package dev.minos.kv.http.watch;

import dev.minos.kv.http.watch.PrefixIndex.Filter;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.store.Event;
import dev.minos.kv.store.Event.Cursor;
import dev.minos.kv.store.Store;
import dev.minos.kv.store.state.ChangedKeys;
import dev.minos.kv.store.state.Spaces;
import dev.minos.kv.store.state.View;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the watches or blocking queries of one group where their changes are. Any thread may call it.
 *
 * <p>The live scan follows the end of the history, and queues for each subscription the ranges that hold its changes. A
 * watch reads only those ranges, so its work depends on what it sends and not on how far it lags. A subscription leaves
 * the scan when its queue is full, and returns when the queue is empty. All subscriptions that are behind the live scan
 * share one catch-up scan. The two scans take turns, one slice at a time, and neither waits for a client.
 */
public final class Dispatcher {
    private static final int BATCH_BYTES = 64 << 10;
    private static final long LAGGING_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    interface Reader {
        <T> @Nullable T read(Function<Store, @Nullable T> reader);
    }

    record Source(LongSupplier applied, LongFunction<CompletableFuture<Void>> awaitApplied, Reader store) {}

    /**
     * @param slice the changes that a scan reads at once
     * @param gap changes that are at most this far apart share a range, because reading on is cheaper than seeking
     * @param queue the ranges at which a queue is full
     * @param batch the changes that a watch reads at once
     */
    record Bounds(int slice, int gap, int queue, int batch) {}

    /** All changes that a subscription has yet to get, up to a position. */
    record Batch(List<Event> events, Cursor upTo) {}

    /** Consecutive changes, of which the first and the last have these numbers in their slice. */
    private record Range(Cursor after, Cursor upTo, int first, int last, long foundNanos) {}

    private final Source source;
    private final Bounds bounds;
    private final Executor executor;
    private final Executor afterPause;
    private final Scan live = new Scan();
    private final Scan catchUp = new Scan();
    /** These are behind the catch-up scan too, and wait for its next pass. */
    private final Set<Subscription> nextPass = new HashSet<>();
    /** The subscriptions to wake at a position, even if it brings them no change. */
    private final Map<Subscription, Cursor> positionWaits = new HashMap<>();
    /** The waits for a change of the sessions, each with the log index at which it began. */
    private final Map<CompletableFuture<Void>, Long> sessionWaits = new ConcurrentHashMap<>();

    /** @param executor one thread that serves no client, so that the scans never queue behind the work that they cause */
    public Dispatcher(KvGroup group, Executor executor) {
        this(
                new Source(group::appliedIndex, group::awaitApplied, group::read),
                new Bounds(512, 16, 32, 100),
                executor,
                // Under load, the changes of this long are read together.
                CompletableFuture.delayedExecutor(2, TimeUnit.MILLISECONDS, Runnable::run));
    }

    Dispatcher(Source source, Bounds bounds, Executor executor, Executor afterPause) {
        this.source = source;
        this.bounds = bounds;
        this.executor = executor;
        this.afterPause = afterPause;
    }

    /** @param wake runs on the scans' thread when the subscription becomes ready */
    synchronized Subscription subscribe(byte[] prefix, Cursor after, Runnable wake) {
        Subscription subscription = new Subscription(new Filter(ByteBuffer.wrap(prefix), true), after, wake);
        place(subscription);
        return subscription;
    }

    /**
     * Completes after the next change, or earlier. Call it before reading the store, so that no change falls between the
     * two. The caller completes it to stop waiting.
     *
     * @param wanted a key or prefix; null for the sessions
     */
    @SuppressWarnings("CollectionUndefinedEquality") // Futures are told apart by their identity.
    public synchronized CompletableFuture<Void> next(byte @Nullable [] wanted, boolean isPrefix) {
        CompletableFuture<Void> woken = new CompletableFuture<>();
        live.start(applied());
        Cursor now = later(applied(), live.position);
        if (wanted == null) {
            sessionWaits.put(woken, now.index());
            woken.thenRun(() -> sessionWaits.remove(woken));
        } else {
            Filter filter = new Filter(ByteBuffer.wrap(wanted), isPrefix);
            Subscription subscription = new Subscription(filter, now, () -> woken.complete(null));
            subscription.join(live);
            woken.thenRun(subscription::close);
        }
        return woken;
    }

    private void place(Subscription subscription) {
        live.start(applied());
        if (subscription.scanned.compareTo(live.position) >= 0) {
            subscription.join(live);
            return;
        }
        catchUp.start(subscription.scanned);
        if (subscription.scanned.compareTo(catchUp.position) >= 0) {
            subscription.join(catchUp);
        } else {
            nextPass.add(subscription);
        }
    }

    private Cursor applied() {
        return Cursor.endOf(source.applied().getAsLong());
    }

    private <T> T ofStore(Function<Store, T> reader) {
        return Objects.requireNonNull(source.store().read(reader));
    }

    private static Cursor later(Cursor one, Cursor other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    /** The dispatcher's lock guards its fields, and is not held while the store is read. */
    private final class Scan {
        private final PrefixIndex<Subscription> members = new PrefixIndex<>();
        private Cursor position = Cursor.endOf(-1);
        private boolean isRunning;

        void start(Cursor after) {
            if (isRunning) {
                return;
            }
            isRunning = true;
            position = after;
            source.awaitApplied()
                    .apply(after.equals(Cursor.endOf(after.index())) ? after.index() + 1 : after.index())
                    .thenApplyAsync(reached -> readSlice(after), executor)
                    .whenCompleteAsync(
                            (hasMore, failure) -> {
                                if (failure != null) {
                                    fail(failure);
                                }
                                (failure == null && hasMore ? executor : afterPause).execute(this::proceed);
                            },
                            executor);
        }

        private boolean readSlice(Cursor after) {
            Cursor applied = applied();
            ChangedKeys slice = ofStore(store -> store.changedKeys(after, bounds.slice()));
            List<ChangedKeys.Key> keys = slice.keys();
            Cursor last = keys.isEmpty() ? after : keys.get(keys.size() - 1).upTo();
            List<Subscription> ready = new ArrayList<>();
            synchronized (Dispatcher.this) {
                position = slice.hasMore() ? last : later(applied, Cursor.endOf(last.index()));
                ranges(keys).forEach((filter, found) -> members.with(filter).forEach(each -> each.add(found, ready)));
                if (this == catchUp && position.compareTo(live.position) >= 0) {
                    members.all().forEach(each -> each.join(live));
                }
                positionWaits
                        .entrySet()
                        .removeIf(wait -> wait.getKey().hasReached(wait.getValue()) && ready.add(wait.getKey()));
            }
            ready.forEach(each -> each.wake.run());
            if (!sessionWaits.isEmpty()) {
                long changed = ofStore(store -> store.view(View::sessionIndex));
                sessionWaits.forEach((woken, since) -> {
                    if (changed > since) {
                        woken.complete(null);
                    }
                });
            }
            return slice.hasMore();
        }

        private Map<Filter, Deque<Range>> ranges(List<ChangedKeys.Key> keys) {
            Map<Filter, Deque<Range>> all = new HashMap<>();
            long now = System.nanoTime();
            for (int i = 0; i < keys.size(); i++) {
                Range own = new Range(keys.get(i).after(), keys.get(i).upTo(), i, i, now);
                members.match(keys.get(i), filter -> {
                    Deque<Range> found = all.computeIfAbsent(filter, none -> new ArrayDeque<>(1));
                    boolean isNear =
                            !found.isEmpty() && own.first() - found.getLast().last() <= bounds.gap();
                    Range begun = isNear ? found.removeLast() : own;
                    found.add(new Range(begun.after(), own.upTo(), begun.first(), own.last(), now));
                });
            }
            return all;
        }

        /** The live scan also runs for the catch-up scan, whose members it must be able to take over. */
        private void proceed() {
            synchronized (Dispatcher.this) {
                isRunning = false;
                if (!members.isEmpty() || (this == live && (catchUp.isRunning || !sessionWaits.isEmpty()))) {
                    start(position);
                } else if (this == catchUp) {
                    nextPass.stream()
                            .map(each -> each.scanned)
                            .min(Cursor::compareTo)
                            .ifPresent(this::start);
                    List.copyOf(nextPass).forEach(each -> each.join(this));
                }
            }
        }

        private void fail(Throwable failure) {
            List<Subscription> failed;
            synchronized (Dispatcher.this) {
                failed = members.all();
                failed.forEach(Subscription::close);
            }
            for (Subscription each : failed) {
                each.failure = failure;
                each.wake.run();
            }
            sessionWaits.keySet().forEach(woken -> woken.complete(null));
        }
    }

    /** One thread at a time may read and advance it. The dispatcher's lock guards its fields. */
    final class Subscription {
        private final Filter filter;
        private final Runnable wake;
        private final Deque<Range> queue = new ArrayDeque<>(1);
        private Cursor delivered;
        /** Its changes up to here, and up to the position of its scan, have been queued or delivered. */
        private Cursor scanned;

        private @Nullable Scan scan;
        private boolean isPaused;
        private volatile @Nullable Throwable failure;

        private Subscription(Filter filter, Cursor after, Runnable wake) {
            this.filter = filter;
            this.wake = wake;
            this.delivered = after;
            this.scanned = after;
        }

        private void join(Scan next) {
            leave();
            scan = next;
            next.members.add(filter, this);
        }

        private void add(Deque<Range> found, List<Subscription> ready) {
            for (Range range : found) {
                if (range.upTo().compareTo(scanned) > 0 && queue.add(range) && queue.size() == 1) {
                    delivered = scanned;
                    ready.add(this);
                }
            }
            if (queue.size() >= bounds.queue()) {
                leave();
                isPaused = true;
            }
        }

        /** Whether {@link #read} has work to do. */
        boolean isReady() {
            synchronized (Dispatcher.this) {
                return !queue.isEmpty() || failure != null;
            }
        }

        boolean isLagging() {
            synchronized (Dispatcher.this) {
                Range oldest = queue.peek();
                return scan != live || (oldest != null && System.nanoTime() - oldest.foundNanos() > LAGGING_NANOS);
            }
        }

        /** All its changes up to here have been delivered, and no later one. */
        Cursor position() {
            synchronized (Dispatcher.this) {
                Range oldest = queue.peek();
                return oldest != null ? later(delivered, oldest.after()) : scanned();
            }
        }

        /** What {@link #position} would be after {@link #advance}. */
        Cursor positionAfter(Batch batch) {
            synchronized (Dispatcher.this) {
                return later(
                        batch.upTo(),
                        queue.stream()
                                .filter(range -> range.upTo().compareTo(batch.upTo()) > 0)
                                .findFirst()
                                .map(Range::after)
                                .orElseGet(this::scanned));
            }
        }

        boolean hasReached(Cursor place) {
            return position().compareTo(place) >= 0;
        }

        /** Wakes the subscription when a scan takes it to this position. Check {@link #hasReached} afterwards. */
        void wakeAt(Cursor place) {
            synchronized (Dispatcher.this) {
                if (scan != null || nextPass.contains(this)) {
                    positionWaits.put(this, place);
                }
            }
        }

        private Cursor scanned() {
            return scan == null ? scanned : later(scanned, scan.position);
        }

        /** Returns the next changes, or null if they have been compacted. They stay queued until {@link #advance}. */
        @Nullable
        Batch read() {
            if (failure != null) {
                throw new IllegalStateException("the changes could not be scanned", failure);
            }
            Deque<Range> ranges;
            Cursor upTo;
            synchronized (Dispatcher.this) {
                ranges = new ArrayDeque<>(queue);
                upTo = position();
            }
            byte[] prefix = filter.key().array();
            List<Event> wanted = new ArrayList<>();
            for (long bytes = 0; !ranges.isEmpty() && wanted.size() < bounds.batch() && bytes < BATCH_BYTES; ) {
                Range range = ranges.element();
                Cursor from = later(upTo, range.after());
                int count = Math.min(range.last() - range.first() + 1, bounds.batch() - wanted.size());
                List<Event> events = source.store().read(store -> store.eventsAfter(from, prefix, count));
                if (events == null) {
                    Cursor skipped = ofStore(store -> store.skipUnrelated(from, prefix));
                    return wanted.isEmpty() && skipped.equals(from) ? null : new Batch(wanted, skipped);
                }
                for (Event event : events) {
                    bytes += event.key().length + (event.value() == null ? 0 : event.value().length);
                    if (Spaces.startsWith(event.key(), prefix)) {
                        wanted.add(event);
                    }
                }
                upTo = events.get(events.size() - 1).cursor();
                drop(ranges, upTo);
            }
            return new Batch(wanted, upTo);
        }

        void advance(Batch sent) {
            synchronized (Dispatcher.this) {
                delivered = sent.upTo();
                scanned = later(scanned, delivered);
                drop(queue, delivered);
                if (isPaused && queue.isEmpty()) {
                    isPaused = false;
                    place(this);
                }
            }
        }

        private static void drop(Deque<Range> ranges, Cursor upTo) {
            ranges.removeIf(range -> range.upTo().compareTo(upTo) <= 0);
        }

        /** Stops queueing changes. */
        void close() {
            synchronized (Dispatcher.this) {
                leave();
                positionWaits.remove(this);
            }
        }

        private void leave() {
            scanned = scanned();
            if (scan != null) {
                scan.members.remove(filter, this);
            }
            scan = null;
            isPaused = false;
            nextPass.remove(this);
        }
    }
}
