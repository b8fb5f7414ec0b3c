package dev.minos.kv.raft;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.FreePorts;
import dev.minos.testing.TakesLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.util.StreamObserverWithTimeout;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

/** Reproduces a finding. Should this fail with a newer Ratis, that finding is fixed. */
final class SnapshotStreamTest {
    private static final TimeDuration PATIENCE = TimeDuration.valueOf(2, TimeUnit.SECONDS);

    @Test
    @TakesLong
    void ratisGoesOnWaitingForAMemberThatHasRefusedTheConnection() throws Exception {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", FreePorts.next())
                .usePlaintext()
                .build();
        try {
            CompletableFuture<Throwable> refusal = new CompletableFuture<>();
            StreamObserverWithTimeout<InstallSnapshotRequestProto> pieces = StreamObserverWithTimeout.newInstance(
                    "test",
                    InstallSnapshotRequestProto::toString,
                    () -> PATIENCE,
                    1,
                    interceptor -> RaftServerProtocolServiceGrpc.newStub(channel)
                            .withInterceptors(interceptor)
                            .installSnapshot(until(refusal)));
            long began = System.nanoTime();
            pieces.onNext(InstallSnapshotRequestProto.getDefaultInstance());
            assertTrue(refusal.get(30, TimeUnit.SECONDS).toString().contains("UNAVAILABLE"));
            assertThrows(
                    IllegalStateException.class, () -> pieces.onNext(InstallSnapshotRequestProto.getDefaultInstance()));
            assertTrue(System.nanoTime() - began >= PATIENCE.toLong(TimeUnit.NANOSECONDS), "it was told at once");
        } finally {
            channel.shutdownNow();
        }
    }

    private static StreamObserver<InstallSnapshotReplyProto> until(CompletableFuture<Throwable> refusal) {
        return new StreamObserver<>() {
            @Override
            public void onNext(InstallSnapshotReplyProto reply) {}

            @Override
            public void onError(Throwable failure) {
                refusal.complete(failure);
            }

            @Override
            public void onCompleted() {}
        };
    }
}
