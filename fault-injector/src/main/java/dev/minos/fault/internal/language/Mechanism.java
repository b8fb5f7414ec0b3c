package dev.minos.fault.internal.language;

import dev.minos.fault.Need;
import java.util.Set;

/** How a fault is injected, which decides what it needs and where it works. */
public enum Mechanism {
    SIGNALS("signals; verified in /proc", Help.NONE, InContainers.ENGINE),
    WIPING("signals; verified in /proc", Help.MEMBERSHIP, InContainers.ENGINE),
    BUILDS("a restart as another build; needs --upgrade-to", Help.NONE, InContainers.NO),
    RAPID_SIGNALS("alternating SIGSTOP and SIGCONT; verified in /proc", Help.NONE, InContainers.NO),
    BLOCKING("blocked links; verified by probes", Help.NONE, InContainers.FIREWALL),
    DELAYING("delayed bytes or packets; tc netem on hosts", Help.NONE, InContainers.SHAPER),
    RAMPING("a delay that rises in small steps", Help.NONE, InContainers.SHAPER),
    THROTTLING("limited bandwidth; tc htb on hosts", Help.NONE, InContainers.SHAPER),
    STALLING("connections open but carry no data", Help.NONE, InContainers.SHAPER),
    RESETTING("TCP resets", Help.NONE, InContainers.SHAPER),
    LATE_CLOSING("delayed connection close; nft on hosts", Help.NONE, InContainers.SHAPER),
    PACKETS("a user-space packet switch; tc netem on hosts", Help.NONE, InContainers.SHAPER),
    FILES("changes the files of a node while it is down", Help.NONE, InContainers.NO),
    RAFT_REQUESTS("admin requests; needs the capability raft-control", Help.RAFT_CONTROL, InContainers.ENGINE),
    MEMBER_REQUESTS("admin requests; needs the capability membership", Help.MEMBERSHIP, InContainers.ENGINE),
    OPERATIONS("a request or command under 'operations' in the system file", Help.OPERATION, InContainers.ENGINE),
    FAILPOINTS("failpoints; Minos nodes with node-options: {failpoints: true}", Help.FAILPOINTS, InContainers.NO),
    FUSE("a FUSE file system under each node", Help.NONE, InContainers.NO),
    FAKETIME("libfaketime in each node process", Help.NONE, InContainers.NO),
    CPU_QUOTA("a cgroup quota; periodic pauses in namespaces", Help.NONE, InContainers.NO),
    PRIORITY("setpriority", Help.NONE, InContainers.NO),
    MEMORY_LIMIT("a cgroup limit", Help.NONE, InContainers.NO);

    /** What the store itself must offer. */
    public enum Help {
        NONE,
        RAFT_CONTROL,
        MEMBERSHIP,
        OPERATION,
        FAILPOINTS
    }

    /** What injects the fault when the nodes are containers. */
    public enum InContainers {
        ENGINE,
        FIREWALL,
        SHAPER,
        NO
    }

    private final String text;
    private final Help help;
    private final InContainers inContainers;

    Mechanism(String text, Help help, InContainers inContainers) {
        this.text = text;
        this.help = help;
        this.inContainers = inContainers;
    }

    public String text() {
        return text;
    }

    public Help help() {
        return help;
    }

    public InContainers inContainers() {
        return inContainers;
    }

    /** What must be set up before the nodes start. */
    public Set<Need> needs() {
        return switch (this) {
            case PACKETS -> Set.of(Need.PACKETS);
            case FUSE -> Set.of(Need.DISK);
            case FAKETIME -> Set.of(Need.CLOCK);
            default -> Set.of();
        };
    }
}
