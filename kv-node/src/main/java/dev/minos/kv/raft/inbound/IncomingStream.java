package dev.minos.kv.raft.inbound;

import dev.minos.kv.support.Daemons;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCallStreamObserver;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The follower's end of a {@link PeerStream}. While a request is arriving, it sends receipts, so that the leader can tell a
 * narrow link from a dead one. gRPC delivers one request at a time; any thread may reply.
 */
abstract class IncomingStream<Q, A> implements StreamObserver<Q> {
    private static final Logger log = LoggerFactory.getLogger(IncomingStream.class);
    private static final long RECEIPT_MILLIS = 400;
    private static final ScheduledExecutorService TIMER =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("minos-receipts"));

    private final Arrival arrival = Arrival.current();
    private final StreamObserver<A> replies;
    private final @Nullable ScheduledFuture<?> receipts;
    private volatile boolean isClosed;

    /** @param count of the receipts of all streams */
    IncomingStream(StreamObserver<A> replies, A receipt, AtomicLong count) {
        this.replies = replies;
        ServerCallStreamObserver<A> call = (ServerCallStreamObserver<A>) replies;
        call.setOnCancelHandler(this::end);
        call.setOnCloseHandler(this::end);
        Runnable tick = () -> {
            if (arrival.isUnderWay() || isWorking()) {
                count.incrementAndGet();
                reply(receipt);
            }
        };
        this.receipts = arrival.number() == 0
                ? null
                : TIMER.scheduleWithFixedDelay(tick, RECEIPT_MILLIS, RECEIPT_MILLIS, TimeUnit.MILLISECONDS);
    }

    abstract void handle(Q request) throws IOException;

    /** Whether a request that has arrived deserves receipts too. */
    boolean isWorking() {
        return false;
    }

    /** No more requests will arrive. */
    void release() {}

    final long number() {
        return arrival.number();
    }

    final boolean isClosed() {
        return isClosed;
    }

    @Override
    public final void onNext(Q request) {
        try {
            if (!isClosed) {
                handle(request);
            }
        } catch (IOException | RuntimeException e) {
            fail(e);
        }
    }

    final void reply(A reply) {
        send(() -> replies.onNext(reply));
    }

    final void fail(Throwable failure) {
        log.debug("a Raft request failed", failure);
        close(() -> replies.onError(RaftService.error(failure)));
    }

    @Override
    public final void onCompleted() {
        close(replies::onCompleted);
    }

    @Override
    public final void onError(Throwable cancellation) {
        end();
    }

    private synchronized void close(Runnable action) {
        send(action);
        isClosed = true;
    }

    private synchronized void send(Runnable action) {
        try {
            if (!isClosed) {
                action.run();
            }
        } catch (IllegalStateException refusedByAnInterceptor) {
            isClosed = true;
        }
    }

    private void end() {
        isClosed = true;
        if (receipts != null) {
            receipts.cancel(false);
        }
        release();
    }
}
