package dev.minos.kv.raft.task;

import dev.minos.kv.cluster.ClusterIdentity;
import dev.minos.kv.fixture.FreePorts;
import dev.minos.kv.raft.ConsistentReads;
import dev.minos.kv.raft.Interference;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.raft.RaftSettings;
import dev.minos.kv.store.StoreLimits;
import dev.minos.kv.store.StoreMemory;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes in this process whose votes take longer than the initial timeout of any of them. */
@TakesLong
final class SlowFirstElectionIT {
    private static final Duration VOTE = Duration.ofMillis(900);

    private final List<RaftNode> nodes = new ArrayList<>();

    @Test
    void aLeaderIsElected(@TempDir Path directory) throws Exception {
        List<Peer> peers = List.of(peer("n1"), peer("n2"), peer("n3"));
        try {
            for (Peer peer : peers) {
                nodes.add(RaftNode.start(
                        settings(directory.resolve(peer.id())),
                        peer,
                        peer.raft(),
                        peers,
                        Runnable::run,
                        why -> {},
                        ClusterIdentity.inMemory(peer.id(), "")));
            }
            Await.until(
                    "a leader",
                    () -> nodes.stream().anyMatch(node -> node.groups().get(0).isReadyLeader()));
        } finally {
            for (RaftNode node : nodes) {
                node.close();
            }
        }
    }

    private static Peer peer(String id) {
        return new Peer(id, new InetSocketAddress("127.0.0.1", FreePorts.next()), null);
    }

    private static RaftSettings settings(Path directory) {
        return new RaftSettings(
                directory,
                1,
                StoreMemory.DEFAULT_BYTES,
                Duration.ofSeconds(2),
                Duration.ofSeconds(4),
                1000,
                1 << 20,
                Duration.ofSeconds(5),
                ConsistentReads.READ_INDEX,
                StoreLimits.DEFAULT,
                InstantSource.system(),
                new SlowVotes(),
                null,
                RaftSettings.safeLeaderLease(Duration.ofSeconds(2)));
    }

    private static final class SlowVotes implements Interference, ServerInterceptor {
        @Override
        public void prepare(Parameters parameters) {
            GrpcConfigKeys.Server.setServicesCustomizer(parameters, (builder, types) -> builder.intercept(this));
        }

        @Override
        public void beforeLogSync() {}

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            if (call.getMethodDescriptor().getFullMethodName().endsWith("/requestVote")) {
                try {
                    Thread.sleep(VOTE.toMillis()); // The injected delay.
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            return next.startCall(call, headers);
        }
    }
}
