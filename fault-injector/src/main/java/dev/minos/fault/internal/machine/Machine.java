package dev.minos.fault.internal.machine;

import dev.minos.fault.FakeClock;
import dev.minos.fault.Need;
import dev.minos.fault.internal.disk.VolatileDisk;
import dev.minos.fault.internal.namespace.Carrier;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.fault.internal.support.Tools;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Detects which faults the machine supports, by trying them where that is cheap. */
public final class Machine {
    private Machine() {}

    /** Every kind of fault; takes a fraction of a second. */
    public static List<FaultRow> faults() {
        return FaultTable.rows();
    }

    /** The mechanism that ensures that no process outlives the testbed, in a sentence. */
    public static String guard() {
        for (String tool : List.of("sh", "grep", "sed")) {
            if (Tools.find(tool).isEmpty()) {
                return "none: " + tool + " is missing: apt-get install " + tool.replace("sh", "dash");
            }
        }
        return Tools.find("setsid").isPresent()
                ? "a guard process in its own session cleans up if Minos is killed"
                : "a guard process cleans up if Minos is killed, unless its whole process group is:"
                        + " apt-get install util-linux";
    }

    /** What carries packets in namespaces, in a few words. */
    public static String carrier() {
        @Nullable String device = Carrier.SWITCH.obstacle();
        return device == null
                ? "a user-space packet switch on TUN devices"
                : "a user-space packet switch on raw sockets; " + device;
    }

    /** Why this machine cannot provide this environment, with a remedy; null when it can. */
    public static @Nullable String obstacle(Need need) {
        List<String> missing = missing(need);
        return missing.isEmpty() ? null : String.join("; ", missing);
    }

    /** Every prerequisite of this environment that the machine lacks, each with its remedy. Not API. */
    public static List<String> missing(Need need) {
        String own = switch (need) {
            case DISK -> VolatileDisk.obstacle();
            case CLOCK -> FakeClock.obstacle();
            case PACKETS -> Carrier.packetsObstacle();
        };
        String namespaces = need == Need.CLOCK ? null : NamespaceTestbed.obstacle();
        return Stream.concat(Stream.ofNullable(namespaces), Stream.ofNullable(own))
                .distinct()
                .toList();
    }
}
