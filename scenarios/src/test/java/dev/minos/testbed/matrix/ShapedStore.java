package dev.minos.testbed.matrix;

import dev.minos.fault.Cluster;
import dev.minos.fault.Effect;
import dev.minos.fault.Evidence;
import dev.minos.fault.Fault;
import dev.minos.history.Outcome;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.TraitNames;
import dev.minos.system.internal.spi.UnbreakableCluster;
import dev.minos.testing.Await;
import dev.minos.testing.harness.FakeSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Three nodes that report no leader. Any fault takes the first one away. */
final class ShapedStore extends FakeSystem implements BoundedLag {
    private static final String FIRST = "n1";
    private static final Duration FAILOVER = Duration.ofMillis(500);
    private static final Duration OUTAGE = Duration.ofMillis(2500);

    private final Shape shape;
    private final Promises promises;
    private final Map<String, String> values = new HashMap<>();
    /** When the writes of each key were refused at each node, while the key's owner was away. */
    private final Map<List<String>, List<Long>> refusals = new HashMap<>();

    /** When a write, and when a read, last succeeded. */
    private final Map<String, Long> servedNanos = new HashMap<>();
    /** When each key was first refused since its last write. */
    private final Map<String, Long> refusedNanos = new HashMap<>();

    private long startedNanos;
    private long longestOutageNanos;
    private boolean isAway;
    private boolean hasReturned;
    private boolean isReplaced;
    private boolean hasFirstWrittenAgain;
    private boolean hasFirstShownTheFreeze;
    private int writesSinceFailover;

    ShapedStore(Shape shape, Promises promises) {
        super("shaped", 3);
        this.shape = shape;
        this.promises = promises;
    }

    private String owner(String key, String asked) {
        String usual = shape == Shape.LEADERLESS
                ? asked
                : shape.isSharded() ? nodes().get(Math.floorMod(key.hashCode(), 3)) : FIRST;
        return isReplaced && usual.equals(FIRST) ? "n2" : usual;
    }

    private synchronized Reply reply(String node, Request request) {
        if (isAway && shape.failsOver() && hasRefusedAKeyFor(FAILOVER)) {
            values.keySet()
                    .removeIf(key -> shape == Shape.SHARDS_WITH_EMPTY_REPLICAS
                            && owner(key, node).equals(FIRST));
            isReplaced = true;
        }
        String owner = owner(request.key(), node);
        if (isAway && (node.equals(FIRST) || owner.equals(FIRST))) {
            if (request.changes()) {
                refusals.computeIfAbsent(List.of(request.key(), node), first -> new ArrayList<>())
                        .add(System.nanoTime());
            }
            return Reply.fail("connection refused", null);
        }
        if (shape == Shape.UNROUTED_SHARDS_WITH_REPLICAS && !owner.equals(node)) {
            return Reply.fail("kept by " + owner, node);
        }
        if (!(request instanceof Request.Write write)) {
            return Reply.ok(values.get(request.key()), -1, owner);
        }
        if (shape == Shape.SHARDS_THAT_FREEZE
                && hasReturned
                && owner.equals(FIRST)
                && !write.key().startsWith("final-")) {
            hasFirstShownTheFreeze |=
                    hasFirstWrittenAgain && node.equals(FIRST) && write.key().startsWith("k");
            return Reply.fail("read-only", owner);
        }
        hasFirstWrittenAgain |= hasReturned && node.equals(FIRST);
        writesSinceFailover += isReplaced ? 1 : 0;
        values.put(write.key(), write.value());
        return Reply.ok(null, -1, owner);
    }

    /** A key has stalled only if every node that takes writes refuses it, and that includes a node which has returned. */
    @Override
    public synchronized boolean needsTraffic() {
        return shape == Shape.SHARDS_THAT_FREEZE && !hasFirstShownTheFreeze;
    }

    @Override
    public synchronized void start(Duration patience) {
        startedNanos = System.nanoTime();
    }

    @Override
    protected synchronized Reply serve(String node, Request request) {
        Reply reply = reply(node, request);
        long now = System.nanoTime();
        long since = Math.min(
                servedNanos.getOrDefault(request.f(), startedNanos), refusedNanos.getOrDefault(request.key(), now));
        longestOutageNanos = Math.max(longestOutageNanos, now - since);
        boolean isServed = reply.outcome() == Outcome.OK || !shape.goesOn();
        if (isServed) {
            servedNanos.put(request.f(), now);
        }
        if (request.changes() && isServed) {
            refusedNanos.remove(request.key());
        } else if (request.changes() && request.key().startsWith("k")) {
            refusedNanos.putIfAbsent(request.key(), now);
        }
        return reply;
    }

    /**
     * The longest time in which no write or no read succeeded, or in which a key of the workload was refused. A shape that
     * does not go on refuses by design, so only its times without requests count.
     */
    synchronized Duration longestOutage() {
        return Duration.ofNanos(longestOutageNanos);
    }

    /** So that nobody looks for its processes. */
    @Override
    public boolean isExternal() {
        return true;
    }

    @Override
    public Cluster cluster() {
        return new UnbreakableCluster(nodes(), "it has no processes") {
            @Override
            public Effect effect(Fault fault) {
                return new Absence();
            }
        };
    }

    @Override
    public List<ReadMode> readModes() {
        return ReadMode.STANDARD.subList(0, 1);
    }

    @Override
    public Set<Capability> capabilities() {
        Set<Capability> all = new HashSet<>(TraitNames.of(promises));
        if (shape.isSharded()) {
            all.add(Capability.SHARDED);
        }
        return all;
    }

    @Override
    public Duration longestLag() {
        return Duration.ofMillis(shape.isWrong() ? 10 : 30_000);
    }

    /** The first refusal may precede the fault's entry in the log, so it does not count. */
    private boolean hasRefusedAKeyFor(Duration time) {
        return refusals.keySet().stream()
                .anyMatch(one -> Stream.of("n2", "n3")
                        .map(node -> refusals.getOrDefault(List.of(one.get(0), node), List.of()))
                        .allMatch(nanos ->
                                nanos.size() > 3 && nanos.get(nanos.size() - 1) - nanos.get(1) > time.toNanos()));
    }

    private synchronized boolean haveClientsSeenTheShape() {
        return shape.failsOver() ? writesSinceFailover >= 30 : shape == Shape.LEADERLESS || hasRefusedAKeyFor(OUTAGE);
    }

    private synchronized void away(boolean now) {
        hasReturned = !now;
        isAway = now;
    }

    private final class Absence implements Effect {
        @Override
        public List<String> nodes() {
            return List.of(FIRST);
        }

        @Override
        public void install() {
            away(true);
        }

        @Override
        public Evidence installed() {
            return new Evidence(true, new TreeMap<>());
        }

        @Override
        public void undo() {
            Await.until("the clients have seen the outage or the failover", ShapedStore.this::haveClientsSeenTheShape);
            away(false);
        }

        @Override
        public Evidence undone() {
            return installed();
        }
    }
}
