package dev.minos.kv.raft.internal.transport;

import java.io.IOException;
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
        return call == null ? System.nanoTime() - retryNanos >= 0 : call.unanswered == 0 || call.grpc.isReady();
    }

    void send(Q request) throws IOException {
        if (call == null) {
            call = new Call(route.connections().to(route.peer(), lane));
        }
        if (call.unanswered++ == 0) {
            call.heardNanos = System.nanoTime();
        }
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
            call.heardNanos = System.nanoTime();
            call.unanswered -= isReceipt(reply) ? 0 : 1;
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
        boolean isSilent = call.unanswered > 0
                && System.nanoTime() - call.heardNanos
                        > route.connections().silence().toNanos();
        if ((end == null && !isSilent) || !call.replies.isEmpty()) {
            return false;
        }
        log.debug("a stream to {} failed: {}", route.peer(), end == null ? "it is silent" : end);
        if (end == null) {
            route.connections().replace(call.channel);
        }
        close();
        retryNanos = System.nanoTime() + RETRY_NANOS;
        return true;
    }

    /** Discards the replies that have not been read. */
    @Override
    public void close() {
        if (call != null && call.unanswered == 0) {
            call.grpc.halfClose();
        } else if (call != null) {
            call.grpc.cancel("the leader has given up this stream", null);
        }
        call = null;
    }

    private final class Call extends ClientCall.Listener<A> {
        private final ManagedChannel channel;
        private final ClientCall<Q, A> grpc;
        private final Queue<A> replies = new ConcurrentLinkedQueue<>();
        private volatile @Nullable Status end;
        private int unanswered;
        private long heardNanos;

        Call(ManagedChannel channel) {
            this.channel = channel;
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
