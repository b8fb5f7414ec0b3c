package dev.minos.fault.internal.namespace;

import dev.minos.fault.internal.linux.Tun;
import dev.minos.fault.internal.support.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** What may carry the packets between the nodes. */
public enum Carrier {
    /** A switch inside the testbed (TUN): every kind of link fault, with counters; costs the testbed some CPU. */
    SWITCH {
        @Override
        public @Nullable String obstacle() {
            Path device = Path.of(Tun.DEVICE);
            return Files.isReadable(device) && Files.isWritable(device)
                    ? null
                    : Tun.DEVICE + " cannot be opened: as root, modprobe tun; chmod 666 " + Tun.DEVICE;
        }
    },
    /**
     * The testbed's switch with raw sockets on virtual Ethernet pairs, for machines where TUN devices may not be
     * opened.
     */
    VETH {
        @Override
        public @Nullable String obstacle() {
            return missing("ip", "iproute2");
        }
    },
    /** The kernel's own bridge, with firewall rules: links can only be cut; as fast as the kernel. */
    BRIDGE {
        @Override
        public @Nullable String obstacle() {
            String ip = missing("ip", "iproute2");
            return ip == null ? missing("iptables", "iptables") : ip;
        }
    };

    /** What is missing on this machine, with a remedy; null when nothing is. */
    public abstract @Nullable String obstacle();

    /** The first that works here; {@link #SWITCH} when none does, so that its obstacle is reported. */
    public static Carrier best() {
        for (Carrier carrier : values()) {
            if (carrier.obstacle() == null) {
                return carrier;
            }
        }
        return SWITCH;
    }

    /** Why single packets cannot be dropped, duplicated and corrupted here, with a remedy; null when they can. */
    public static @Nullable String packetsObstacle() {
        return SWITCH.obstacle() == null || VETH.obstacle() == null
                ? null
                : Tun.DEVICE + " cannot be opened and ip is missing: apt-get install iproute2, or give the container"
                        + " --device " + Tun.DEVICE;
    }

    private static @Nullable String missing(String program, String debianPackage) {
        return Tools.find(program).isPresent() ? null : program + " is missing: apt-get install " + debianPackage;
    }
}
