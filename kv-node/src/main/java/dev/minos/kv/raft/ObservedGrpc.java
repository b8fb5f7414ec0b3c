package dev.minos.kv.raft;

import dev.minos.kv.internal.cluster.ClusterCheck;
import dev.minos.kv.internal.cluster.NodeProbe;
import dev.minos.kv.internal.cluster.StampingRpc;
import dev.minos.kv.raft.internal.read.ReadIndex;
import dev.minos.kv.raft.internal.transport.AppendsOnEventLoop;
import dev.minos.kv.raft.internal.transport.BacklogCheck;
import dev.minos.kv.raft.internal.transport.BeforeSnapshots;
import dev.minos.kv.raft.internal.transport.DiskCheck;
import dev.minos.kv.raft.internal.transport.FlushBeforeAck;
import dev.minos.kv.raft.internal.transport.LeaderRequests;
import dev.minos.kv.raft.internal.transport.NodeAppender;
import dev.minos.kv.raft.internal.transport.Observers;
import dev.minos.kv.raft.internal.transport.RecipientCheck;
import dev.minos.kv.raft.internal.transport.SerializingInterceptor;
import dev.minos.kv.raft.internal.transport.Strain;
import dev.minos.kv.security.Tls;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;

/**
 * Ratis' gRPC transport, with every append reply passed to the {@link ReadIndex} of its group, and every snapshot that
 * is sent to its {@code Transfers} and through {@code ChunkBuffers}. What comes from other members passes guards
 * against other clusters, wrong disks and bugs in Ratis: {@link ClusterCheck}, {@link RecipientCheck}, {@link DiskCheck},
 * {@link SerializingInterceptor}, {@link FlushBeforeAck}, {@link BeforeSnapshots}, {@code OvertakenEntries}. Ratis
 * makes this object itself, from the class name in its configuration; its settings come in the {@link Parameters}.
 */
public final class ObservedGrpc implements RpcType {
    private static final String OBSERVERS = "minos.observers";

    /** Hands the groups' read indexes to the transport of one server, and its certificates. */
    static Parameters parameters(Observers observers, RaftSettings settings, DiskCheck disk) {
        Parameters parameters = new Parameters();
        settings.interference().prepare(parameters);
        GrpcServices.Customizer interfering = GrpcConfigKeys.Server.servicesCustomizer(parameters);
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, (builder, types) -> {
            if (settings.groups() == 1) {
                AppendsOnEventLoop.configure(builder);
            }
            // What is added last sees a message first.
            NettyServerBuilder guarded = builder.intercept(
                            new BeforeSnapshots(observers::temporary, observers::isLoadingSnapshot))
                    .intercept(new LeaderRequests(observers))
                    .intercept(disk)
                    .intercept(new SerializingInterceptor(id -> observers.of(id).turn()))
                    .intercept(new Strain.Marking(observers))
                    .intercept(new FlushBeforeAck(observers::log))
                    .intercept(new BacklogCheck(observers))
                    .intercept(observers.abstention())
                    .intercept(new RecipientCheck(observers::self));
            return (interfering == null ? guarded : interfering.customize(guarded, types))
                    .addService(NodeProbe.service(observers.identity()))
                    .intercept(new ClusterCheck(observers.identity(), observers::member, observers::called));
        });
        Tls tls = settings.tls();
        if (tls != null) {
            GrpcConfigKeys.TLS.setConf(parameters, tls.mutual());
        }
        parameters.put(OBSERVERS, observers, Observers.class);
        return parameters;
    }

    @Override
    public String name() {
        return "MINOS_GRPC";
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        Observers observers = parameters.getNonNull(OBSERVERS, Observers.class);
        return new GrpcFactory(parameters) {
            @Override
            public GrpcServices newRaftServerRpc(RaftServer server) {
                observers.server(server);
                return new StampingRpc(super.newRaftServerRpc(server), observers.identity(), observers::member);
            }

            @Override
            public LogAppender newLogAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
                return NodeAppender.create(division, leader, follower, observers);
            }
        };
    }
}
