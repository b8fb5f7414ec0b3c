package dev.minos.kv.raft;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Ratis' gRPC transport for {@link PlainRatis}, with log appenders that also poll for work. It sends no extra message.
 *
 * <p>Ratis' appender first decides how long to wait and then waits for a signal, so a signal between the two is lost. The
 * next heartbeat normally hides that. With election timeouts of minutes, the next heartbeat is more than a minute away: a
 * new leader that misses the reply to its first heartbeat does not send its first entry, and is not ready, until then.
 */
public final class PollingGrpc implements RpcType {
    private static final long POLL_MILLIS = 50;

    @Override
    public String name() {
        return "POLLING_GRPC";
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new GrpcFactory(parameters) {
            @Override
            public LogAppender newLogAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
                return new GrpcLogAppender(division, leader, follower) {
                    @Override
                    public long getWaitTimeMs() {
                        return Math.min(super.getWaitTimeMs(), POLL_MILLIS);
                    }
                };
            }
        };
    }
}
