package dev.minos.kv.operator;

/** The mistakes that no node can detect, each with the invariant that it suspends. The manual lists the same ones. */
enum Undetectable {
    /**
     * After a directory was put back, a majority of the members lacks a write. That write and all later ones may be lost,
     * and the nodes on either side may stop. Healthy nodes must still agree once a leader has called them.
     */
    MAJORITY_HAS_FORGOTTEN,

    /**
     * The same, but the directories are older than a change of members, and are a majority of the members that they know.
     * They need no present member for a quorum, so healthy nodes may also disagree. A founder's copy from before
     * the first join is no such case, and must stop.
     */
    FORMER_MEMBERS_HAVE_A_MAJORITY,

    /** A node without peers starts on an empty disk. It serves a cluster with a new identity until a leader calls it. */
    FOUNDER_IS_NOT_CALLED,

    /** A node without peers starts on a restored backup. It is another cluster, and meant to be. The operator never does that. */
    FOUNDER_IS_RESTORED,

    /** Most nodes of {@code --peers} start on empty disks. They may serve a cluster with a new identity. */
    MOST_PEERS_ARE_EMPTY,

    /** The directory of a cluster's only node is copied, and both are started. The operator never does that. */
    ONLY_NODE_IS_COPIED
}
