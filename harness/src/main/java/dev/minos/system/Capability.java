package dev.minos.system;

import java.util.Set;

/**
 * Something that a system supports beyond reading and writing one key. Workloads and faults need capabilities; a scenario
 * is adapted or skipped for a system that lacks one. A workload and a system from other jars may agree on a new one.
 *
 * <p>These names have no constant here:
 *
 * <ul>
 *   <li>{@code log} allows the workload of that name, and {@code log-only} skips all others.
 *   <li>{@code tolerates-N}, {@code loses-in-failover}, {@code loses-in-crash}, {@code loses-in-power-failure} and
 *       {@code min-ttl-MILLISECONDS} declare what {@code promises} does in a system file.
 *   <li>{@code exactly-once-append} adds {@link Request.Append} to the {@link #IDEMPOTENT_WRITES}, and
 *       {@code exactly-once-within-MILLISECONDS} says how long the store remembers them.
 *   <li>{@code max-value-BYTES} bounds the size of values.
 *   <li>{@code no-transactions-in-MODE} leaves a read mode out of the transaction workloads, and
 *       {@code LEVEL-transactions-in-MODE} states the isolation level of its transactions.
 * </ul>
 *
 * @param name lower-case letters, digits and dashes
 */
public record Capability(String name) {
    /** {@link Request.Cas}. */
    public static final Capability CAS = new Capability("cas");
    /** {@link Request.Delete}. */
    public static final Capability DELETE = new Capability("delete");
    /** {@link Request.Page}: keys with a prefix, in order. */
    public static final Capability RANGE = new Capability("range");
    /** {@link Request.Acquire} and {@link Request.Release}: keys that expire, with versions that serve as fencing tokens. */
    public static final Capability TTL = new Capability("ttl");
    /** {@link SystemUnderTest#watch}. */
    public static final Capability WATCH = new Capability("watch");
    /** {@link Transaction}: atomic requests over several keys. */
    public static final Capability TRANSACTIONS = new Capability("transactions");
    /** {@link Request.Once}: a write takes effect once, however often it is sent. */
    public static final Capability IDEMPOTENT_WRITES = new Capability("idempotent-writes");

    /** Nodes report the leader, so that a fault can target it. */
    public static final Capability LEADER = new Capability("leader");
    /** Members can be added and removed: the faults {@code add}, {@code remove}, {@code replace} and {@code wipe}. */
    public static final Capability MEMBERSHIP = new Capability("membership");
    /** Nodes transfer leadership and take snapshots on request. */
    public static final Capability RAFT_CONTROL = new Capability("raft-control");
    /** Nodes delay or block single Raft messages and log writes on request. */
    public static final Capability FAILPOINTS = new Capability("failpoints");
    /**
     * The nodes are a build of Minos' own. They accept all of its node options, and the log lines and the violations that
     * built-in scenarios look for are expected of them.
     */
    public static final Capability MINOS_NODE = new Capability("minos-node");

    /** All of the above, which Minos' own nodes have. */
    public static final Set<Capability> STANDARD = Set.of(
            CAS,
            DELETE,
            RANGE,
            TTL,
            WATCH,
            TRANSACTIONS,
            IDEMPOTENT_WRITES,
            LEADER,
            MEMBERSHIP,
            RAFT_CONTROL,
            FAILPOINTS,
            MINOS_NODE);

    /** A restriction: the system accepts {@link Transaction} but no request for a single key. */
    public static final Capability TRANSACTIONS_ONLY = new Capability("transactions-only");

    /** Nodes log their snapshots in lines that {@link LogRules#snapshots} recognises. {@link #MINOS_NODE} implies it. */
    public static final Capability SNAPSHOT_LOG = new Capability("snapshot-log");

    /** A restriction: by design, no other node takes over from a lost leader. Scenarios then wait for no failover. */
    public static final Capability NO_FAILOVER = new Capability("no-failover");

    /** A restriction: by design, keys expire by a wall clock. Under clock faults, a lock may then end at any time. */
    public static final Capability EXPIRES_BY_WALL_CLOCK = new Capability("expires-by-wall-clock");

    /** The keys are divided among the nodes. Several nodes may lead, and a node may refuse the keys that it does not hold. */
    public static final Capability SHARDED = new Capability("sharded");

    public Capability {
        if (!name.matches("[a-z0-9][a-z0-9-]*")) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not a valid name for a capability: use lower-case letters, digits and dashes");
        }
    }

    /** Of a system that has this operation of its own, for the fault {@code admin}. */
    public static Capability ofOperation(String operation) {
        return new Capability("admin-" + operation);
    }

    @Override
    public String toString() {
        return name;
    }
}
