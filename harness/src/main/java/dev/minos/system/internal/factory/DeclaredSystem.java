package dev.minos.system.internal.factory;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.system.Capability;
import dev.minos.system.EventStream;
import dev.minos.system.LogRules;
import dev.minos.system.NodeStatus;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemFactory;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.UnexplainedResponses;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A cluster that reports its factory's read modes and capabilities, so that a class declares them only once. */
public final class DeclaredSystem implements SystemUnderTest {
    private final SystemUnderTest system;
    private final List<ReadMode> readModes;
    private final Set<Capability> capabilities;

    private DeclaredSystem(SystemUnderTest system, SystemFactory factory) {
        this.system = system;
        this.readModes = List.copyOf(factory.readModes());
        this.capabilities = Set.copyOf(factory.capabilities());
    }

    /** The cluster itself if it already agrees with its factory. */
    public static SystemUnderTest of(SystemUnderTest system, SystemFactory factory) {
        boolean agrees = system.readModes().equals(factory.readModes())
                && system.capabilities().equals(factory.capabilities());
        return agrees ? system : new DeclaredSystem(system, factory);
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
        return readModes;
    }

    @Override
    public Set<Capability> capabilities() {
        return capabilities;
    }

    @Override
    public boolean showsReplicas() {
        return system.showsReplicas()
                && ReadMode.withRole(readModes, ReadMode.Role.NODE_LOCAL).isPresent();
    }

    @Override
    public void start(Duration patience) throws IOException, InterruptedException {
        system.start(patience);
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
    public void fetchLogs() throws IOException {
        system.fetchLogs();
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
    public SystemClient client(String node, Duration timeout) {
        return system.client(node, timeout);
    }

    @Override
    public EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        return system.watch(node, prefix, cursor, patience);
    }

    @Override
    public long watchHistory() {
        return system.watchHistory();
    }

    @Override
    public NodeStatus status(String node) throws IOException {
        return system.status(node);
    }

    @Override
    public void close() throws IOException {
        system.close();
    }
}
