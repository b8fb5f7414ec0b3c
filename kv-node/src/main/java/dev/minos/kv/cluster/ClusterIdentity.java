package dev.minos.kv.cluster;

import dev.minos.kv.identity.Identities;
import dev.minos.kv.security.Tls;
import dev.minos.kv.support.RareWarning;
import dev.minos.kv.support.Reasons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster that this node belongs to, and the rule for which Raft requests it accepts. Any thread.
 *
 * <p>The identity is a random UUID that the cluster commits to the log of group 0 once no member runs a format 1 build.
 * A node keeps the first identity that it learns, and then accepts only requests stamped with it.
 *
 * <p>A node without an identity (new, restored, or migrated from format 1) cannot trust names, since most clusters have an
 * {@code n1}. It trusts incarnations: the random disk ids that members exchanged when they first met. It accepts a stamped
 * request only from a disk that it knows, and adopts that disk's identity. An unstamped request comes from a format 1
 * build, which proves nothing; a rolling upgrade needs it, so it is accepted under the name of a known node that has not
 * been seen to run format 2.
 */
public final class ClusterIdentity {
    private static final Logger log = LoggerFactory.getLogger(ClusterIdentity.class);

    /** Members learn the identity one after the other; their requests from just before that are still in flight. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final String self;
    private final String incarnation;
    private final String http;
    private final @Nullable Identities disks;
    private final ClusterRecord record;
    private final Set<String> vouched = ConcurrentHashMap.newKeySet();
    /** By id, the last disk that ran format 2. After a removal the id may pass to a disk of format 1. */
    private final Map<String, String> upgraded = new ConcurrentHashMap<>();

    private final Map<String, String> httpAddresses = new ConcurrentHashMap<>();
    private final RareWarning unrecorded = new RareWarning(ClusterIdentity.class, "identities cannot be recorded");
    private volatile Own own;
    private volatile long graceEndNanos = System.nanoTime();

    /** This node's stamp, encoded once. */
    private record Own(Stamp stamp, UnknownFieldSet encoded) {
        Own(Stamp stamp) {
            this(stamp, stamp.encode());
        }
    }

    /**
     * @param http where clients reach this node; empty when they cannot
     * @param disks the incarnations that this node knows; null to trust any until it has an identity
     */
    public ClusterIdentity(
            String self, String incarnation, String http, @Nullable Identities disks, ClusterRecord record) {
        this.self = self;
        this.incarnation = incarnation;
        this.http = http;
        this.disks = disks;
        this.record = record;
        this.own = new Own(new Stamp(record.cluster(), incarnation, http, BuildVersion.FORMAT, record.usedFormat()));
    }

    /** For a Raft server that is embedded without a node directory. */
    public static ClusterIdentity inMemory(String self, String http) {
        return new ClusterIdentity(self, UUID.randomUUID().toString(), http, null, new MemoryRecord());
    }

    /** Null until it is known. */
    public @Nullable UUID id() {
        return own.stamp().cluster();
    }

    public ClusterRecord record() {
        return record;
    }

    /** Keeps an identity for good; false when this node has another one. */
    public synchronized boolean adopt(UUID cluster) {
        if (id() == null) {
            try {
                record.recordCluster(cluster);
            } catch (IOException e) {
                throw new UncheckedIOException("the cluster's identity cannot be recorded: " + e.getMessage(), e);
            }
            graceEndNanos = System.nanoTime() + GRACE.toNanos();
            own = new Own(new Stamp(cluster, incarnation, http, BuildVersion.FORMAT, usedFormat()));
            log.atInfo().addKeyValue("cluster", cluster).log("cluster identity recorded");
        }
        return cluster.equals(id());
    }

    /** The newest format from 3 on for which the cluster has shut out older builds, or 0. It never decreases. */
    public int usedFormat() {
        return own.stamp().used();
    }

    /** From here on this node's stamps tell the others, so every node knows before it receives a command of the format. */
    public synchronized void useFormat(int format) {
        if (format > usedFormat() && format <= BuildVersion.FORMAT) {
            try {
                record.recordFormat(format);
            } catch (IOException e) {
                throw new UncheckedIOException("the cluster's format cannot be recorded: " + e.getMessage(), e);
            }
            own = new Own(new Stamp(id(), incarnation, http, BuildVersion.FORMAT, format));
        }
    }

    /** The newest format whose log commands may be proposed. */
    public int format() {
        Stamp stamp = own.stamp();
        return stamp.cluster() == null ? 1 : Math.max(2, stamp.used());
    }

