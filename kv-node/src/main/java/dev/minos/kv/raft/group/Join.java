package dev.minos.kv.raft.group;

import dev.minos.kv.cluster.BuildVersion;
import dev.minos.kv.cluster.ChangeRejectedException;
import dev.minos.kv.cluster.ClusterIdentity;
import dev.minos.kv.cluster.FormatGate;
import dev.minos.kv.cluster.JoinStatus;
import dev.minos.kv.cluster.JoinStatus.Phase;
import dev.minos.kv.cluster.NodeDescription;
import dev.minos.kv.cluster.NodeProbe;
import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.Membership;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.raft.transport.Appenders;
import dev.minos.kv.raft.transport.NodeAppender;
import dev.minos.kv.raft.transport.PeerConnections;
import dev.minos.kv.security.Tls;
import dev.minos.kv.support.Daemons;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds one node to one group, on the leader. It asks the node who it is, replicates to it as a learner, and aborts when it
 * makes no progress or is cancelled. It runs on its own thread; any thread may look at it or cancel it.
 */
public final class Join {
    private static final Logger log = LoggerFactory.getLogger(Join.class);
    private static final Duration CONTACT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(15);
    private static final long POLL_MILLIS = 100;

    private final Peer peer;
    private final String address;
    private final Context context;
    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private final long beganNanos = System.nanoTime();
    private volatile Phase phase = Phase.CONTACTING;
    private volatile boolean cancelled;

    /** The parts of a node that the joins of one group use. */
    public record Context(
            ClusterIdentity identity,
            FormatGate gate,
            Appenders appenders,
            PeerAddresses addresses,
            PeerConnections connections,
            @Nullable Tls tls) {}

    /** Asks Ratis to add the node. */
    public interface Change {
        /** @param disk null if the node runs a build that does not tell */
        CompletableFuture<Void> add(Peer peer, @Nullable String disk);
    }

    /** @param address where the leader reaches the node's Raft server, as host:port */
    public Join(Peer peer, String address, Context context) {
        this.peer = peer;
        this.address = address;
        this.context = context;
    }

    public Peer peer() {
        return peer;
    }

    /** Completes when the join has ended, however long that takes. */
    public CompletableFuture<Void> result() {
        return result;
    }

    /** Has no effect once the new configuration is in the log. */
    public void cancel() {
        cancelled = true;
    }

    public JoinStatus status() {
        NodeAppender staged = context.appenders().of(peer.id());
        long now = System.nanoTime();
        return new JoinStatus(
                peer.id(),
                Peer.hostAndPort(peer.raft()),
                phase,
                staged == null ? -1 : staged.getFollower().getMatchIndex(),
                Duration.ofNanos(now - beganNanos),
                staged == null ? Duration.ofNanos(now - beganNanos) : staged.sinceProgress());
    }

    /** @param isInLog whether the leader's configuration has the node */
    public void start(Change change, BooleanSupplier isInLog) {
        Daemons.start("minos-join-" + peer.id(), () -> {
            try {
                run(change, isInLog);
                result.complete(null);
            } catch (ExecutionException | InterruptedException | RuntimeException e) {
                Throwable failure = explained(Failure.unwrap(e));
                log.atInfo()
                        .addKeyValue("id", peer.id())
                        .addKeyValue("reason", failure.getMessage())
                        .addKeyValue("exception", failure.getClass().getSimpleName())
                        .log("a join did not complete");
                result.completeExceptionally(failure);
            }
        });
    }

