package dev.minos.kv.raft.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.kv.raft.NoCall;
import dev.minos.testing.Await;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;

final class FlushBeforeAckTest {
    private volatile long flushed;
    private volatile long next = 100;
    private final Leader leader = new Leader();

    /** What arrives at the leader. */
    private static final class Leader extends NoCall<AppendEntriesRequestProto, AppendEntriesReplyProto> {
        private final List<Long> acknowledged = new CopyOnWriteArrayList<>();

        @Override
        public void sendMessage(AppendEntriesReplyProto reply) {
            acknowledged.add(reply.getMatchIndex());
        }
    }

    private final RaftLog log = (RaftLog) Proxy.newProxyInstance(
            RaftLog.class.getClassLoader(),
            new Class<?>[] {RaftLog.class},
            (p, m, a) -> m.getName().equals("getFlushIndex") ? flushed : next);

    /** The follower's reply on its way through. */
    private void reply(AppendResult result, long match) {
        AppendEntriesReplyProto reply = AppendEntriesReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.randomId())))
                .setResult(result)
                .setMatchIndex(match)
                .build();
        new FlushBeforeAck(group -> log).interceptCall(leader, new Metadata(), (call, headers) -> {
            call.sendMessage(reply);
            return new ServerCall.Listener<>() {};
        });
    }

    @Test
    void anAcknowledgementWaitsForTheDiskAndOthersPassIt() throws InterruptedException {
        flushed = 4;
        reply(AppendResult.SUCCESS, 6);
        reply(AppendResult.SUCCESS, 4);
        reply(AppendResult.SUCCESS, -1);
        reply(AppendResult.INCONSISTENCY, 7);
        assertEquals(List.of(4L, -1L, 7L), leader.acknowledged);
        flushed = 6;
        awaitAcknowledged(6);
        assertEquals(List.of(4L, -1L, 7L, 6L), leader.acknowledged);
    }

    private void awaitAcknowledged(long match) {
        Await.until("the acknowledgement of " + match, () -> leader.acknowledged.contains(match));
    }

    @Test
    void whatHasLeftTheLogMeanwhileIsNotAcknowledged() throws InterruptedException {
        next = 5;
        reply(AppendResult.SUCCESS, 6);
        next = 100;
        reply(AppendResult.SUCCESS, 7);
        flushed = 7;
        awaitAcknowledged(7);
        assertEquals(List.of(7L), leader.acknowledged);
    }
}
