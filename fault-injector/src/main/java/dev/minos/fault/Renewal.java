package dev.minos.fault;

import dev.minos.fault.internal.effect.RaftEffect;
import java.io.IOException;

/** Bringing back a node whose files no start can do anything with: it becomes a member anew, with an empty directory. */
public final class Renewal {
    private Renewal() {}

    /** Whether the cluster can be told who its members are. */
    public static boolean isPossible(Cluster cluster) {
        return cluster.raft() != null;
    }

    /** Whether a node that comes anew is a member that serves. */
    public static boolean isDone(Cluster cluster, String node) {
        RaftControl raft = cluster.raft();
        return cluster.isUp(node) && (raft == null || RaftEffect.isIn(raft, node));
    }

    /** Returns once the node has been started; it joins then, and is sent everything. */
    public static void of(Cluster cluster, String node) throws IOException {
        RaftControl raft = cluster.raft();
        if (raft == null) {
            throw new IOException("this cluster has no membership control to remove and re-add " + node);
        }
        raft.remove(node);
        RaftEffect.join(cluster, raft, node);
    }
}
