package dev.minos.kv.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.lang.ref.WeakReference;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.grpc.util.StreamObserverWithTimeout;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

/** Reproduces a finding. Should this fail with a newer Ratis, that finding is fixed. */
final class RatisKeepsChunksTest {
    @Test
    void whatWasSentIsKeptUntilItsTimeIsOver() {
        AtomicInteger sent = new AtomicInteger();
        WeakReference<byte[]> chunk = send(sent);
        System.gc();
        assertEquals(1, sent.get());
        assertNotNull(chunk.get());
    }

    /** Ends with the stream completed and nobody but Ratis who knows the chunk. */
    private static WeakReference<byte[]> send(AtomicInteger sent) {
        byte[] chunk = new byte[1000];
        StreamObserverWithTimeout<byte[]> stream = StreamObserverWithTimeout.newInstance(
                "snapshot",
                request -> "a chunk",
                () -> TimeDuration.valueOf(24, TimeUnit.SECONDS),
                0,
                interceptor -> new StreamObserver<>() {
                    @Override
                    public void onNext(byte[] request) {
                        sent.incrementAndGet();
                    }

                    @Override
                    public void onError(Throwable t) {}

                    @Override
                    public void onCompleted() {}
                });
        stream.onNext(chunk);
        stream.onCompleted();
        return new WeakReference<>(chunk);
    }
}
