package dev.minos.scenario.matrix;

import dev.minos.fault.Cluster;
import dev.minos.fault.Effect;
import dev.minos.fault.Evidence;
import dev.minos.fault.Fault;
import dev.minos.scenario.internal.verdict.MachineLoad;
import dev.minos.system.Capability;
import dev.minos.system.InProcessSystem;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.UnbreakableCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Three nodes that report no leader. Any fault takes the first one away. */
final class ShapedStore extends InProcessSystem implements MachineLoad.Irrelevant, BoundedLag {
    private static final String FIRST = "n1";
    private static final Duration FAILOVER = Duration.ofMillis(500);

    private final Shape shape;
    private final Promises promises;
    private final Map<String, String> values = new HashMap<>();
    private boolean isAway;
    private boolean hasReturned;
    private boolean isReplaced;
    private long awayNanos;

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

    private synchronized Reply serve(String node, Request request) {
        if (isAway && shape.failsOver() && System.nanoTime() - awayNanos > FAILOVER.toNanos()) {
            values.keySet()
                    .removeIf(key -> shape == Shape.SHARDS_WITH_EMPTY_REPLICAS
                            && owner(key, node).equals(FIRST));
            isReplaced = true;
        }
        String owner = owner(request.key(), node);
        if (isAway && (node.equals(FIRST) || owner.equals(FIRST))) {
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
            return Reply.fail("read-only", owner);
        }
        values.put(write.key(), write.value());
        return Reply.ok(null, -1, owner);
    }

    @Override
    public SystemClient client(String node, Duration timeout) {
        return new SystemClient() {
            @Override
            public Reply execute(Request request) {
                return serve(node, request);
            }

            @Override
            public void close() {}
        };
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
        Set<Capability> all = new HashSet<>(promises.restrictions());
        if (shape.isSharded()) {
            all.add(Capability.SHARDED);
        }
        return all;
    }

    @Override
    public Duration longestLag() {
        return Duration.ofMillis(shape.isWrong() ? 10 : 30_000);
    }

    private synchronized void away(boolean now) {
        hasReturned = !now;
        isAway = now;
        awayNanos = System.nanoTime();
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
            away(false);
        }

        @Override
        public Evidence undone() {
            return installed();
        }
    }
}
