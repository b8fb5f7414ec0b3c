package dev.minos.kv.http.consul;

import dev.minos.kv.body.Transfer;
import dev.minos.kv.http.access.Reads;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.Level;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.http.response.Hold;
import dev.minos.kv.http.response.ReadCost;
import dev.minos.kv.http.response.ReadQueue;
import dev.minos.kv.http.response.ReadThreads;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.http.response.Responses;
import dev.minos.kv.http.response.Responses.Response;
import dev.minos.kv.http.watch.Dispatcher;
import dev.minos.kv.http.watch.LeaderContact;
import dev.minos.kv.memory.Heap;
import dev.minos.kv.memory.Workspace;
import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.KeyGroups;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.RaftNode;
import io.undertow.server.AbstractServerConnection;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HttpString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Answers the reads of Consul's API, and holds blocking ones until their result changes. Every node holds its own
 * clients, without a thread for any. Any thread.
 */
final class Queries implements AutoCloseable {
    private static final HttpString INDEX = new HttpString("X-Consul-Index");
    private static final HttpString KNOWN_LEADER = new HttpString("X-Consul-KnownLeader");
    private static final HttpString LAST_CONTACT = new HttpString("X-Consul-LastContact");
    private static final Duration DEFAULT_WAIT = Duration.ofMinutes(5);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);
    private static final int MOST_INTERRUPTED_KEYS = 20_000;
    private static final int SMALL_BYTES = ReadQueue.SMALL_BYTES;

    private final RaftNode raft;
    private final Replies replies;
    private final Reads reads;
    private final Executor executor = ReadThreads.pool("minos-queries", 2);
    private final List<Dispatcher> dispatchers;
    private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();
    /**
     * Hashes of the keys whose blocking queries ended because this node is cut off. Reads of them are not held: a lock holder
     * repeats its read several times before it gives up, and must do so before its session ends.
     */
    private final Set<Integer> interruptedKeys = ConcurrentHashMap.newKeySet();

    private final Chore upkeep;
    private volatile boolean isClosed;

    Queries(RaftNode raft, Replies replies, Reads reads) {
        this.raft = raft;
        this.replies = replies;
        this.reads = reads;
        Executor dispatching = ReadThreads.pool("minos-query-dispatcher", 1);
        this.dispatchers = raft.groups().stream()
                .map(group -> new Dispatcher(group, dispatching))
                .toList();
        LeaderContact contact = new LeaderContact(
                () -> raft.groups().stream().allMatch(group -> group.leader() != null), System::nanoTime);
        this.upkeep = new Chore("minos-blocking-queries", Duration.ofSeconds(1)) {
            @Override
            protected void look() {
                boolean isCutOff = contact.isLost();
                if (!isCutOff) {
                    interruptedKeys.clear();
                }
                waiters.forEach(waiter -> waiter.inspect(isCutOff));
            }
        };
        upkeep.start();
    }

    /** The group that has a key, or all keys with a prefix. */
    KvGroup groupOf(byte[] key, boolean isPrefix) {
        if (isPrefix && raft.groups().size() > 1 && !KeyGroups.hasTag(key)) {
            throw new BadRequestException("keys with this prefix belong to different Raft groups and have no common"
                    + " index; the prefix must contain a whole {tag}");
        }
        return raft.groupOf(key);
    }

    void answer(HttpServerExchange exchange, Target target, Query query) {
        Freshness freshness = Freshness.of(target);
        long index = Parameters.text(target, "index").isEmpty() ? 0 : Parameters.number(target, "index");
        String text = Parameters.text(target, "wait");
        long wait = text.isEmpty() ? 0 : Parameters.duration(text, "wait time").toNanos();
        if (index == 0) {
            if (interruptedKeys.contains(Arrays.hashCode(query.key()))) {
                Hold.end(exchange);
            }
            send(exchange, query, freshness, (queue, read) -> queue.submit(exchange, read));
            return;
        }
        Hold.end(exchange);
        long nanos = wait == 0 ? DEFAULT_WAIT.toNanos() : Math.min(wait, LONGEST_WAIT.toNanos());
        Waiter waiter = new Waiter(exchange, query.after(index), freshness, index, System.nanoTime() + nanos);
        waiters.add(waiter);
        waiter.await();
    }

    void at(Freshness freshness, KvGroup group, HttpServerExchange exchange, Runnable answer) {
        reads.atAnyNode(freshness.levelAt(group), List.of(group), exchange, answer);
    }

    /** @param enter puts the read into a queue */
    private void send(
            HttpServerExchange exchange, Query query, Freshness freshness, BiConsumer<ReadQueue, Runnable> enter) {
        Runnable read = () -> {
            Supplier<Listing> listing = query.listing();
            if (listing == null) {
                send(exchange, query, SMALL_BYTES);
            } else {
                list(exchange, query, listing.get());
            }
        };
        at(freshness, query.group(), exchange, () -> inTurn(exchange, query, enter, read));
    }

    private void list(HttpServerExchange exchange, Query query, Listing listing) {
        try {
            mark(exchange, query.group());
            query.read((view, measure) -> {
                exchange.getResponseHeaders().put(INDEX, measure.index());
                if (measure.bytes() > SMALL_BYTES
                        || !Responses.trySend(exchange, query.respond().apply(view))) {
                    exchange.getIoThread()
                            .execute(new ListingStream(exchange, query.group(), view, listing, measure)::start);
                }
                return measure;
            });
        } catch (RuntimeException e) {
            failed(exchange, query.group(), e);
        }
    }

    /** Telling a scan from a page takes a page's time, so that is done in the queue of the pages. */
    private void inTurn(
            HttpServerExchange exchange, Query query, BiConsumer<ReadQueue, Runnable> enter, Runnable read) {
        ReadQueue queue = query.queue().get();
        enter.accept(queue, () -> {
            try {
                enter.accept(queue == ReadQueue.PAGES && query.hasManyKeys() ? ReadQueue.SCANS : ReadQueue.NONE, read);
            } catch (RuntimeException e) {
                failed(exchange, query.group(), e);
            }
        });
    }

    /** Reads again with more memory if the result turns out to be larger than expected. */
    private void send(HttpServerExchange exchange, Query query, long expectedBytes) {
        Supplier<Response> read = () -> query.read((view, measure) -> {
            if (measure.bytes() > expectedBytes) {
                throw new Larger(measure.bytes());
            }
            exchange.getResponseHeaders().put(INDEX, measure.index());
            return query.respond().apply(view);
        });
        Workspace workspace = query.key() == null && expectedBytes > SMALL_BYTES ? Heap.SCANS : Heap.VALUES;
        Responses.load(
                exchange,
                marked(exchange, query.group(), read),
                new ReadCost(workspace, 2 * expectedBytes),
                failure -> {
                    if (!(failure instanceof Larger larger)) {
                        failed(exchange, query.group(), failure);
                    } else if (larger.bytes <= Query.MOST_BYTES) {
                        Executor thread = query.key() == null ? Responses.WAITED : Runnable::run;
                        thread.execute(() -> send(exchange, query, larger.bytes + larger.bytes / 8));
                    } else {
                        String message =
                                "the result has more than " + Query.MOST_BYTES + " bytes, a tenth of this node's heap";
                        Replies.bad(exchange, new BadRequestException(413, message));
                    }
                });
    }

    private static final class Larger extends RuntimeException {
        private static final long serialVersionUID = 1;
        final long bytes;

        Larger(long bytes) {
            super(null, null, false, false);
            this.bytes = bytes;
        }
    }

    /** Adds the headers of a read. */
    Supplier<Response> marked(HttpServerExchange exchange, KvGroup group, Supplier<Response> read) {
        return () -> {
            mark(exchange, group);
            return read.get();
        };
    }

    private void mark(HttpServerExchange exchange, KvGroup group) {
        replies.mark(exchange, group, group.appliedIndex());
        exchange.getResponseHeaders()
                .put(KNOWN_LEADER, String.valueOf(group.leader() != null))
                .put(LAST_CONTACT, LastContact.millis(group));
    }

    void failed(HttpServerExchange exchange, KvGroup group, Throwable failure) {
        if (failure instanceof BadRequestException refused) {
            Replies.bad(exchange, refused);
        } else {
            replies.readFailed(exchange, group, failure);
        }
    }

    /** Waits on this node's own state. The read mode applies to the answer, which is read afterwards. */
    private final class Waiter {
        private final HttpServerExchange exchange;
        private final Query query;
        private final Freshness freshness;
        private final long index;
        private final long deadlineNanos;
        private volatile CompletableFuture<Void> woken = CompletableFuture.completedFuture(null);
        private volatile boolean isEnded;
        private volatile boolean isDropped;

        Waiter(HttpServerExchange exchange, Query query, Freshness freshness, long index, long deadlineNanos) {
            this.exchange = exchange;
            this.query = query;
            this.freshness = freshness;
            this.index = index;
            this.deadlineNanos = deadlineNanos;
        }

        void await() {
            try {
                inTurn(exchange, query, ReadQueue::resume, this::look);
            } catch (RuntimeException e) {
                waiters.remove(this);
                failed(exchange, query.group(), e);
            }
        }

        private void look() {
            // Before the read, so that no change falls between the two.
            CompletableFuture<Void> next =
                    dispatchers.get(query.group().number()).next(query.key(), query.isPrefix());
            woken = next;
            try {
                long left = deadlineNanos - System.nanoTime();
                if (left > 0 && !isEnded && !isClosed && !hasChanged()) {
                    next.completeOnTimeout(null, left, TimeUnit.NANOSECONDS).thenRunAsync(this::await, executor);
                    return;
                }
                if (!isEnded && !isClosed) {
                    Hold.begin(exchange, this::retry);
                }
                if (!isDropped) {
                    send(exchange, query, freshness, ReadQueue::resume);
                }
            } catch (RuntimeException e) {
                failed(exchange, query.group(), e);
            }
            next.complete(null);
            waiters.remove(this);
        }

        private void retry() {
            try {
                send(exchange, query, freshness, ReadQueue::resume);
            } catch (RuntimeException e) {
                failed(exchange, query.group(), e);
            }
        }

        /** A result that is too large counts as changed, so that it is refused at once. */
        private boolean hasChanged() {
            return query.read((view, measure) ->
                    Long.compareUnsigned(measure.index(), index) > 0 || measure.largestBytes() > Query.MOST_BYTES);
        }

        /** A node that is cut off or stalled hears of no changes, and its client may believe that it still holds a lock. */
        void inspect(boolean isCutOff) {
            if ((isCutOff && freshness.level() != Level.STALE) || query.group().isStalled()) {
                if (isCutOff && interruptedKeys.size() < MOST_INTERRUPTED_KEYS) {
                    interruptedKeys.add(Arrays.hashCode(query.key()));
                }
                end();
            } else {
                exchange.getIoThread().execute(() -> {
                    if (waiters.contains(this) && hasClientLeft()) {
                        // Over TLS, a response would neither be written nor fail, and would keep its memory.
                        if (exchange.getConnection().getSslSessionInfo() != null) {
                            isDropped = true;
                            Transfer.disconnecting(exchange).run();
                        }
                        end();
                    }
                });
            }
        }

        private void end() {
            isEnded = true;
            woken.complete(null);
        }

        /** Undertow reads nothing while a request is open, so it would notice only when it responds. On the I/O thread. */
        private boolean hasClientLeft() {
            if (exchange.isResponseStarted()) {
                return false;
            }
            try {
                int read = ((AbstractServerConnection) exchange.getConnection())
                        .getOriginalSourceConduit()
                        .read(ByteBuffer.allocate(1));
                if (read > 0) {
                    // The start of a pipelined request is lost; its client sends it again on another connection.
                    exchange.setPersistent(false);
                }
                return read < 0;
            } catch (IOException e) {
                return true;
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
        upkeep.close();
        waiters.forEach(Waiter::end);
    }
}
