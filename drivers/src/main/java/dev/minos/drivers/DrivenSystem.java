package dev.minos.drivers;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.DescribedCluster;
import dev.minos.drivers.driver.Endpoints;
import dev.minos.drivers.driver.StoreAccess;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.driver.WrittenKeys;
import dev.minos.drivers.external.ClusterObserver;
import dev.minos.drivers.external.ExternalFaults;
import dev.minos.drivers.launch.Statuses;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Effect;
import dev.minos.fault.Fault;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.system.Capability;
import dev.minos.system.NodeStatus;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemClient;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.internal.spi.Lifecycle;
import dev.minos.system.internal.spi.Lifecycle.Readiness;
import dev.minos.system.internal.spi.UnbreakableCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An external cluster that is already running: it gets requests, and only the faults for which its file has commands.
 * It may hold any data, including that of an earlier run, so each run has its own keys and deletes them at the end.
 */
public final class DrivenSystem extends UnbreakableCluster implements DescribedCluster {
    private final Lifecycle lifecycle = new Lifecycle(this::status);
    private final SystemDescription description;
    private final Connector connector;
    private final Statuses statuses;
    private final StoreAccess access;
    private final ExternalFaults faults;
    private final String prefix = "minos-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX) + "-";
    private final WrittenKeys written = new WrittenKeys();

    public DrivenSystem(SystemDescription description) {
        super(List.copyOf(description.endpoints().keySet()), "an external cluster has only the faults of its file");
        this.description = description;
        Endpoints endpoints = new Endpoints(
                description.endpoints(), description.ports().get(0).name(), prefix);
        this.connector = description.driver().connect(endpoints);
        this.access = description.access(connector, endpoints, written::remembering);
        this.statuses = description.statuses(connector, endpoints);
        this.faults = new ExternalFaults(description.faults(), new Store());
    }

    @Override
    public StoreAccess access() {
        return access;
    }

    @Override
    public String networkKind() {
        return description.hasFaultCommands() ? "commands" : "untouched";
    }

    @Override
    public boolean isExternal() {
        return true;
    }

    @Override
    public void start(Duration patience) throws IOException, InterruptedException {
        new Lifecycle.Startup(
                        () -> {},
                        () -> statuses.whileNotReady(nodes()),
                        () -> "The cluster is not ready: " + states() + "." + statuses.explain(nodes()))
                .await(this::isReady, System.nanoTime() + startWithin(patience).toNanos());
        connector.setUp();
    }

    @Override
    public boolean isReady() {
        return lifecycle.isReady(nodes(), Readiness.ANY_LEADER);
    }

    @Override
    public String states() {
        return lifecycle.states(nodes(), node -> node);
    }

    @Override
    public boolean isUp(String node) {
        return lifecycle.isUp(node);
    }

    @Override
    public NodeStatus status(String node) throws IOException {
        return statuses.of(node);
    }

    @Override
    public List<NodeProcess.Exit> crashes() {
        return List.of();
    }

    @Override
    public Cluster cluster() {
        return this;
    }

    @Override
    public @Nullable String leader() {
        return lifecycle.leader(
                nodes().stream().filter(node -> !faults.isDown(node)).toList());
    }

    @Override
    public Effect effect(Fault fault) throws CannotInjectException {
        return faults.effect(fault);
    }

    @Override
    public boolean bears(Trouble trouble) {
        return trouble instanceof Trouble.Cut && description.hasFaultCommands();
    }

    @Override
    public InetSocketAddress address(String from, String to) {
        return Objects.requireNonNull(description.endpoints().get(to), to);
    }

    /** Undoes the faults that are left, and deletes the run's keys if possible; the cluster keeps running. */
    @Override
    public void close() {
        try (access;
                statuses) {
            faults.close();
            if (description.driver().capabilities().contains(Capability.DELETE)) {
                written.delete(connector, nodes());
            }
        }
    }

    private final class Store implements ClusterObserver.Store {
        @Override
        public boolean responds(String node) {
            try {
                // A command 'ready' cannot tell a node that is down from one that does not serve.
                return status(node).ready() || description.checks().ready() == null;
            } catch (IOException e) {
                return false;
            }
        }

        @Override
        public boolean isUp(String node) {
            return DrivenSystem.this.isUp(node);
        }

        @Override
        public List<ReadMode> readModes() {
            return description.readModes();
        }

        @Override
        public SystemClient probe(String node, Duration timeout) {
            // Not routed to the primary: the question is what this node has.
            return written.remembering(connector.client(node, timeout, new UnexplainedTally()));
        }
    }
}
