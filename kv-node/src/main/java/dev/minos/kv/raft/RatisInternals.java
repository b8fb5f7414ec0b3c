package dev.minos.kv.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LeaderState.StepDownReason;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.function.CheckedFunction;
import org.jspecify.annotations.Nullable;

/**
 * The only class that uses members of Ratis that are not public. It finds all of them at once, by their exact
 * signatures, so a release of Ratis that does not fit stops the node's start instead of a later vote, join or snapshot.
 *
 * <p>An instance belongs to one division. Methods that read or change its vote, role or members need the division's
 * monitor. A failed write to the disk is thrown as an {@link UncheckedIOException}.
 */
public final class RatisInternals {
    private static final Supplier<Members> MEMBERS = MemoizedSupplier.valueOf(Members::new);

    private final Members members = MEMBERS.get();
    private final RaftServer.Division division;
    private final Object state;
    private final Object role;

    public RatisInternals(RaftServer.Division division) {
        this.division = division;
        this.state = get(members.state, division);
        this.role = get(members.role, division);
    }

    /**
     * Resolves all members of Ratis that the node needs.
     *
     * @throws IllegalStateException with the reason in one sentence, if this release of Ratis lacks one
     */
    public static void requireFit() {
        Members unused = MEMBERS.get();
    }

    /** Returns the last entry of the log, or else of the snapshot, or null if there is neither. */
    public @Nullable TermIndex lastEntry() {
        return (TermIndex) call(members.getLastEntry, state);
    }

    /**
     * Returns a negative number if this node's log is behind a candidate's, and zero if both end alike (Raft §5.4.1).
     */
    public int compareLogs(@Nullable TermIndex own, TermIndex candidate) {
        return (int) Objects.requireNonNull(call(members.compareLog, state, own, candidate));
    }

    public @Nullable RaftPeerId votedFor() {
        return (RaftPeerId) call(members.getVotedFor, state);
    }

    /** Changes the vote in memory only. */
    public void grantVote(RaftPeerId candidate) {
        call(members.grantVote, state, candidate);
    }

    public void storeTermAndVote() {
        call(members.persistMetadata, state);
    }

    /**
     * Becomes a follower in a term, in memory only. The future completes when the thread of the former role has ended,
     * and that thread may need the division's monitor.
     */
    public CompletableFuture<?> follow(long term, boolean restartsTimer) {
        return (CompletableFuture<?>) Objects.requireNonNull(
                call(members.changeToFollower, division, term, restartsTimer, true, "vote", new AtomicBoolean()));
    }

    /** Becomes a follower in a term, and persists the term. This method takes the division's monitor itself. */
    public void followDurably(long term) {
        call(members.changeToFollowerAndPersistMetadata, division, term, true, "snapshot");
    }

    /** Returns whether a quorum has responded to this leader recently. If not, the leader steps down. */
    public boolean checkLeadership() {
        Optional<?> leader = (Optional<?>) Objects.requireNonNull(call(members.getLeaderState, role));
        return Boolean.TRUE.equals(call(members.checkLeadership, leader.orElseThrow()));
    }

    /** Updates the configuration from entries that have been appended. */
    public void updateMembers(List<LogEntryProto> entries) {
        call(members.updateConfiguration, state, entries);
    }

    public void pauseElections(boolean isPaused) {
        call(members.setLeaderElectionPause, role, isPaused);
    }

    /** Starts the election timer of a division that was not a member when it started. */
    public void startAsFollower() {
        call(members.startAsPeer, division, RaftPeerRole.FOLLOWER);
    }

    /** Gives a listener the role of a follower. Its thread serves both roles, and keeps running. */
    public void relabelAsFollower() {
        call(members.transitionRole, role, RaftPeerRole.FOLLOWER);
    }

    public void restartElection() {
        call(members.shutdownLeaderElection, role);
        call(members.startLeaderElection, role, division, false);
    }

    /**
     * Asks the leader's own thread to step down and adopt a term. It takes no lock of the division, and does not wait.
     */
    public static void stepDown(LeaderState leader, long higherTerm) {
        call(MEMBERS.get().submitStepDownEvent, leader, higherTerm, StepDownReason.HIGHER_TERM);
    }

    public static void markCaughtUp(FollowerInfo follower) {
        call(MEMBERS.get().catchUp, follower);
    }

    @SuppressWarnings("unchecked") // Ratis reads the reference only through this interface.
    public static void replaceVoteFile(RaftStorage storage, RaftStorageMetadataFile file) {
        Object holder = get(MEMBERS.get().metaFile, storage);
        ((AtomicReference<RaftStorageMetadataFile>) get(MEMBERS.get().metaFileRef, holder)).set(file);
    }

    /** Lets a function change each peer before Ratis connects to it. */
    @SuppressWarnings("unchecked") // The type of the field.
    public static void redirect(PeerProxyMap<?> proxies, UnaryOperator<RaftPeer> redirection) {
        Field factory = MEMBERS.get().createProxy;
        var plain = (CheckedFunction<RaftPeer, Object, IOException>) get(factory, proxies);
        CheckedFunction<RaftPeer, Object, IOException> redirected = peer -> plain.apply(redirection.apply(peer));
        set(factory, proxies, redirected);
    }

