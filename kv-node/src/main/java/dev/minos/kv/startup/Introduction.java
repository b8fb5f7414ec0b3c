package dev.minos.kv.startup;

import dev.minos.kv.KvNode.StartException;
import dev.minos.kv.NodeConfig;
import dev.minos.kv.cluster.Founding;
import dev.minos.kv.http.PeerHttp;
import dev.minos.kv.http.PeerHttp.Identity;
import dev.minos.kv.identity.Identities;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.support.Daemons;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node that lost its disk from coming back under its old id: it has forgotten whom it voted for and what it
 * acknowledged, and could help to elect a leader that lacks acknowledged writes (Raft §5.2, §5.4).
 *
 * <p>A disk gets a random incarnation at its first start. Before it takes part in anything, its node asks the others:
 * <ol>
 *   <li>Whoever knows the id under another incarnation ends it: the start is refused. (Not so who comes with --join under
 *       the id of a member that was removed: nothing that it promised as a member counts any more.)
 *   <li>If no node that answers holds data, the cluster is being started. The node goes on once {@link Founding} allows it and,
 *       itself included, a majority is there. So a static cluster starts although a minority of it is down.
 *   <li>If somebody holds data, a majority <em>without</em> this node must have answered (or all others, where they are
 *       fewer): an empty disk may come to a cluster that works without it, but must not be what makes one with data work
 *       again.
 * </ol>
 * Only then it lets those who answered record its incarnation, and starts. Recorded by a majority less one of the others,
 * asked of a majority of the others: the two sets share a node, so (3) sees what an earlier life recorded. While the node
 * runs it goes on until every member has recorded it.
 *
 * <p>What this cannot see: the id took part while those who answer now had never been started, and all who know of it are
 * down. Nobody there could tell that from a first start.
 *
 * <p>The answers also decide which cluster the disk belongs to: see {@link ClusterAdmission}.
 */
