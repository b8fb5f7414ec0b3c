package dev.minos.kv.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.kv.raft.NoCall;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

final class RecipientCheckTest {
    private final List<String> seen = new ArrayList<>();

    /** As it arrives at n4. */
    private void send(String member) {
        NoCall<Object, Object> call = new NoCall<>() {
            @Override
            public void close(Status status, Metadata trailers) {
                seen.add("refused: " + status.getDescription());
            }
        };
        ServerCall.Listener<Object> ratis = new ServerCall.Listener<>() {
            @Override
            public void onMessage(Object message) {
                seen.add("taken");
            }

            @Override
            public void onHalfClose() {
                seen.add("ended");
            }
        };
        ServerCall.Listener<Object> guarded = new RecipientCheck(() -> RaftPeerId.valueOf("n4"))
                .interceptCall(call, new Metadata(), (ServerCall<Object, Object> same, Metadata headers) -> ratis);
        guarded.onMessage(AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder().setReplyId(ByteString.copyFromUtf8(member)))
                .build());
        guarded.onHalfClose();
    }

    @Test
    void whoHasAnAddressNowIsNotTakenForWhoHadItBefore() {
        send("n4");
        send("n3");
        assertEquals(List.of("taken", "ended", "refused: this is n4"), seen);
    }
}
