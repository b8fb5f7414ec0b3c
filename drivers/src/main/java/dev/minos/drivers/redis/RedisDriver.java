package dev.minos.drivers.redis;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.Nodes;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store that speaks RESP.
 *
 * @param greeting sent on every new connection to a server
 * @param sentinel null if the servers themselves are asked for the primary
 * @param join sent once to every node but the first
 * @param setup sent once to the primary, when the cluster serves
 * @param location file and line of {@code connect}, or of the start of the file
 */
record RedisDriver(
        List<RedisCommand> greeting,
        Primary primary,
        @Nullable Sentinel sentinel,
        Commands join,
        Commands setup,
        RedisRequests requests,
        RedisErrors errors,
        String location)
        implements Driver {
    RedisDriver {
        greeting = List.copyOf(greeting);
    }

    /** The values of {@code primary}. */
    enum Primary {
        ROLE,
        SENTINEL,
        CLUSTER,
        NONE
    }

    /** Whether one node takes all writes. */
    boolean hasPrimary() {
        return primary == Primary.ROLE || primary == Primary.SENTINEL;
    }

    /**
     * The Sentinel of each node.
     *
     * @param name under which it monitors the primary
     * @param addresses by node, for an external cluster; otherwise empty, and it listens on the named port
     */
    record Sentinel(
            @Nullable String name, String port, Map<String, InetSocketAddress> addresses, List<RedisCommand> greeting) {
        Sentinel {
            addresses = Map.copyOf(addresses);
            greeting = List.copyOf(greeting);
        }

        boolean isExternal() {
            return !addresses.isEmpty();
        }

        InetSocketAddress address(Nodes nodes, String node) {
            InetSocketAddress address = addresses.get(node);
            return address != null ? address : nodes.address(node, port);
        }
    }

    @Override
    public List<ReadMode> modes() {
        return requests.modes();
    }

    @Override
    public Set<Capability> capabilities() {
        Set<Capability> capabilities = new HashSet<>(requests.capabilities());
        if (hasPrimary()) {
            capabilities.add(Capability.LEADER);
        }
        return capabilities;
    }

    @Override
    public Set<String> repeatableWrites() {
        return requests.repeatable();
    }

    @Override
    public boolean creates() {
        return requests.create() != null;
    }

    @Override
    public boolean joins() {
        return !join.lines().isEmpty();
    }

    @Override
    public Set<String> placeholders() {
        return Stream.concat(join.lines().stream(), setup.lines().stream())
                .flatMap(line -> line.placeholders().stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Connector connect(Nodes nodes) {
        return new RedisConnector(this, nodes);
    }
}
