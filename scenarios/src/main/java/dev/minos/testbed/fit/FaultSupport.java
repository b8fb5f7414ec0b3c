package dev.minos.testbed.fit;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.SnapshotReceipts;
import dev.minos.fault.internal.language.Targets;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.system.Capability;
import dev.minos.system.LogRules;
import dev.minos.system.internal.spi.StoreTraits;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which faults need a system's cooperation. */
public final class FaultSupport {
    /** A restriction, since the log rules of a {@code SystemFactory} are known only once it runs. */
    private static final Capability NO_RECEIPTS = new Capability("no-snapshot-receipts");

    private FaultSupport() {}

    /** Returns the traits, with the restriction that follows from the log rules. */
    public static StoreTraits restricted(StoreTraits traits, LogRules log) {
        Set<Capability> all = new HashSet<>(traits.capabilities());
        if (all.contains(Capability.SNAPSHOT_LOG) && !SnapshotReceipts.areShownBy(log.snapshots())) {
            all.add(NO_RECEIPTS);
        }
        return traits.with(all);
    }

    /**
     * Returns why a system with these capabilities cannot have a fault, as the rest of a sentence about it, or null if
     * it can.
     */
    public static @Nullable String obstacle(Fault fault, Set<Capability> capabilities) {
        Capability needed = needed(fault);
        if (needed != null && !capabilities.contains(needed)) {
            if (fault instanceof AdminFault admin) {
                return "needs '" + admin.operation() + "' under 'operations' in the system file";
            }
            return FaultKind.of(fault) == FaultKind.WIPE
                    ? "restarts a voter with an empty disk, which is safe only with the capability " + needed
                    : "needs the capability " + needed + ", which this system does not declare";
        }
        return !capabilities.contains(Capability.LEADER) && Targets.dependOnALeader(fault)
                ? "targets the leader, and this system does not report its leader ('next' is each node in turn)"
                : null;
    }

    /**
     * Returns why a system with these capabilities cannot show a trigger's event, or null if it can or there is no
     * trigger.
     */
    public static @Nullable String obstacle(@Nullable Trigger trigger, Set<Capability> capabilities) {
        if (trigger == null || trigger.writes() > 0) {
            return null;
        }
        String waits = "waits for the event '" + trigger.event().text() + "', and this system does not ";
        if (trigger.event() == Trigger.Event.SNAPSHOT
                && !trigger.argument().isEmpty()
                && capabilities.contains(NO_RECEIPTS)) {
            return waits + "mark a received one (the group 'received' in 'log.snapshot')";
        }
        return switch (trigger.event()) {
            case ELECTION, NEW_LEADER, WRITE, COMMIT ->
                capabilities.contains(Capability.LEADER) ? null : waits + "report its leader";
            case SNAPSHOT ->
                capabilities.contains(Capability.SNAPSHOT_LOG) || capabilities.contains(Capability.MINOS_NODE)
                        ? null
                        : waits + "declare which log lines show one ('log.snapshot')";
            case RESTART, CATCH_UP, LOG, FILE, LEADER -> null;
        };
    }

    static @Nullable Capability needed(Fault fault) {
        return switch (FaultKind.of(fault).mechanism().help()) {
            case NONE -> null;
            case RAFT_CONTROL -> Capability.RAFT_CONTROL;
            case MEMBERSHIP -> Capability.MEMBERSHIP;
            case OPERATION -> Capability.ofOperation(((AdminFault) fault).operation());
            case FAILPOINTS -> Capability.FAILPOINTS;
        };
    }
}
