package dev.minos.kv.raft;

import dev.minos.kv.fixture.FreePorts;
import dev.minos.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.TimeDuration;

/**
 * Servers of Ratis in this JVM, with none of the settings and guards of Minos' nodes. The one named {@value #FIRST} is
 * elected, and no election timeout passes after that: what happens is what the test brings about. Belongs to one thread.
 */
public final class PlainRatis implements AutoCloseable {
    static final String FIRST = "a";
    public static final RaftGroupId GROUP = RaftGroupId.randomId();
    public static final Duration PATIENCE = Duration.ofSeconds(60);
    /** Several times the first election timeout: a member that is a follower after this has lost its election. */
    private static final Duration FIRST_ELECTION = Duration.ofSeconds(5);

    private final Path directory;
    private final RaftProperties settings;
    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<String, RaftServer> servers = new HashMap<>();
    private volatile Predicate<Object> arrives = message -> true;

    public PlainRatis(Path directory, RaftProperties settings) {
        this.directory = directory;
        this.settings = settings;
    }

    /** Starts these members, on what their directories hold, and returns the one that leads. */
    public RaftServer.Division start(String... members) throws Exception {
        List<RaftPeer> peers = Stream.of(members).map(this::peer).toList();
        for (String id : members) {
            if (!id.equals(FIRST)) {
                launch(id, peers);
            }
        }
        // When its voters are there: once refused, it would wait for a whole election timeout.
        Await.until(FIRST + " to win an election", () -> wins(peers));
        return leader(FIRST);
    }

    /** Only the first election after a start comes quickly, so a member whose vote requests failed is started again. */
    private boolean wins(List<RaftPeer> peers) throws Exception {
        launch(FIRST, peers);
        RaftServer server = Objects.requireNonNull(servers.get(FIRST));
        DivisionInfo first = server.getDivision(GROUP).getInfo();
        long deadline = System.nanoTime() + FIRST_ELECTION.toNanos();
        Await.until(FIRST + " to end its election", () -> first.isLeader() || (first.isFollower() && passed(deadline)));
        if (first.isLeader()) {
            return true;
        }
        server.close();
        return false;
    }

    private static boolean passed(long deadline) {
        return System.nanoTime() - deadline > 0;
    }

    /** Starts a server that waits to be added. */
    public RaftPeer spare(String id) throws IOException {
        launch(id, List.of());
        return peer(id);
    }

    /** Starts a member with an empty log, whose only peer {@value #FIRST} is played by the test. */
    public RaftServer.Division follower(String id) throws IOException {
        launch(id, List.of(peer(FIRST), peer(id)));
        return Objects.requireNonNull(servers.get(id)).getDivision(GROUP);
    }

    /** Waits until it is one. */
    public RaftServer.Division leader(String id) throws Exception {
        RaftServer.Division member = Objects.requireNonNull(servers.get(id)).getDivision(GROUP);
        Await.until(id + " to be the leader", () -> member.getInfo().isLeader());
        Await.until(id + " to commit its first entry", () -> member.getInfo().isLeaderReady());
        return member;
    }

    /** From now on a request is lost unless this says yes, and late by as long as it takes to say so. */
    public void deliver(Predicate<Object> requests) {
        arrives = requests;
    }

    private RaftPeer peer(String id) {
        return RaftPeer.newBuilder()
                .setId(id)
                .setAddress("127.0.0.1:" + port(id))
                .build();
    }

    private int port(String id) {
        return ports.computeIfAbsent(id, unknown -> FreePorts.next());
    }

    private void launch(String id, List<RaftPeer> members) throws IOException {
        Parameters parameters = new Parameters();
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, (builder, types) -> builder.intercept(new Delivery()));
        RaftServer server = RaftServer.newBuilder()
                .setServerId(peer(id).getId())
                .setGroup(RaftGroup.valueOf(GROUP, members))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(keys(id))
                .setParameters(parameters)
                .setStateMachine(new PlainCounter())
                .build();
        servers.put(id, server);
        server.start();
    }

    private RaftProperties keys(String id) {
        RaftProperties keys = new RaftProperties(settings);
        keys.set(RaftConfigKeys.Rpc.TYPE_KEY, PollingGrpc.class.getName());
        GrpcConfigKeys.Server.setHost(keys, "127.0.0.1");
        GrpcConfigKeys.Server.setPort(keys, port(id));
        RaftServerConfigKeys.setStorageDir(keys, List.of(directory.resolve(id).toFile()));
        RaftServerConfigKeys.Rpc.setTimeoutMin(keys, TimeDuration.valueOf(5, TimeUnit.MINUTES));
        RaftServerConfigKeys.Rpc.setTimeoutMax(keys, TimeDuration.valueOf(6, TimeUnit.MINUTES));
        // A vote that is late on a busy machine would get no second chance for minutes.
        RaftServerConfigKeys.Rpc.setRequestTimeout(keys, TimeDuration.valueOf(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        // Ratis dates a new member's last reply one election timeout back. With a shorter staging timeout, another
        // member's
        // reply that comes before the new member's first one fails the reconfiguration with NOPROGRESS.
        RaftServerConfigKeys.setStagingTimeout(keys, TimeDuration.ONE_DAY);
        if (id.equals(FIRST)) {
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(keys, TimeDuration.valueOf(300, TimeUnit.MILLISECONDS));
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(keys, TimeDuration.ONE_SECOND);
        }
        return keys;
    }

    private final class Delivery implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
                @Override
                public void onMessage(Q message) {
                    if (arrives.test(message)) {
                        super.onMessage(message);
                    }
                }
            };
        }
    }

    @Override
    public void close() throws IOException {
        for (RaftServer server : servers.values()) {
            server.close();
        }
    }
}
