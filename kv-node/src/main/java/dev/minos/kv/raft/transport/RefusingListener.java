package dev.minos.kv.raft.transport;

import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** Ends a call at the first message to which there is an objection. Ratis sees neither that message nor later ones. */
final class RefusingListener<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;
    private final Function<Q, @Nullable Status> objection;
    private boolean refused;

    RefusingListener(ServerCall<Q, ?> call, ServerCall.Listener<Q> next, Function<Q, @Nullable Status> objection) {
        super(next);
        this.call = call;
        this.objection = objection;
    }

    @Override
    public void onMessage(Q message) {
        if (refused) {
            return;
        }
        Status status = objection.apply(message);
        if (status == null) {
            super.onMessage(message);
        } else {
            refused = true;
            call.close(status, new Metadata());
        }
    }

    @Override
    public void onHalfClose() {
        if (!refused) {
            super.onHalfClose();
        }
    }
}
