package dev.minos.fault.internal.language;

import dev.minos.fault.Failpoint;
import dev.minos.fault.Fault;
import dev.minos.fault.internal.language.Target.Role;
import java.util.Collections;
import java.util.List;

/** Whom a fault is aimed at. A glob or a failpoint may look like a role, so its line is never searched. */
public final class Targets {
    private Targets() {}

    /** The nodes, services and aliases that it names. */
    public static List<String> names(Fault fault) {
        return fault.targets().stream()
                .flatMap(target -> (target instanceof Target.Named named ? named.nodes() : List.<String>of()).stream())
                .toList();
    }

    /** Whether one must know who leads, or has led, to know whom it means. */
    public static boolean dependOnALeader(Fault fault) {
        return dependOnTheCurrentLeader(fault)
                || names(fault).stream().anyMatch(name -> Alias.isFixed(name) || name.equals(Alias.PREVIOUS_LEADER));
    }

    public static boolean dependOnTheCurrentLeader(Fault fault) {
        return !Collections.disjoint(fault.targets(), List.of(Role.LEADER, Role.FOLLOWER, Role.FOLLOWERS));
    }

    /** Whether it draws a minority, which may or may not hold the leader. */
    public static boolean maySpareTheLeader(Fault fault) {
        return !fault.targets().contains(Role.LEADER)
                && !Collections.disjoint(fault.targets(), List.of(Role.ONE, Role.MINORITY, Role.MINORITY_THIRD));
    }

    /** Whether it is a failpoint in the node's disk, and not one in its messages. */
    public static boolean isLogSync(Fault fault) {
        return fault instanceof Failpoint failpoint && failpoint.point() == Failpoint.Point.LOG_SYNC;
    }
}
