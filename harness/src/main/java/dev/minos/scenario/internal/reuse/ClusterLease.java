package dev.minos.scenario.internal.reuse;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.system.Capability;
import dev.minos.system.EventStream;
import dev.minos.system.LogRules;
import dev.minos.system.NodeStatus;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.UnexplainedResponses;
import dev.minos.system.internal.preflight.DescriptionMismatchException;
import dev.minos.system.internal.preflight.Preflight;
import dev.minos.system.internal.preflight.Probeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One scenario's view of a {@link SharedCluster}: its own keys and its own logs. Closing it leaves the nodes running. */
class ClusterLease implements SystemUnderTest {
    private final SystemUnderTest system;
    private final List<LogSplitter> logs;
    /** Of the scenario among those on this cluster, from 1. */
    private final int number;

    private ClusterLease(SystemUnderTest system, List<LogSplitter> logs, int number) {
        this.system = system;
        this.logs = logs;
        this.number = number;
    }

    static SystemUnderTest of(SystemUnderTest system, List<LogSplitter> logs, int number) {
        return system instanceof Probeable probeable
                ? new Described(system, logs, number, probeable)
                : new ClusterLease(system, logs, number);
    }

    /** A described system stays recognizable as one. */
    private static final class Described extends ClusterLease implements Probeable {
        private final Probeable probeable;

        Described(SystemUnderTest system, List<LogSplitter> logs, int number, Probeable probeable) {
            super(system, logs, number);
            this.probeable = probeable;
        }

        @Override
        public boolean preflight(Preflight.Listener listener, BooleanSupplier stopped)
                throws DescriptionMismatchException {
            return probeable.preflight(listener, stopped);
        }
    }

    @Override
    public void start(Duration patience) throws IOException, InterruptedException {
        if (number == 1) {
            system.start(patience);
        }
    }

    @Override
    public SystemClient client(String node, Duration timeout) {
        SystemClient client = system.client(node, timeout);
        return number == 1 ? client : new PrefixedClient(client, "s" + number + "-");
    }

    @Override
    public EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        throw new IOException("a shared cluster does not support watches");
    }

    @Override
    public void fetchLogs() throws IOException {
        system.fetchLogs();
        for (LogSplitter log : logs) {
            log.flush();
        }
    }

    @Override
    public void close() {}

    @Override
    public NodeStatus status(String node) throws IOException {
        return system.status(node);
    }

    @Override
    public String name() {
        return system.name();
    }

    @Override
    public String networkKind() {
        return system.networkKind();
    }

    @Override
    public List<String> nodes() {
        return system.nodes();
    }

    @Override
    public List<String> members() {
        return system.members();
    }

    @Override
    public List<String> voters() {
        return system.voters();
    }

    @Override
    public List<ReadMode> readModes() {
        return system.readModes();
    }

    @Override
    public Set<Capability> capabilities() {
        return system.capabilities();
    }

    @Override
    public boolean showsReplicas() {
        return system.showsReplicas();
    }

    @Override
    public boolean isReady() {
        return system.isReady();
    }

    @Override
    public String states() {
        return system.states();
    }

    @Override
    public List<NodeProcess.Exit> crashes() {
        return system.crashes();
    }

    @Override
    public @Nullable String loss() {
        return system.loss();
    }

    @Override
    public List<UnexplainedResponses> unexplained() {
        return system.unexplained();
    }

    @Override
    public LogRules logRules() {
        return system.logRules();
    }

    @Override
    public Cluster cluster() {
        return system.cluster();
    }

    @Override
    public long watchHistory() {
        return system.watchHistory();
    }
}
