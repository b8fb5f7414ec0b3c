package dev.minos.system;

import dev.minos.fault.Need;
import dev.minos.fault.internal.namespace.Carrier;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.system.hosts.HostsFile;
import dev.minos.system.internal.host.Means;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a cluster.
 *
 * @param needs what faults must be able to break beside processes and links
 * @param network what joins the nodes; packets only inside namespaces
 * @param capture gets all packets between the nodes, as pcap; only where the network is one of packets; or null
 * @param hosts what the nodes run on, where that is not this machine; or null
 */
public record Rig(
        Set<Need> needs,
        Wiring.Kind network,
        @Nullable Path capture,
        @Nullable HostsFile hosts) {
    public Rig {
        needs = Set.copyOf(needs);
        if ((network == Wiring.Kind.HOSTS) != (hosts != null)) {
            throw new IllegalArgumentException("hosts and the 'hosts' network must be given together");
        }
    }

    /** Returns an environment with ordinary disks, real clocks, no packet capture, and the network of this testbed. */
    public static Rig plain() {
        return new Rig(Set.of(), NamespaceTestbed.inside() ? Wiring.Kind.NAMESPACE : Wiring.Kind.PROXY, null, null);
    }

    /** Returns the environment for faults with these needs. Proxies work everywhere, inside namespaces, too. */
    public static Rig of(Set<Need> needs) {
        boolean packets =
                NamespaceTestbed.inside() && Means.wantsNamespaces(needs) && Carrier.packetsObstacle() == null;
        return new Rig(needs, packets ? Wiring.Kind.NAMESPACE : Wiring.Kind.PROXY, null, null);
    }

    /** Returns a copy with a packet network, whose traffic is captured in {@code file} unless that is null. */
    public Rig withPackets(@Nullable Path file) {
        return new Rig(needs, Wiring.Kind.NAMESPACE, file, null);
    }

    /** Returns an environment of hosts with their own network, and whatever these needs require. */
    public static Rig on(HostsFile hosts, Set<Need> needs) {
        return new Rig(needs, Wiring.Kind.HOSTS, null, hosts);
    }
}
