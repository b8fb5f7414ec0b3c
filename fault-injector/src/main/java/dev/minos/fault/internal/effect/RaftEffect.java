package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Evidence;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.RaftControl;
import dev.minos.fault.RaftFault;
import dev.minos.fault.internal.life.Renewal;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.fault.internal.support.Directories;
import dev.minos.fault.internal.support.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Something that Raft was asked to do, proven by what the members say then. */
public final class RaftEffect extends NodeEffect {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** A member that joins is sent everything first. */
    static final Duration JOIN_PATIENCE = Duration.ofSeconds(60);

    private static final Duration JOIN_AGAIN = Duration.ofSeconds(2);

    private final RaftControl raft;
    private final RaftFault.Verb verb;
    /** Whose removal was asked for. */
    private final List<String> removed = new ArrayList<>();
    /** Those of them of whom it is certain. */
    private final Set<String> left = new HashSet<>();
    /** Those who were members again; another fault may have ended them since. */
    private final Set<String> back = new HashSet<>();

    private final SortedMap<String, String> facts = new TreeMap<>();
    private boolean done = true;

    public RaftEffect(Cluster cluster, RaftControl raft, RaftFault.Verb verb, List<String> nodes) {
        super(cluster, nodes);
        this.raft = raft;
        this.verb = verb;
    }

    @Override
    public void install() throws IOException, CannotInjectException {
        for (String node : aimedAt) {
            try {
                install(node);
            } catch (IOException e) {
                if (cluster.leader() != null && cluster.isUp(node) && !ProcessEffect.isBrokenBeside(cluster, node)) {
                    throw e;
                }
                throw new CannotInjectException("rejected while other faults are active: " + e.getMessage());
            }
        }
    }

    private void install(String node) throws IOException, CannotInjectException {
        switch (verb) {
            case TRANSFER -> transfer(node);
            case ADD -> add(node);
            case REMOVE -> remove(node);
            case REPLACE -> {
                remove(node);
                join(node);
            }
            case SNAPSHOT -> {
                RaftControl.Snapshot taken = some(node, raft.snapshot(node));
                see(node, true, "has a snapshot up to " + taken.index());
            }
            case PURGE -> {
                RaftControl.Snapshot taken = some(node, raft.purge(node));
                see(
                        node,
                        taken.logStart() > 0,
                        "has a snapshot up to " + taken.index() + ", its log begins at " + taken.logStart());
            }
        }
    }

    private static RaftControl.Snapshot some(String node, RaftControl.Snapshot taken) throws IOException {
        if (taken.index() < 0) {
            throw new IOException(node + " did not take a snapshot");
        }
        return taken;
    }

    private void transfer(String node) throws IOException {
        @Nullable String before = cluster.leader();
        if (!node.equals(before)) {
            raft.transfer(node);
        }
        boolean leads = Waiting.until(() -> Objects.equals(cluster.leader(), node), PATIENCE);
        see(node, leads, (leads ? "leads" : "is not the leader") + "; before: " + before);
    }

    private void add(String node) throws IOException, CannotInjectException {
        if (raft.members().contains(node)) {
            throw new CannotInjectException(node + " is already a member");
        }
        join(node);
    }

    private void remove(String node) throws IOException {
        NodeProcess process = cluster.process(node);
        process.foreseeEnd();
        removed.add(node);
        leave(node);
        boolean gone = Waiting.until(() -> !isMember(node), PATIENCE);
        see(node, gone, gone ? "is not a member, and " + process.describe() : "is still a member");
    }

    /** From then on whoever starts the node, after another fault perhaps, starts one that joins with an empty directory. */
    private void leave(String node) throws IOException {
        raft.remove(node);
        raft.joinAtNextStart(node);
        ProcessEffect.wipe(cluster, node);
        left.add(node);
    }

    private void join(String node) throws IOException {
        Renewal.join(cluster, raft, node);
        removed.remove(node);
        boolean in = awaitJoin(node, () -> isMember(node) && cluster.isUp(node));
        see(node, in, in ? "has joined, " + cluster.process(node).describe() : "has not joined");
    }

    /** A node that gives up joining, while another fault keeps the cluster out of its reach, tries again. */
    private boolean awaitJoin(String node, BooleanSupplier hasJoined) {
        NodeProcess process = cluster.process(node);
        return deadline.await(
                this,
                () -> {
                    boolean isIn = Waiting.until(hasJoined, JOIN_AGAIN);
                    if (!isIn && process.wasEnded() && process.endedByItself()) {
                        startAgain(node);
                    }
                    return isIn;
                },
                JOIN_PATIENCE);
    }

    private void startAgain(String node) {
        try {
            raft.beforeJoin(node);
            Supervisor.startUnlessAlive(cluster, node);
            raft.afterJoin(node);
        } catch (IOException nobodyLeads) {
            // There may be a leader the next time.
        }
    }

    private boolean isMember(String node) {
        try {
            return raft.members().contains(node);
        } catch (IOException nobodyLeads) {
            // Not known: a membership is proven by a leader that tells of it, and so is its end.
            return verb == RaftFault.Verb.REMOVE && removed.contains(node);
        }
    }

    private void see(String node, boolean good, String fact) {
        done &= good;
        facts.put(node, fact);
    }

    @Override
    public Evidence installed() {
        return new Evidence(done, facts);
    }

    @Override
    public void undo() throws IOException {
        for (String node : List.copyOf(removed)) {
            if (!left.contains(node)) {
                // It may still happen; once it has, there is something to heal.
                leave(node);
            }
            NodeProcess process = cluster.process(node);
            if (!process.isAlive() && !Directories.isEmpty(cluster.directory(node)) && Renewal.isIn(raft, node)) {
                // Another fault's end has let it join, and yet another fault has ended it.
                process.start();
            } else {
                Renewal.join(cluster, raft, node);
            }
        }
        // Until it has joined it is no voter: the fault lasts as long.
        for (String node : removed) {
            if (awaitJoin(node, () -> isBack(node))) {
                back.add(node);
            }
        }
    }

    private boolean isBack(String node) {
        return Renewal.isIn(raft, node) && cluster.isUp(node);
    }

    @Override
    public Evidence undone() {
        done = true;
        facts.clear();
        for (String node : removed) {
            boolean in = back.contains(node) || isBack(node);
            see(node, in, in ? "has joined, " + cluster.process(node).describe() : "has not joined");
        }
        return new Evidence(done, facts);
    }
}
