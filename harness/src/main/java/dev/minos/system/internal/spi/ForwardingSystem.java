package dev.minos.system.internal.spi;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.system.Capability;
import dev.minos.system.EventStream;
import dev.minos.system.LogRules;
import dev.minos.system.NodeStatus;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A system that passes every call on to another one; a subclass overrides what it changes. */
public abstract class ForwardingSystem implements SystemUnderTest {
    private final SystemUnderTest system;

    protected ForwardingSystem(SystemUnderTest system) {
        this.system = system;
    }

    /** The system, or one that it wraps, as an optional interface such as {@link FigureSource}. Replaces {@code instanceof}. */
    public static <T> Optional<T> find(SystemUnderTest system, Class<T> type) {
        if (type.isInstance(system)) {
            return Optional.of(type.cast(system));
        }
        return system instanceof ForwardingSystem wrapper ? find(wrapper.system, type) : Optional.empty();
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
    public boolean isExternal() {
        return system.isExternal();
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
