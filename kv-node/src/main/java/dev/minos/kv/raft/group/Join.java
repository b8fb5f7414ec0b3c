package dev.minos.kv.raft.group;

import dev.minos.kv.cluster.BuildVersion;
import dev.minos.kv.cluster.ChangeRejectedException;
import dev.minos.kv.cluster.ClusterIdentity;
import dev.minos.kv.cluster.FormatGate;
import dev.minos.kv.cluster.InvalidChangeException;
import dev.minos.kv.cluster.JoinStatus;
import dev.minos.kv.cluster.JoinStatus.Phase;
import dev.minos.kv.cluster.NodeDescription;
import dev.minos.kv.cluster.NodeProbe;
import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.HttpProbe;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.raft.transport.Appenders;
import dev.minos.kv.raft.transport.NodeAppender;
import dev.minos.kv.raft.transport.PeerConnections;
import dev.minos.kv.security.Tls;
import dev.minos.kv.support.Daemons;
import java.io.IOException;
import java.net.InetSocketAddress;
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
 * Adds one node to one group, on the leader. It verifies the node's identity at both of its addresses, replicates to it
 * as a learner, and aborts if the node does not {@linkplain CatchUp catch up} or the join is cancelled. It runs on its
 * own thread; any thread may read its status or cancel it.
 */
public final class Join {
    private static final Logger log = LoggerFactory.getLogger(Join.class);
    private static final Duration CONTACT_TIMEOUT = Duration.ofSeconds(5);

    private static final long POLL_MILLIS = 20;
    private static final long RETRY_MILLIS = 100;

    private final Peer peer;
    private final String address;
    private final Context context;
    private final HttpProbe http;
    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private final long beganNanos = System.nanoTime();
    private volatile Phase phase = Phase.CONTACTING;
    private volatile boolean cancelled;
    /** The HTTP address of the request, or else the one that the node has reported. */
    private volatile @Nullable InetSocketAddress advertised;

    private CatchUp.State state = CatchUp.State.BEHIND;

    /** The parts of a node that the joins of one group use. */
    public record Context(
            ClusterIdentity identity,
            FormatGate gate,
            Appenders appenders,
            PeerAddresses addresses,
            PeerConnections connections,
            @Nullable Tls tls) {
        /**
         * Verifies that the node with this id responds at its HTTP address. Followers need their leader's HTTP port for
         * reads and forwarded writes, so a wrong address would stop them all.
         *
         * @throws IOException if no node responds there
         * @throws InvalidChangeException if another node responds
         */
        public void verifyHttp(String id, InetSocketAddress advertised, HttpProbe probe) throws IOException {
            String address = addresses.innerHttp(id, advertised);
            HttpProbe.Respondent found;
            try {
                found = probe.ask(address);
            } catch (IOException e) {
                throw new IOException(
                        "no node responds at its HTTP address " + address + ": " + e.getMessage()
                                + "; check --advertise-http",
                        e);
            }
            UUID ours = identity.id();
            boolean isForeign = ours != null && found.cluster() != null && !ours.equals(found.cluster());
            if (isForeign || !found.id().equals(id)) {
                throw new InvalidChangeException("the node at the HTTP address " + address + " is " + found.id()
                        + (isForeign ? " of another cluster" : "") + ", not this " + id + "; check --advertise-http");
            }
        }
    }

    /**
     * The role that the node is to get.
     *
     * @param isInLog whether the leader's configuration has the node in that role
     * @param longestLag how far the node may lag behind the commits, and still be added
     */
    public record Goal(Change change, BooleanSupplier isInLog, Duration longestLag) {}

    private interface Question<T> {
        T ask() throws IOException;
    }

    /** Asks Ratis to add the node. */
    public interface Change {
        /** @param disk the node's disk; null if its build does not report one */
        CompletableFuture<Void> add(Peer peer, @Nullable String disk);
    }

    /** @param address where the leader reaches the node's Raft server, as host:port */
    public Join(Peer peer, String address, Context context, HttpProbe http) {
        this.http = http;
        this.peer = peer;
        this.advertised = peer.http();
        this.address = address;
        this.context = context;
    }

    public Peer peer() {
        return peer;
    }

    /** Returns whether this join does everything that another request asks for. */
    public boolean serves(Peer asked) {
        return peer.id().equals(asked.id())
                && peer.raft().equals(asked.raft())
                && (asked.http() == null || asked.http().equals(advertised))
                && (asked.part() == Peer.Part.ACQUAINTANCE || isListener(asked) == isListener(peer));
    }

    private static boolean isListener(Peer peer) {
        return peer.part() == Peer.Part.LISTENER;
    }

    /** Returns a future that completes when the join has ended. It has no timeout. */
    public CompletableFuture<Void> result() {
        return result;
    }

    /** Cancels the join, unless the node has already caught up. */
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