public final class Introduction implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Introduction.class);
    private static final Duration PATIENCE_OF_JOINERS = Duration.ofMinutes(1);
    private static final long REMOVAL_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long PAUSE_MILLIS = 100;
    private static final long TELL_NANOS = Duration.ofSeconds(10).toNanos();

    private final String id;
    private final String incarnation;
    private final int groups;
    private final Identities identities;
    private final PeerHttp peers;
    /** Whether this node comes to be added to a cluster of which it is no member. */
    private final boolean joins;

    private final HostCheck host;
    private final ClusterAdmission cluster;
    private final Founding founding;
    private final Set<String> told = new HashSet<>();
    private final Set<String> disputed = new HashSet<>();
    /** Members that responded, but could not record this node. */
    private final Set<String> failing = new HashSet<>();
    /** Members at some time while this node ran. */
    private final Set<String> once = new HashSet<>();

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("minos-introduction"));

    public Introduction(
            NodeConfig config,
            DataDirectory data,
            Identities identities,
            PeerHttp peers,
            ClusterAdmission cluster,
            Founding founding) {
        this.founding = founding;
        this.cluster = cluster;
        this.joins = !config.join().isEmpty();
        this.host = new HostCheck(config.self(), data, peers);
        this.id = config.self().id();
        this.incarnation = data.incarnation();
        this.groups = data.groups();
        this.identities = identities;
        this.peers = peers;
    }

    /** This disk cannot take part, in one sentence. */
    public static final class RefusedException extends Exception {
        private static final long serialVersionUID = 1;

        private final boolean forGood;

        public RefusedException(boolean forGood, String message) {
            super(message);
            this.forGood = forGood;
        }

        /** Whether this disk can never have the id. Otherwise it stays the same disk: others may know it already. */
        public boolean isForGood() {
            return forGood;
        }
    }

    /** Waits, as long as it takes, until the others of a static list have let this disk in. */
    public void toPeers(List<Peer> all) throws RefusedException, StartException, IOException, InterruptedException {
        Map<String, String> others = new HashMap<>();
        int size = 0;
        for (Peer peer : all) {
            // Listeners elect nobody.
            size += peer.part() == Peer.Part.VOTER ? 1 : 0;
            if (!peer.id().equals(id) && peer.part() == Peer.Part.VOTER) {
                others.put(peer.id(), Peer.hostAndPort(reached(peer)));
            }
        }
        if (others.isEmpty()) {
            cluster.settleRestoreIndex(Map.of(), id, 1);
        }
        long lastTold = System.nanoTime();
        if (founding.isAwaited()) {
            log.info(Founding.ADVICE);
        }
        while (others.isEmpty() ? founding.isAwaited() : !isLetIn(others, size)) {
            if (System.nanoTime() - lastTold > TELL_NANOS) {
                lastTold = System.nanoTime();
                log.atInfo()
                        .addKeyValue("others", others.keySet())
                        .log(
                                founding.isAwaited()
                                        ? Founding.ADVICE
                                        : "an empty disk waits until enough of the others answer");
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    /** Waits until the members of a running cluster have let this disk in; false after a minute. */
    public boolean toCluster(List<InetSocketAddress> addresses, List<Peer> acquaintances)
            throws RefusedException, StartException, IOException, InterruptedException {
        long began = System.nanoTime();
        while (System.nanoTime() - began < PATIENCE_OF_JOINERS.toNanos()) {
            for (InetSocketAddress address : addresses) {
                Map<String, String> others = membersAt(address, acquaintances);
                boolean isMember = others.remove(id) != null;
                try {
                    if (!others.isEmpty() && isLetIn(others, others.size() + (isMember ? 1 : 0))) {
                        return true;
                    }
                } catch (RefusedException e) {
                    // Where it has just been removed, not everybody may know yet.
                    if (System.nanoTime() - began > REMOVAL_NANOS) {
                        throw e;
                    }
                }
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        return false;
    }

    /** Applies the {@link HostCheck} to a disk that has been let in before, and joins again. It asks each member once. */
    public void checkHost(List<InetSocketAddress> addresses, List<Peer> acquaintances)
            throws StartException, IOException {
        for (InetSocketAddress address : addresses) {
            Map<String, String> members = membersAt(address, acquaintances);
            if (!members.isEmpty()) {
                members.remove(id);
                host.require(ask(members, peers::identity, (other, e) -> log.debug("{} did not respond", other, e)));
                return;
            }
        }
    }

    private static InetSocketAddress reached(Peer peer) {
        InetSocketAddress inner = peer.inner();
        return inner == null ? Objects.requireNonNull(peer.http()) : inner;
    }

    private Map<String, String> membersAt(InetSocketAddress address, List<Peer> acquaintances) {
        try {
            Map<String, String> members = new HashMap<>(
                    peers.identity(Peer.hostAndPort(address)).join().members());
            acquaintances.forEach(peer -> members.replace(peer.id(), Peer.hostAndPort(reached(peer))));
            return members;
        } catch (CompletionException e) {
            return new HashMap<>();
        }
    }

    /** @param size of the whole cluster, this node included where it is a member */
    private boolean isLetIn(Map<String, String> others, int size) throws RefusedException, StartException, IOException {
        Map<String, Identity> answers =
                ask(others, peers::identity, (other, e) -> log.debug("{} did not respond", other, e));
        if (joins && isRefusedByOldNews(answers.values(), others.size())) {
            return false;
        }
        answers = cluster.usable(answers);
        host.require(answers);
        boolean isData = false;
        for (Map.Entry<String, Identity> answered : answers.entrySet()) {
            requireFree(answered.getValue());
            requireSameGroups(answered.getKey(), answered.getValue().groups());
            isData |= answered.getValue().data() && !ClusterAdmission.isJustRestored(answered.getValue());
        }
        if (!isData && founding.isAwaited()) {
            return false;
        }
        // A list of peers has this node too, also if it is still to be added.
        boolean isOutsider = !answers.isEmpty() && answers.values().stream().allMatch(this::isRemoved);
        int majority = (isOutsider ? others.size() : size) / 2 + 1;
        // Never none: a listener that has not met its only voter would not trust that voter's disk later.
        int needed = Math.max(1, Math.min(isData ? majority : majority - 1, others.size()));
        if (answers.size() < needed || !cluster.settleRestoreIndex(answers, size > others.size() ? id : null, size)) {
            return false;
        }
        Map<String, String> willing = new HashMap<>(others);
        willing.keySet().retainAll(answers.keySet());
        Map<String, Identity> recorded =
                ask(willing, address -> peers.introduce(address, id, incarnation), this::notRecorded);
        for (Identity answer : recorded.values()) {
            requireFree(answer);
            identities.learn(answer.identities());
        }
        told.addAll(recorded.keySet());
        if (recorded.size() < needed) {
            return false;
        }
        cluster.admittedBy(answers.values());
        return true;
    }

    private void notRecorded(String member, CompletionException failure) {
        if (failing.add(member)) {
            log.atWarn()
                    .addKeyValue("member", member)
                    .addKeyValue("reason", failure.getMessage())
                    .log("a member did not record this node's id; retrying");
        }
    }

    /** Whoever was away while this id was removed, or is only starting, will hear of it; the others have, if it is so. */
    private boolean isRefusedByOldNews(Collection<Identity> answers, int others) {
        long refusals = answers.stream().filter(this::refuses).count();
        return refusals > 0 && 2 * refusals <= others;
    }

    private boolean refuses(Identity answer) {
        boolean isOthers = !answer.identities().getOrDefault(id, incarnation).equals(incarnation);
        return isOthers && !(joins && isRemoved(answer));
    }

    private void requireFree(Identity answer) throws RefusedException {
        if (refuses(answer)) {
            throw new RefusedException(
                    true,
                    "the id " + id
                            + " belongs to another disk of this cluster, and this one is empty: is the volume mounted?"
                            + " If that disk is lost, so are its votes and writes: remove " + id
                            + " from the cluster, then start this node with --join");
        }
    }

    /** Nodes that share the keys otherwise would look for the same key in different groups, and find different values. */
    private void requireSameGroups(String other, int theirs) throws RefusedException {
        // Older releases do not say it (0), and whoever joins is told by the leader.
        if (!joins && theirs != 0 && theirs != groups) {
            throw new RefusedException(
                    false,
                    "this node has --groups " + groups + " and " + other + " has --groups " + theirs
                            + ": give all nodes of a cluster the same number");
        }
    }

    /** It is no member any more: nothing that it promised as one counts. */
    private boolean isRemoved(Identity answer) {
        return !answer.members().isEmpty() && !answer.members().containsKey(id);
    }

    private interface Question {
        CompletableFuture<Identity> to(String address);
    }

    /** Asks all at once; who does not answer in time is left out. */
    private static Map<String, Identity> ask(
            Map<String, String> others, Question question, BiConsumer<String, CompletionException> failed) {
        Map<String, CompletableFuture<Identity>> asked = new HashMap<>();
        others.forEach((other, address) -> asked.put(other, question.to(address)));
        Map<String, Identity> answers = new HashMap<>();
        asked.forEach((other, answer) -> {
            try {
                answers.put(other, answer.join());
            } catch (CompletionException e) {
                failed.accept(other, e);
            }
        });
        return answers;
    }

    /**
     * From now on tells every member that has not recorded this incarnation yet, and forgets those that are removed.
     *
     * @param members where each is reached, this node included
     */
    public void keepTelling(Supplier<Map<String, String>> members) {
        timer.scheduleWithFixedDelay(() -> tell(members.get()), 1, 1, TimeUnit.SECONDS);
    }

    private void tell(Map<String, String> members) {
        try {
            members.keySet().forEach(once::add);
            for (String gone : List.copyOf(once)) {
                if (!members.isEmpty() && !members.containsKey(gone)) {
                    once.remove(gone);
                    told.remove(gone);
                    identities.forget(gone);
                }
            }
            for (Map.Entry<String, String> member : members.entrySet()) {
                if (!member.getKey().equals(id) && (!told.contains(member.getKey()) || cluster.lacksIdentity())) {
                    tell(member.getKey(), member.getValue());
                }
            }
        } catch (IOException | RuntimeException e) {
            log.atWarn().addKeyValue("reason", e.toString()).log("identities cannot be recorded");
        }
    }

    private void tell(String member, String address) throws IOException {
        try {
            // The address may be another cluster's by now, and disks are what a node without an identity trusts.
            if (!cluster.recognize(peers.identity(address).join()) || told.contains(member)) {
                return;
            }
            Identity answer = peers.introduce(address, id, incarnation).join();
            identities.learn(answer.identities());
            if (answer.identities().getOrDefault(id, "").equals(incarnation)) {
                told.add(member);
            } else if (disputed.add(member)) {
                // Who joins has been let in by a majority: this one was away, and will learn of it.
                (joins ? log.atWarn() : log.atError())
                        .addKeyValue("by", member)
                        .log("another disk is known under this node's id");
            }
        } catch (CompletionException e) {
            log.debug("{} did not respond; retrying in a second", member, e);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
