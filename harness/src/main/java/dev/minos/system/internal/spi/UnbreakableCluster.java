package dev.minos.system.internal.spi;

import dev.minos.fault.Cluster;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.language.Trouble;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A cluster with no process, directory or link that a fault could hit: it runs in the testbed's JVM, or elsewhere. */
public class UnbreakableCluster implements Cluster, Network {
    private final List<String> nodes;
    private final String obstacle;

    /** @param obstacle why no fault can be injected */
    public UnbreakableCluster(List<String> nodes, String obstacle) {
        this.nodes = nodes;
        this.obstacle = obstacle;
    }

    @Override
    public List<String> nodes() {
        return nodes;
    }

    @Override
    public @Nullable String leader() {
        return null;
    }

    @Override
    public boolean isUp(String node) {
        return true;
    }

    @Override
    public NodeProcess process(String node) {
        throw unsupported();
    }

    @Override
    public Path directory(String node) {
        throw unsupported();
    }

    @Override
    public Network network() {
        return this;
    }

    @Override
    public InetSocketAddress address(String from, String to) {
        throw unsupported();
    }

    @Override
    public boolean bears(Trouble trouble) {
        return false;
    }

    @Override
    public void impose(Rule rule) {
        throw unsupported();
    }

    @Override
    public void lift(Rule rule) {}

    @Override
    public Collection<Rule> rules() {
        return List.of();
    }

    @Override
    public Map<Link, Probe> probe(Set<Link> links, Duration patience) {
        throw unsupported();
    }

    @Override
    public Network.Traffic traffic(Link link) {
        return new Network.Traffic(link, 0);
    }

    @Override
    public void close() {}

    private UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException(obstacle);
    }
}
