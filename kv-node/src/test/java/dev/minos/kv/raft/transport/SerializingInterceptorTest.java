package dev.minos.kv.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.kv.raft.NoCall;
import dev.minos.testing.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;

final class SerializingInterceptorTest {
    private static final RaftRpcRequestProto REQUEST = RaftRpcRequestProto.newBuilder()
            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.randomId()))
            .build();

    private final Lock turn = new ReentrantLock();
    private final List<String> handled = new CopyOnWriteArrayList<>();

    /** As gRPC hands Ratis a message. */
    private void handle(Object message, Runnable work) {
        ServerCall.Listener<Object> ratis = new ServerCall.Listener<>() {
            @Override
            public void onMessage(Object received) {
                if (received instanceof AppendEntriesRequestProto) {
                    work.run();
                }
            }

            @Override
            public void onHalfClose() {
                work.run();
            }
        };
        ServerCall.Listener<Object> guarded = new SerializingInterceptor(group -> turn)
                .interceptCall(
                        new NoCall<>(), new Metadata(), (ServerCall<Object, Object> call, Metadata headers) -> ratis);
        guarded.onMessage(message);
        if (message instanceof RequestVoteRequestProto) {
            guarded.onHalfClose();
        }
    }

    @Test
    void noVoteComesBetweenAcceptingEntriesAndWritingThem() throws InterruptedException {
        CountDownLatch accepted = new CountDownLatch(1);
        CountDownLatch electionOver = new CountDownLatch(1);
        Thread leader = new Thread(() -> handle(
                AppendEntriesRequestProto.newBuilder().setServerRequest(REQUEST).build(), () -> {
                    accepted.countDown();
                    try {
                        electionOver.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    handled.add("entries");
                }));
        leader.start();
        accepted.await();
        Thread rival = new Thread(() -> handle(
                RequestVoteRequestProto.newBuilder().setServerRequest(REQUEST).build(), () -> handled.add("vote")));
        rival.start();
        Await.until("the vote to block or finish", () -> !rival.isAlive() || rival.getState() == Thread.State.WAITING);
        electionOver.countDown();
        leader.join();
        rival.join();
        assertEquals(List.of("entries", "vote"), handled);
    }
}