    private void run(Change change, BooleanSupplier isInLog) throws ExecutionException, InterruptedException {
        Optional<NodeDescription> description = contact();
        Peer complete = description.map(this::admitted).orElse(peer);
        String disk = description.map(NodeDescription::disk).orElse(null);
        Supplier<CompletableFuture<Void>> addition = () -> change.add(complete, disk);
        int format = description.map(NodeDescription::format).orElse(1);
        if (format >= BuildVersion.FORMAT) {
            replicate(addition, isInLog);
            return;
        }
        if (!context.gate().beginOldJoin(peer.id(), format)) {
            throw new Membership.RefusedException(peer.id() + " runs an older build, which cannot read this cluster's"
                    + " log; upgrade it, then join it");
        }
        try {
            if (format == 1 && peer.http() == null) {
                throw new Membership.RefusedException(peer.id() + " runs an older build, which does not report its"
                        + " HTTP address; add \"http\" to the request");
            }
            replicate(addition, isInLog);
        } finally {
            context.gate().endOldJoin();
        }
    }

    private Optional<NodeDescription> contact() throws InterruptedException {
        while (true) {
            try {
                return NodeProbe.ask(Peer.address(address), context.tls());
            } catch (IOException e) {
                if (cancelled || System.nanoTime() - beganNanos > CONTACT_TIMEOUT.toNanos()) {
                    String origin = address.equals(Peer.hostAndPort(peer.raft()))
                            ? ""
                            : ", which the leader's --peers name for this id (use that address, or a new id)";
                    throw failed("no node responds at " + address + origin + ": " + e.getMessage());
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    /** The node with its HTTP address, if it may be added. The channel's own check applies as well. */
    private Peer admitted(NodeDescription node) {
        if (!node.id().equals(peer.id())) {
            throw new Membership.RefusedException(
                    "the node at " + Peer.hostAndPort(peer.raft()) + " is " + node.id() + ", not " + peer.id());
        }
        UUID theirs = node.cluster();
        UUID ours = context.identity().id();
        boolean isOurs = theirs != null && ours != null
                ? theirs.equals(ours)
                : (theirs == null && !node.holdsData()) || context.identity().knowsAny(node.incarnations());
        if (!isOurs) {
            throw new Membership.RefusedException(Membership.ofAnotherCluster(peer.id()));
        }
        return peer.http() != null || node.http().isEmpty()
                ? peer
                : new Peer(peer.id(), peer.raft(), Peer.address(node.http()), peer.inner(), peer.part());
    }

    private void replicate(Supplier<CompletableFuture<Void>> addition, BooleanSupplier isInLog)
            throws ExecutionException, InterruptedException {
        if (cancelled) {
            throw failed("it was cancelled");
        }
        context.appenders().remove(peer.id());
        context.connections().use(RaftPeerId.valueOf(peer.id()), address);
        phase = Phase.CATCHING_UP;
        CompletableFuture<Void> changed = addition.get();
        try {
            while (!isDone(changed)) {
                NodeAppender staged = context.appenders().of(peer.id());
                if (isInLog.getAsBoolean()) {
                    phase = Phase.COMMITTING;
                } else if (staged != null && (cancelled || phase == Phase.ABORTING || hasStalled(staged))) {
                    phase = Phase.ABORTING;
                    staged.abortJoin();
                }
            }
            NodeAppender added = context.appenders().of(peer.id());
            if (added != null && peer.part() == Peer.Part.LISTENER) {
                added.endStaging();
            }
        } finally {
            context.appenders().remove(peer.id());
        }
    }

    private static boolean isDone(CompletableFuture<Void> change) throws ExecutionException, InterruptedException {
        try {
            change.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    private static boolean hasStalled(NodeAppender staged) {
        return staged.sinceProgress().compareTo(STALL_TIMEOUT) > 0;
    }

    /** Ratis reports this timeout only before it has appended the new configuration. */
    private Throwable explained(Throwable failure) {
        return failure instanceof ReconfigurationTimeoutException ? failed("it stopped catching up") : failure;
    }

    private RuntimeException failed(String reason) {
        return cancelled
                ? new Membership.RefusedException("the join of " + peer.id() + " was cancelled")
                : new ChangeRejectedException(
                        ChangeRejectedException.Reason.JOIN_FAILED, peer.id() + " was not added: " + reason);
    }
}
