package dev.minos.kv.raft.inbound;

import dev.minos.kv.raft.transport.PeerStream;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.thirdparty.com.google.common.primitives.Longs;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerStreamTracer;
import org.jspecify.annotations.Nullable;

/** Watches the bytes of one incoming stream, of which gRPC otherwise shows only whole messages. Any thread. */
final class Arrival extends ServerStreamTracer {
    static final ServerStreamTracer.Factory FACTORY = new ServerStreamTracer.Factory() {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            return new Arrival(Longs.tryParse(Objects.requireNonNullElse(headers.get(PeerStream.NUMBER), "")));
        }
    };

    private static final Context.Key<Arrival> OF_CALL = Context.key("minos-arrival");

    private final long number;
    private final AtomicBoolean hasGrown = new AtomicBoolean();
    private volatile boolean isPartial;

    private Arrival(@Nullable Long number) {
        this.number = number == null ? 0 : number;
    }

    /** Of the call that this thread handles. */
    static Arrival current() {
        return OF_CALL.get();
    }

    /** See {@link PeerStream#NUMBER}. It is 0 from a build before 0.8.0, which does not understand receipts. */
    long number() {
        return number;
    }

    /** Whether a message is incomplete, and has grown since the last call. */
    boolean isUnderWay() {
        return hasGrown.getAndSet(false) && isPartial;
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(OF_CALL, this);
    }

    @Override
    public void inboundMessage(int sequence) {
        isPartial = true;
    }

    @Override
    public void inboundWireSize(long bytes) {
        if (bytes > 0) {
            hasGrown.set(true);
        }
    }

    @Override
    public void inboundMessageRead(int sequence, long wireSize, long uncompressedSize) {
        isPartial = false;
    }
}