    public void start(Goal goal) {
        Daemons.start("minos-join-" + peer.id(), () -> {
            try {
                run(goal);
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

    private void run(Goal goal) throws ExecutionException, InterruptedException {
        Optional<NodeDescription> description = contact(this::describe);
        Peer complete = description.map(this::admitted).orElse(peer);
        String disk = description.map(NodeDescription::disk).orElse(null);
        InetSocketAddress served = complete.http();
        advertised = served;
        if (served != null) {
            contact(() -> {
                context.verifyHttp(peer.id(), served, http);
                return served;
            });
        }
        Supplier<CompletableFuture<Void>> addition = () -> goal.change().add(complete, disk);
        int format = description.map(NodeDescription::format).orElse(1);
        if (format >= BuildVersion.FORMAT) {
            replicate(addition, goal);
            return;
        }
        if (!context.gate().beginOldJoin(peer.id(), format)) {
            throw new InvalidChangeException(peer.id() + " runs an older build, which cannot read this cluster's"
                    + " log; upgrade it, then join it");
        }
        try {
            if (format == 1 && peer.http() == null) {
                throw new InvalidChangeException(peer.id() + " runs an older build, which does not report its"
                        + " HTTP address; add \"http\" to the request");
            }
            replicate(addition, goal);
        } finally {
            context.gate().endOldJoin();
        }
    }

    /** Retries a request to the node until a timeout, since the node may still be starting. */
    private <T> T contact(Question<T> question) throws InterruptedException {
        long sinceNanos = System.nanoTime();
        while (true) {
            try {
                return question.ask();
            } catch (IOException e) {
                if (cancelled || System.nanoTime() - sinceNanos > CONTACT_TIMEOUT.toNanos()) {
                    throw failed(String.valueOf(e.getMessage()));
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    private Optional<NodeDescription> describe() throws IOException {
        try {
            return NodeProbe.ask(Peer.address(address), context.tls());
        } catch (IOException e) {
            String origin = address.equals(Peer.hostAndPort(peer.raft()))
                    ? ""
                    : ", which the leader's --peers name for this id (use that address, or a new id)";
            throw new IOException("no node responds at " + address + origin + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the node with its HTTP address, or throws if it may not be added. The Raft channel checks the cluster's
     * identity as well.
     */
    private Peer admitted(NodeDescription node) {
        if (!node.id().equals(peer.id())) {
            throw new InvalidChangeException(
                    "the node at " + Peer.hostAndPort(peer.raft()) + " is " + node.id() + ", not " + peer.id());
        }
        UUID theirs = node.cluster();
        UUID ours = context.identity().id();
        boolean isOurs = theirs != null && ours != null
                ? theirs.equals(ours)
                : (theirs == null && !node.holdsData()) || context.identity().knowsAny(node.incarnations());
        if (!isOurs) {
            throw new InvalidChangeException(
                    peer.id() + " has data of another cluster; restart it with an empty directory and --join");
        }
        return peer.http() != null || node.http().isEmpty()
                ? peer
                : new Peer(peer.id(), peer.raft(), Peer.address(node.http()), peer.inner(), peer.part());
    }

    private void replicate(Supplier<CompletableFuture<Void>> addition, Goal goal)
            throws ExecutionException, InterruptedException {
        if (cancelled) {
            throw failed("it was cancelled");
        }
        context.appenders().remove(peer.id());
        context.connections().use(RaftPeerId.valueOf(peer.id()), address);
        phase = Phase.CATCHING_UP;
        CatchUp catchUp = new CatchUp(goal.longestLag());
        context.appenders().expect(peer.id());
        try {
            CompletableFuture<Void> changed = addition.get();
            while (!isDone(changed)) {
                NodeAppender staged = context.appenders().of(peer.id());
                if (goal.isInLog().getAsBoolean()) {
                    phase = Phase.COMMITTING;
                } else if (staged != null) {
                    steer(staged, catchUp);
                }
            }
            NodeAppender added = context.appenders().of(peer.id());
            if (added != null && isListener(peer)) {
                added.endStaging();
            }
        } finally {
            context.appenders().expect(null);
            context.appenders().remove(peer.id());
        }
    }

    private void steer(NodeAppender staged, CatchUp catchUp) {
        if (state == CatchUp.State.BEHIND && !cancelled) {
            state = catchUp.observe(
                    new CatchUp.Report(staged.getFollower().getMatchIndex(), staged.sinceProgress(), staged.setbacks()),
                    staged.getRaftLog().getLastCommittedIndex(),
                    System.nanoTime());
        }
        if (state == CatchUp.State.CAUGHT_UP) {
            staged.admit();
        } else if (cancelled || state != CatchUp.State.BEHIND) {
            phase = Phase.ABORTING;
            staged.abortJoin();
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

    /**
     * Turns Ratis' reconfiguration timeout into a definite failure. Ratis reports it only before it has appended the
     * new configuration.
     */
    private Throwable explained(Throwable failure) {
        if (!(failure instanceof ReconfigurationTimeoutException)) {
            return failure;
        }
        return failed(
                state == CatchUp.State.TOO_SLOW
                        ? "it does not keep up with the writes; check its disk and its network"
                        : "it stopped catching up");
    }

    private RuntimeException failed(String reason) {
        return cancelled
                ? new InvalidChangeException("the join of " + peer.id() + " was cancelled")
                : new ChangeRejectedException(
                        ChangeRejectedException.Reason.JOIN_FAILED, peer.id() + " was not added: " + reason);
    }
}
