package dev.minos.kv.raft.transport;

import dev.minos.kv.support.Daemons;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Handles append requests on the thread that reads them, which saves a follower two thread switches for each. The handler
 * only queues entries for the log. When it does block, it holds the group's turn ({@link SerializingInterceptor}), so
 * other requests would wait in any case. That holds only for a node with one group, and for a server whose event loop is
 * not shared with outgoing connections. Votes and snapshot chunks write to the disk, and keep their own threads.
 */
public final class AppendsOnEventLoop implements ServerCallExecutorSupplier {
    private static final String APPEND =
            RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName();

    private static final Executor OTHERS = Executors.newCachedThreadPool(Daemons.named("minos-raft-call"));

    private AppendsOnEventLoop() {}

    public static void configure(NettyServerBuilder builder) {
        builder.directExecutor().callExecutor(new AppendsOnEventLoop());
    }

    @Override
    public <Q, A> @Nullable Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
        return call.getMethodDescriptor().getFullMethodName().equals(APPEND) ? null : OTHERS;
    }
}
