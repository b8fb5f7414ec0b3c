package dev.minos.kv.client;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A copy in memory of the keys with a prefix, which only ever shows a state that the store had. With several Raft groups, that
 * holds for the keys of each group. Its states advance in the store's order, unless the cluster is restored or replaced.
 *
 * <p>The pages of a listing come from different moments. The mirror therefore applies changes to them until it has passed
 * the last page, and only then shows them. After a compaction or a restore it lists the keys again, and shows its previous state
 * meanwhile; {@link #status} says whether that may be out of date. Thread-safe.
 */
public final class Mirror implements AutoCloseable {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 3000;

    private final KvClient client;
    private final Bytes prefix;
    private final Duration deadline;
    private final Thread follower = new Thread(this::follow, "minos-kv-mirror");
    private final Object lock = new Object();
    /** Only the follower changes or replaces it. */
    private Copy shown;

    private long changes;
    /** Made on demand, so that a change costs no copy of all keys. */
    private @Nullable Snapshot snapshot;

    private @Nullable RuntimeException failure;

    /** A key's value, with the version that {@link Write#ifVersion} takes. */
    public record Value(Bytes bytes, long version) {}

    /** One state of the keys, which never changes. */
    public static final class Snapshot {
        private final NavigableMap<Bytes, Value> keys;
        private final long changes;

        private Snapshot(NavigableMap<Bytes, Value> keys, long changes) {
            this.keys = Collections.unmodifiableNavigableMap(new TreeMap<>(keys));
            this.changes = changes;
        }

        /** Returns all keys, with their prefix, in the order of their bytes. */
        public NavigableMap<Bytes, Value> keys() {
            return keys;
        }

        /** Returns the value of a key, or empty if it is absent. */
        public Optional<Bytes> value(String key) {
            return Optional.ofNullable(keys.get(Bytes.of(key))).map(Value::bytes);
        }
    }

    /** Listed keys, with the watch that continues them. */
    private static final class Copy {
        final NavigableMap<Bytes, Value> keys;
        final Watch watch;
        List<Long> indexes = List.of();

        Copy(NavigableMap<Bytes, Value> keys, Watch watch) {
            this.keys = keys;
            this.watch = watch;
        }

        void apply(List<Event> events) {
            for (Event event : events) {
                Bytes value = event.value();
                if (value == null) {
                    keys.remove(event.key());
                } else {
                    keys.put(event.key(), new Value(value, event.version()));
                }
            }
            indexes = watch.status().indexes();
        }
    }

    private Mirror(KvClient client, Bytes prefix) throws InterruptedException {
        this.client = client;
        this.prefix = prefix;
        this.deadline = client.context().settings.deadline();
        this.shown = firstCopy();
    }

    static Mirror open(KvClient client, Bytes prefix) {
        try {
            Mirror mirror = new Mirror(client, prefix);
            mirror.follower.setDaemon(true);
            mirror.follower.start();
            return mirror;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnavailableException("the caller was interrupted");
        }
    }

    /**
     * Returns the present state, without a request. The first call after a change copies the map of keys.
     *
     * @throws RequestRefusedException when the cluster no longer lets this client read the keys
     * @throws IllegalStateException when the mirror is closed
     */
    public Snapshot snapshot() {
        synchronized (lock) {
            if (failure != null) {
                throw failure;
            }
            if (snapshot == null) {
                snapshot = new Snapshot(shown.keys, changes);
            }
            return snapshot;
        }
    }

    /**
     * Returns a key's value in the present state, or empty if it is absent. It copies nothing, and throws as {@link #snapshot}
     * does. Two calls may see different states.
     *
     * @throws IllegalArgumentException if the key does not begin with the mirror's prefix
     */
    public Optional<Bytes> value(String key) {
        Bytes wanted = Bytes.of(key);
        if (wanted.size() < prefix.size()
                || !Bytes.of(Arrays.copyOf(wanted.toArray(), prefix.size())).equals(prefix)) {
            throw new IllegalArgumentException(
                    "the key " + wanted + " does not begin with the mirror's prefix " + prefix);
        }
        synchronized (lock) {
            if (failure != null) {
                throw failure;
            }
            return Optional.ofNullable(shown.keys.get(wanted)).map(Value::bytes);
        }
    }

    /**
     * Waits for a state after an earlier snapshot of this mirror, and returns the {@linkplain #snapshot present} one. That is
     * {@code seen} itself when nothing changed in time. A slow caller skips states.
     */
    public Snapshot awaitChange(Snapshot seen, Duration patience) throws InterruptedException {
        long until = System.nanoTime() + TimeUnit.NANOSECONDS.convert(patience);
        synchronized (lock) {
            while (changes == seen.changes && failure == null && until - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(lock, until - System.nanoTime());
            }
            return snapshot();
        }
    }

    /** Returns whether the mirror is connected, and the log indexes of its present state. */
    public WatchStatus status() {
        synchronized (lock) {
            WatchStatus status = shown.watch.status();
            return new WatchStatus(status.connected(), status.silence(), shown.indexes);
        }
    }

    @Override
    public void close() {
        end(new IllegalStateException("this mirror is closed"));
        follower.interrupt();
    }

    private void end(RuntimeException reason) {
        synchronized (lock) {
            failure = failure == null ? reason : failure;
            shown.watch.close();
            lock.notifyAll();
        }
    }

    private Copy firstCopy() throws InterruptedException {
        long until = System.nanoTime() + deadline.toNanos();
        while (true) {
            try {
                return copy();
            } catch (WatchCompactedException e) {
                if (System.nanoTime() - until > 0) {
                    throw new UnavailableException("the keys could not be mirrored in time: " + e.getMessage());
                }
                TimeUnit.MILLISECONDS.sleep(FIRST_PAUSE_MILLIS);
            }
        }
    }

    /** Lists the keys, and brings them to one moment. */
    private Copy copy() throws InterruptedException {
        NavigableMap<Bytes, Value> keys = new TreeMap<>();
        ListedPages pages = new ListedPages();
        Watch watch = client.listAndWatch(
                prefix, pages, entry -> keys.put(entry.key(), new Value(entry.value(), entry.version())));
        Copy copy = new Copy(keys, watch);
        try {
            while (!pages.arePassedBy(copy.indexes)) {
                copy.apply(watch.nextProgress(copy.indexes, POLL));
                WatchStatus status = watch.status();
                if (!status.connected() && status.silence().compareTo(deadline) > 0) {
                    throw new UnavailableException("no node served the watch in time");
                }
            }
            return copy;
        } catch (InterruptedException | RuntimeException e) {
            watch.close();
            throw e;
        }
    }

    private void follow() {
        try {
            while (true) {
                try {
                    advance();
                } catch (WatchCompactedException e) {
                    beginAgain();
                }
            }
        } catch (InterruptedException closed) {
            // Only close() interrupts this thread, and it has ended the mirror.
        } catch (RuntimeException e) {
            end(e);
        } finally {
            end(new IllegalStateException("this mirror's thread has failed"));
        }
    }

    private void advance() throws InterruptedException {
        List<Event> events = shown.watch.nextProgress(shown.indexes, POLL);
        synchronized (lock) {
            shown.apply(events);
            if (!events.isEmpty()) {
                changed();
            }
        }
    }

    /** Pauses with jitter, because one restore or large delete reaches all mirrors at once. */
    private void beginAgain() throws InterruptedException {
        shown.watch.close();
        for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(LONGEST_PAUSE_MILLIS, 2 * pause)) {
            TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextLong(pause / 4, pause));
            try {
                Copy next = copy();
                synchronized (lock) {
                    shown = next;
                    changed();
                }
                return;
            } catch (UnavailableException | WatchCompactedException tryAgain) {
                // The status shows meanwhile that the mirror is not connected.
            }
        }
    }

    private void changed() {
        changes++;
        snapshot = null;
        lock.notifyAll();
    }
}
