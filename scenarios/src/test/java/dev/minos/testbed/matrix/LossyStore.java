package dev.minos.testbed.matrix;

import dev.minos.fault.Cluster;
import dev.minos.fault.Effect;
import dev.minos.fault.Evidence;
import dev.minos.fault.Fault;
import dev.minos.scenario.WorkloadKind;
import dev.minos.system.Capability;
import dev.minos.system.EventStream;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.TraitNames;
import dev.minos.system.internal.spi.UnbreakableCluster;
import dev.minos.testing.harness.FakeSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** A primary with a standby that got only the first few changes. Any fault makes the standby take over. */
final class LossyStore extends FakeSystem implements BoundedLag {
    private final Set<Capability> capabilities = new HashSet<>(Set.of(Capability.CAS));
    private final Thread setUp = Thread.currentThread();
    private final Versions standby = new Versions();
    private Versions primary = new Versions();
    private int toReplicate;
    private boolean invents;

    LossyStore(WorkloadKind kind, Promises promises, int toReplicate) {
        super("lossy", 3);
        this.toReplicate = toReplicate;
        capabilities.addAll(kind.needs());
        capabilities.addAll(TraitNames.of(promises));
    }

    /** After the failover, one read also returns a value that was never written. */
    synchronized LossyStore inventing() {
        invents = true;
        return this;
    }

    @Override
    public synchronized boolean needsTraffic() {
        return invents;
    }

    @Override
    protected synchronized Reply serve(String node, Request request) {
        if (primary.equals(standby)) {
            if (invents && request instanceof Request.Read) {
                invents = false;
                return Reply.ok("junk", -1, null);
            }
        } else if (request.changes() && (Thread.currentThread().equals(setUp) || toReplicate-- > 0)) {
            standby.serve(request, standby::latest);
        }
        return primary.serve(request, primary::latest);
    }

    private synchronized void failOver() {
        primary = standby;
    }

    private synchronized EventStream.Told after(String prefix, long index) throws IOException {
        return primary.events.stream()
                .filter(event -> event.version() > index && event.key().startsWith(prefix))
                .findFirst()
                .orElseThrow(() -> new IOException("the stream ended"));
    }

    @Override
    public EventStream watch(String node, String prefix, String cursor, Duration patience) {
        return new EventStream() {
            private long index = Long.parseLong(cursor);

            @Override
            public Told next(Duration wait) throws IOException {
                Told next = after(prefix, index);
                index = next.version();
                return next;
            }

            @Override
            public void close() {}
        };
    }

    /** So that the run does not look for its processes. */
    @Override
    public boolean isExternal() {
        return true;
    }

    @Override
    public Cluster cluster() {
        return new UnbreakableCluster(nodes(), "it has no processes") {
            @Override
            public Effect effect(Fault fault) {
                return new Failover();
            }
        };
    }

    @Override
    public List<ReadMode> readModes() {
        return List.of(new ReadMode(MatrixStore.MAIN, Guarantee.STRICT_SERIALIZABLE, ReadMode.Role.STRONGEST));
    }

    @Override
    public Set<Capability> capabilities() {
        return capabilities;
    }

    @Override
    public Duration longestLag() {
        return Duration.ofMillis(300);
    }

    private final class Failover implements Effect {
        @Override
        public List<String> nodes() {
            return List.of("n1");
        }

        @Override
        public void install() {
            failOver();
        }

        @Override
        public Evidence installed() {
            return new Evidence(true, new TreeMap<>());
        }

        @Override
        public void undo() {}

        @Override
        public Evidence undone() {
            return installed();
        }
    }
}
