package dev.minos.kv.http.consul;

import dev.minos.kv.body.Body;
import dev.minos.kv.body.Transfer;
import dev.minos.kv.http.request.ClientTimeouts;
import dev.minos.kv.http.response.ReadThreads;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.memory.Heap;
import dev.minos.kv.memory.Share;
import dev.minos.kv.raft.GroupClosedException;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.store.state.View;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a listing of any size from one snapshot of the store, at the client's pace. Each part queues anew for memory and for a
 * thread, so other responses wait for a part and never for a whole listing. The I/O thread of the connection owns the fields;
 * the monitor guards the view.
 */
final class ListingStream {
    private static final Logger log = LoggerFactory.getLogger(ListingStream.class);
    private static final Executor READERS = ReadThreads.pool("minos-listings", 2);
    private static final int PART_BYTES = 128 << 10;
    /** A snapshot keeps overwritten values on the disk. */
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final HttpServerExchange exchange;
    private final KvGroup group;
    private final View view;
    private final Listing listing;
    private final long heapBytes;
    private Share sending = Share.NONE;
    private @Nullable Transfer transfer;

    /** Called while the view is open. It then stays open until the exchange that {@link #start} serves is complete. */
    ListingStream(HttpServerExchange exchange, KvGroup group, View view, Listing listing, Query.Measure measure) {
        this.exchange = exchange;
        this.group = group;
        this.view = view.retain();
        this.listing = listing;
        this.heapBytes = 2 * (PART_BYTES + measure.largestBytes());
    }

    void start() {
        if (exchange.isComplete()) {
            READERS.execute(this::release);
            return;
        }
        exchange.addExchangeCompleteListener((over, next) -> {
            sending.close();
            READERS.execute(this::release);
            next.proceed();
        });
        ClientTimeouts.closeAfter(exchange, LONGEST);
        next();
    }

    private void next() {
        sending.close();
        Heap.RESPONSES
                .take(heapBytes, Heap.PATIENCE)
                .thenAcceptAsync(this::read, READERS)
                .exceptionallyAsync(
                        failure -> {
                            abort(Replies.cause(failure));
                            return null;
                        },
                        exchange.getIoThread());
    }

    private synchronized void read(Share share) {
        try {
            Body part = Objects.requireNonNull(group.read(store -> listing.next(view, PART_BYTES)));
            share.shrinkTo(part.heapBytes());
            exchange.getIoThread().execute(() -> write(part, share));
        } catch (RuntimeException e) {
            share.close();
            throw e;
        }
    }

    private void write(Body part, Share share) {
        if (exchange.isComplete() || !exchange.getConnection().isOpen()) {
            share.close();
            exchange.endExchange();
            return;
        }
        sending = share;
        if (transfer == null) {
            exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, "application/json");
            transfer = new Transfer(exchange);
        }
        transfer.write(part, share, listing.isComplete() ? exchange::endExchange : this::next);
    }

    /** Once the status is sent, only a closed connection can tell the client that the listing is incomplete. */
    private void abort(Throwable failure) {
        if (exchange.isComplete()) {
            return;
        }
        log.atWarn().addKeyValue("reason", failure.toString()).log("a listing was not completed");
        if (transfer == null) {
            Replies.sendError(exchange, 503, "not_ready", "the listing failed: " + failure.getMessage(), true);
        } else {
            Transfer.disconnecting(exchange).run();
        }
    }

    /** Inside a read, so that the store is not closed at the same time. */
    private synchronized void release() {
        try {
            group.read(store -> {
                view.close();
                return null;
            });
        } catch (GroupClosedException e) {
            view.close();
        }
    }
}