    /** A format 1 build or its data is part of this cluster, so a member that is down may run that build. */
    public void endFounding() {
        try {
            if (record.isFounding()) {
                record.endFounding();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Trusts the disks that a node of this cluster knows, including members that joined while this node was down. */
    public void vouchFor(Collection<String> incarnations) {
        vouched.addAll(incarnations);
    }

    /** Whether this node knows one of these disks, other than its own. */
    public boolean knowsAny(Collection<String> incarnations) {
        return incarnations.stream().anyMatch(other -> !other.equals(incarnation) && knows(other));
    }

    /** The incarnation of this node's disk; null without a node directory, where it changes at each start. */
    public @Nullable String disk() {
        return disks == null ? null : incarnation;
    }

    /**
     * Whether a member in one of this node's lists is this node. An old list can have its id with an earlier disk, or with none,
     * which a disk that is joining cannot take for its own.
     */
    public boolean isThisDisk(RaftPeer member) {
        return member.getId().toString().equals(self)
                && (Disks.of(member) == null ? !record.isJoining() : Disks.allows(member, disk()));
    }

    /** The disk that has introduced itself under an id, or null. */
    public @Nullable String diskOf(String member) {
        return disks == null ? null : disks.all().get(member);
    }

    /**
     * Notes a member of the Raft configuration. Its disk may have replaced another while this node was down.
     */
    public void learnDisk(RaftPeer member) {
        String id = member.getId().toString();
        String disk = Disks.of(member);
        try {
            if (!id.equals(self) && !record.hasHadOthers()) {
                record.recordOthers();
            }
            if (disks != null && disk != null && !id.equals(self) && !disk.equals(diskOf(id))) {
                disks.forget(id);
                disks.record(id, disk);
            }
        } catch (IOException e) {
            unrecorded.log(Reasons.ofRootCause(e));
        }
    }

    /** Whether a member responds at a Raft address, with the disk that it is known by. It blocks for up to 3 s. */
    public boolean runsAt(String member, InetSocketAddress address, @Nullable Tls tls) {
        String disk = diskOf(member);
        return probe(member, address, tls)
                .filter(NodeDescription::holdsData)
                .filter(node -> disk == null
                        || (node.disk() == null ? node.incarnations().contains(disk) : disk.equals(node.disk())))
                .isPresent();
    }

    /** The disk that responds under an id of this cluster at a Raft address; null if none says so within 3 s. */
    public @Nullable String diskAt(String member, InetSocketAddress address, @Nullable Tls tls) {
        return member.equals(self)
                ? disk()
                : probe(member, address, tls).map(NodeDescription::disk).orElse(null);
    }

    private Optional<NodeDescription> probe(String member, InetSocketAddress address, @Nullable Tls tls) {
        try {
            return NodeProbe.ask(address, tls)
                    .filter(node -> node.id().equals(member) && Objects.equals(node.cluster(), id()));
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    /** Whether this node has never met another disk. */
    public boolean knowsNoOther() {
        return disks == null || disks.all().keySet().stream().allMatch(self::equals);
    }

    private boolean knows(String other) {
        return disks == null || vouched.contains(other) || disks.all().containsValue(other);
    }

    /** The HTTP address in a member's stamp, for a member that was added without one; null before it has sent any. */
    public @Nullable String httpAddress(String member) {
        return httpAddresses.get(member);
    }

    public RaftRpcRequestProto stamp(RaftRpcRequestProto request) {
        Own now = own;
        return request.toBuilder()
                .setRaftGroupId(now.stamp().toggleMask(request.getRaftGroupId()))
                .setUnknownFields(now.encoded())
                .build();
    }

    /** Why a stamped request is refused; null when it is accepted. */
    @Nullable
    String refusal(String sender, Stamp stamp) {
        UUID theirs = stamp.cluster();
        UUID ours = id();
        if (ours == null || theirs == null) {
            if (ours != null && System.nanoTime() - graceEndNanos >= 0) {
                return self + " belongs to cluster " + ours + ", and " + sender + " has no cluster identity";
            }
            if (!knows(stamp.incarnation())) {
                return self + " does not recognize the disk of " + sender + " as part of its cluster";
            }
        }
        if (theirs != null && !theirs.equals(ours) && !adopt(theirs)) {
            return self + " belongs to cluster " + id() + ", and " + sender + " to cluster " + theirs;
        }
        if (stamp.used() > BuildVersion.FORMAT) {
            return sender + " belongs to a cluster of format " + stamp.used() + ", and " + self
                    + " runs an older build";
        }
        useFormat(stamp.used());
        if (stamp.format() < usedFormat()) {
            return self + " belongs to a cluster of format " + usedFormat() + ", and " + sender
                    + " runs an older build";
        }
        upgraded.put(sender, stamp.incarnation());
        if (!stamp.http().isEmpty()) {
            httpAddresses.put(sender, stamp.http());
        }
        return null;
    }

    /** Why a request of a format 1 build is refused; null when it is accepted. */
    @Nullable
    String refusalOfUnstamped(String sender) {
        if (id() != null) {
            return self + " belongs to cluster " + id() + ", and " + sender
                    + " runs a build without cluster identities";
        }
        String disk = diskOf(sender);
        boolean isOld =
                disk == null ? knowsNoOther() && !upgraded.containsKey(sender) : !disk.equals(upgraded.get(sender));
        if (!isOld) {
            return self + " does not recognize " + sender + ", which runs an older build, as part of its cluster";
        }
        endFounding();
        return null;
    }

    NodeDescription describe() {
        Set<String> known = disks == null ? Set.of() : Set.copyOf(disks.all().values());
        return new NodeDescription(self, id(), http, record.holdsData(), known, BuildVersion.FORMAT, disk());
    }
}
