package dev.minos.drivers.zookeeper;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.Routing;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A ZooKeeper ensemble.
 *
 * @param barriers by the name of the read mode
 * @param parent the znode under which a run creates its own
 * @param auth credentials by scheme
 * @param location file and line of {@code requests}
 */
record ZooKeeperDriver(
        List<ReadMode> modes,
        Routing routing,
        Map<String, Barrier> barriers,
        String parent,
        Map<String, String> auth,
        ZooKeeperErrors errors,
        String location)
        implements Driver {
    /** What precedes a read, which a server always serves from its own replica. */
    enum Barrier {
        NOTHING,
        /** Catches up with the server's leader, which does not confirm that it still leads. */
        SYNC,
        /** A write that changes nothing, which a quorum must acknowledge. */
        WRITE;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    ZooKeeperDriver {
        modes = List.copyOf(modes);
        barriers = Map.copyOf(barriers);
        auth = Map.copyOf(auth);
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.CAS, Capability.DELETE, Capability.RANGE, Capability.TRANSACTIONS, Capability.LEADER);
    }

    @Override
    public boolean creates() {
        return true;
    }

    @Override
    public Connector connect(Nodes nodes) {
        return new ZooKeeperConnector(this, nodes);
    }

    /** Without the credentials. */
    @Override
    public String toString() {
        return "zookeeper (" + location + ")";
    }
}