    public static ManagedChannel dataChannel(PeerProxyMap<?> proxies, RaftPeerId peer) throws IOException {
        return (ManagedChannel) get(MEMBERS.get().channel, proxies.getProxy(peer));
    }

    public static ManagedChannel heartbeatChannel(PeerProxyMap<?> proxies, RaftPeerId peer) throws IOException {
        return (ManagedChannel) get(MEMBERS.get().hbChannel, proxies.getProxy(peer));
    }

    private static Object get(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void set(Field field, Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static @Nullable Object call(Method method, Object owner, @Nullable Object... arguments) {
        try {
            return method.invoke(owner, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof IOException failure
                    ? new UncheckedIOException(failure)
                    : new IllegalStateException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The reflected fields and methods, each under its name in Ratis. */
    private static final class Members {
        final Class<?> server = type("server.impl.RaftServerImpl");
        final Class<?> serverState = type("server.impl.ServerState");
        final Class<?> roleInfo = type("server.impl.RoleInfo");
        final Class<?> leader = type("server.impl.LeaderStateImpl");
        final Class<?> voteHolder = type("server.storage.RaftStorageImpl$MetaFile");
        final Class<?> client = type("grpc.server.GrpcServerProtocolClient");

        final Field state = field(server, serverState, "state");
        final Field role = field(server, roleInfo, "role");
        final Method startAsPeer = method(server, void.class, "startAsPeer", RaftPeerRole.class);
        final Method changeToFollower = method(
                server,
                CompletableFuture.class,
                "changeToFollower",
                long.class,
                boolean.class,
                boolean.class,
                Object.class,
                AtomicBoolean.class);
        final Method changeToFollowerAndPersistMetadata = method(
                server,
                CompletableFuture.class,
                "changeToFollowerAndPersistMetadata",
                long.class,
                boolean.class,
                Object.class);

        final Method getLastEntry = method(serverState, TermIndex.class, "getLastEntry");
        final Method compareLog = method(serverState, int.class, "compareLog", TermIndex.class, TermIndex.class);
        final Method getVotedFor = method(serverState, RaftPeerId.class, "getVotedFor");
        final Method grantVote = method(serverState, void.class, "grantVote", RaftPeerId.class);
        final Method persistMetadata = method(serverState, void.class, "persistMetadata");
        final Method updateConfiguration = method(serverState, void.class, "updateConfiguration", List.class);

        final Method getLeaderState = method(roleInfo, Optional.class, "getLeaderState");
        final Method transitionRole = method(roleInfo, void.class, "transitionRole", RaftPeerRole.class);
        final Method setLeaderElectionPause = method(roleInfo, void.class, "setLeaderElectionPause", boolean.class);
        final Method shutdownLeaderElection = method(roleInfo, CompletableFuture.class, "shutdownLeaderElection");
        final Method startLeaderElection = method(roleInfo, void.class, "startLeaderElection", server, boolean.class);

        final Method checkLeadership = method(leader, boolean.class, "checkLeadership");
        final Method submitStepDownEvent =
                method(leader, void.class, "submitStepDownEvent", long.class, StepDownReason.class);
        final Method catchUp = method(type("server.impl.FollowerInfoImpl"), void.class, "catchUp");

        final Field metaFile = field(type("server.storage.RaftStorageImpl"), voteHolder, "metaFile");
        final Field metaFileRef = field(voteHolder, AtomicReference.class, "ref");
        final Field createProxy = field(type("util.PeerProxyMap"), CheckedFunction.class, "createProxy");
        final Field channel = field(client, ManagedChannel.class, "channel");
        final Field hbChannel = field(client, ManagedChannel.class, "hbChannel");

        private static Class<?> type(String name) {
            try {
                return Class.forName("org.apache.ratis." + name, false, Members.class.getClassLoader());
            } catch (ClassNotFoundException e) {
                throw unfit("it has no class " + name);
            }
        }

        private static Field field(Class<?> owner, Class<?> type, String name) {
            for (Field field : owner.getDeclaredFields()) {
                if (field.getName().equals(name) && field.getType() == type) {
                    field.setAccessible(true);
                    return field;
                }
            }
            throw unfit(owner.getSimpleName() + " has no field " + name + " of the expected type");
        }

        private static Method method(Class<?> owner, Class<?> result, String name, Class<?>... parameters) {
            for (Method method : owner.getDeclaredMethods()) {
                if (method.getName().equals(name)
                        && method.getReturnType() == result
                        && List.of(method.getParameterTypes()).equals(List.of(parameters))) {
                    method.setAccessible(true);
                    return method;
                }
            }
            throw unfit(owner.getSimpleName() + " has no method " + name + " with the expected signature");
        }

        private static IllegalStateException unfit(String reason) {
            return new IllegalStateException("the release of Apache Ratis on the class path does not fit: " + reason
                    + "; use the release that Minos depends on");
        }
    }
}
