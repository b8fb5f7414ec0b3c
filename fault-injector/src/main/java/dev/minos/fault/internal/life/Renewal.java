package dev.minos.fault.internal.life;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.RaftControl;
import dev.minos.fault.internal.support.Directories;
import java.io.IOException;

/** Replaces a member that cannot start from its files: it rejoins with an empty directory. */
public final class Renewal {
    private Renewal() {}

    /** Whether the cluster supports membership changes. */
    public static boolean isPossible(Cluster cluster) {
        return cluster.raft() != null;
    }

    /** Whether the replaced node is a member and serves requests. */
    public static boolean isDone(Cluster cluster, String node) {
        RaftControl raft = cluster.raft();
        return cluster.isUp(node) && (raft == null || isIn(raft, node));
    }

    /** Returns once the node has been started; it then joins and receives the whole state. */
    public static void of(Cluster cluster, String node) throws IOException {
        RaftControl raft = cluster.raft();
        if (raft == null) {
            throw new IOException("this cluster has no membership control to remove and re-add " + node);
        }
        raft.remove(node);
        join(cluster, raft, node);
    }

    /** Starts a node that is no member, on an empty directory, so that it becomes one. */
    public static void join(Cluster cluster, RaftControl raft, String node) throws IOException {
        NodeProcess process = cluster.process(node);
        if (!process.isAlive()) {
            Directories.empty(cluster.directory(node));
            process.wiped();
            process.damaged(false);
            raft.joinAtNextStart(node);
            raft.beforeJoin(node);
            process.start();
            raft.afterJoin(node);
        }
    }

    /** Whether a leader tells that the node is a member. */
    public static boolean isIn(RaftControl raft, String node) {
        try {
            return raft.members().contains(node);
        } catch (IOException nobodyLeads) {
            return false;
        }
    }
}
