package dev.minos.system.internal.host;

import dev.minos.fault.Disk;
import dev.minos.fault.FakeClock;
import dev.minos.fault.Need;
import dev.minos.fault.internal.machine.Machine;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.fault.internal.support.ForEach;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The disks and clocks that the nodes of a cluster are given, because faults of its scenario need them. */
public final class Means implements AutoCloseable {
    private final Map<String, Disk> disks = new TreeMap<>();
    private final Map<String, FakeClock> clocks = new TreeMap<>();

    private Means() {}

    /** Why faults with these needs could not be injected by this testbed, here and now, with a remedy; or null. */
    public static @Nullable String obstacle(Set<Need> needs) {
        for (Need need : needs) {
            String obstacle = Machine.obstacle(need);
            if (obstacle != null) {
                return obstacle;
            }
            if (wantsNamespaces(Set.of(need)) && !NamespaceTestbed.inside()) {
                return "the testbed must run in network namespaces (--network namespace)";
            }
        }
        return null;
    }

    /** Whether the testbed must be inside its namespaces for such faults. */
    public static boolean wantsNamespaces(Set<Need> needs) {
        return needs.contains(Need.DISK) || needs.contains(Need.PACKETS);
    }

    /** Each node has a directory of its own on its host; its disk is {@code data} in it. */
    public static Means open(Set<Need> needs, List<String> nodes, NodeHosts ground, long seed) throws IOException {
        Means means = new Means();
        try {
            for (String node : nodes) {
                Files.createDirectories(ground.home(node));
                if (needs.contains(Need.CLOCK) && ground.clockObstacle(node) == null) {
                    means.clocks.put(node, ground.clock(node));
                }
                if (needs.contains(Need.DISK) && ground.diskObstacle(node) == null) {
                    means.disks.put(node, ground.disk(node, seed * 31 + node.hashCode()));
                }
            }
            return means;
        } catch (IOException e) {
            ForEach.closeAfter(e, means::close);
            throw e;
        }
    }

    @Nullable
    public Disk disk(String node) {
        return disks.get(node);
    }

    @Nullable
    public FakeClock clock(String node) {
        return clocks.get(node);
    }

    /** What a node's process needs in its environment. */
    public Map<String, String> environment(String node) {
        FakeClock clock = clocks.get(node);
        return clock == null ? Map.of() : clock.environment();
    }

    @Override
    public void close() throws IOException {
        ForEach.forEach(disks.values(), Disk::close);
    }
}
