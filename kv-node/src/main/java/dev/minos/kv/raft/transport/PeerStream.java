package dev.minos.kv.raft.transport;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A stream of requests to one follower, which opens again after a failure. It fails on an error or on silence, never because
 * a request takes long: while a large one arrives, the follower sends empty replies as receipts. One thread owns it.
 */
public final class PeerStream<Q, A extends Message> implements AutoCloseable {
    /** Numbers the streams of a process in the order in which they were opened. It also asks the follower for receipts. */
    public static final Metadata.Key<String> NUMBER = Metadata.Key.of("minos-stream", Metadata.ASCII_STRING_MARSHALLER);

    private static final Logger log = LoggerFactory.getLogger(PeerStream.class);
    private static final AtomicLong NUMBERS = new AtomicLong();
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Route route;
    private final MethodDescriptor<Q, A> method;
    private final Connections.Lane lane;

    private @Nullable Call call;
    private long retryNanos = System.nanoTime();

    /** @param wake runs on gRPC's event loop when a reply has arrived, or the stream has room or has ended */
    record Route(Connections connections, RaftPeerId peer, Runnable wake) {}

    PeerStream(Route route, MethodDescriptor<Q, A> method, Connections.Lane lane) {
        this.route = route;
        this.method = method;
        this.lane = lane;
    }

    /** Whether a request may be sent now. gRPC would buffer any number of them. */
    boolean hasRoom() {
        return call == null ? System.nanoTime() - retryNanos >= 0 : call.unanswered.isEmpty() || call.grpc.isReady();
    }

    void send(Q request) throws IOException {
        if (call == null) {
            call = new Call(route.connections().to(route.peer(), lane));
        }
        long now = System.nanoTime();
        if (call.unanswered.isEmpty()) {
            call.heardNanos = now;
        }
        call.unanswered.add(now);
        call.grpc.sendMessage(request);
    }

    /** The next reply or receipt; null if there is none. */
    @Nullable
    A poll() {
        if (call == null) {
            return null;
        }
        A reply = call.replies.poll();
        if (reply != null) {
            long now = System.nanoTime();
            call.heardNanos = now;
            if (isReceipt(reply) || now - call.unanswered.remove() > SLOW_NANOS) {
                call.connection.congestedNanos = now;
            }
        }
        return reply;
    }

    static boolean isReceipt(Message reply) {
        return reply.getSerializedSize() == 0;
    }

    /** Closes a stream that has ended or is silent, and returns whether it did. Unanswered requests may or may not have arrived. */
    boolean closeIfFailed() {
        if (call == null) {
            return false;
        }
        Status end = call.end;
        if ((end == null && !isSilent(call)) || !call.replies.isEmpty()) {
            return false;
        }
        log.debug("a stream to {} failed: {}", route.peer(), end == null ? "it is silent" : end);
        if (end == null) {
            route.connections().replace(call.channel, call.connection);
        }
        close();
        retryNanos = System.nanoTime() + RETRY_NANOS;
        return true;
    }

    private boolean isSilent(Call open) {
        long since = System.nanoTime() - route.connections().silence().toNanos();
        return !open.unanswered.isEmpty() && open.heardNanos - since < 0 && open.connection.congestedNanos - since < 0;
    }

    /** Whether it awaits a reply on a connection that is slow but works. */
    boolean isQueued() {
        return call != null
                && !call.unanswered.isEmpty()
                && System.nanoTime() - call.connection.congestedNanos < SLOW_NANOS;
    }

    /** Discards the replies that have not been read. */
    @Override
    public void close() {
        if (call != null && call.unanswered.isEmpty()) {
            call.grpc.halfClose();
        } else if (call != null) {
            call.grpc.cancel("the leader has given up this stream", null);
        }
        call = null;
    }

    private final class Call extends ClientCall.Listener<A> {
        private final ManagedChannel channel;
        private final Connections.Connection connection;
        private final ClientCall<Q, A> grpc;
        private final Queue<A> replies = new ConcurrentLinkedQueue<>();
        private volatile @Nullable Status end;
        /** When each request was sent. */
        private final Queue<Long> unanswered = new ArrayDeque<>();

        private long heardNanos;

        Call(ManagedChannel channel) {
            this.channel = channel;
            this.connection = route.connections().of(channel);
            // A peer that has restarted is used at once, however long it was down.
            channel.resetConnectBackoff();
            Metadata headers = new Metadata();
            headers.put(NUMBER, Long.toString(NUMBERS.incrementAndGet()));
            grpc = channel.newCall(method, CallOptions.DEFAULT.withExecutor(Runnable::run));
            grpc.start(this, headers);
            grpc.request(Integer.MAX_VALUE);
        }

        @Override
        public void onMessage(A reply) {
            replies.add(reply);
            route.wake().run();
        }

        @Override
        public void onReady() {
            route.wake().run();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end = status;
            route.wake().run();
        }
    }
}
