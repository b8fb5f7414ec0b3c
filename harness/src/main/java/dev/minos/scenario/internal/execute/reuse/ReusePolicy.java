package dev.minos.scenario.internal.execute.reuse;

import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Remains;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.WorkloadKind;
import dev.minos.system.Capability;
import dev.minos.system.SystemFactory;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.MaelstromTasks;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which scenarios may share a cluster. In a suite only the Raft log, the stored keys and the warm processes may
 * carry over, so that a scenario's result does not depend on its place. Episodes may inherit whatever a long run would.
 * A workload gets a fresh cluster unless it declares that it takes fresh keys.
 */
public final class ReusePolicy {
    /** Options that make a cluster's members or program change during a run. */
    private static final Set<String> STATEFUL_OPTIONS = Set.of(SystemFactory.UPGRADE_OPTION, "spares", "failpoints");
    /** Options with which a cluster does not end as it began. */
    private static final Set<String> ONE_WAY_OPTIONS = Set.of(SystemFactory.UPGRADE_OPTION, "spares");

    private ReusePolicy() {}

    /** Returns whether {@code next} may run on the cluster of {@code previous}, if that ends as expected. */
    public static boolean canShare(Scenario previous, Scenario next) {
        return isShareable(previous)
                && isShareable(next)
                && previous.nodes() == next.nodes()
                && previous.nodeOptions().equals(next.nodeOptions())
                // A store may choose its timeouts by whether the load is fitted.
                && (previous.load() == null) == (next.load() == null)
                && Objects.equals(previous.seed(), next.seed());
    }

    private static boolean isShareable(Scenario scenario) {
        return kind(scenario).takesFreshKeys()
                && !hasNumericKeys(scenario)
                // Not every store can tell a watcher where the changes of earlier scenarios end.
                && !watches(scenario)
                && scenario.beside().isEmpty()
                && !scenario.timing().endless()
                && scenario.needs().isEmpty()
                // The words may be logged only at start-up, or as a late effect of an earlier scenario.
                && scenario.evidence().isEmpty()
                && Collections.disjoint(scenario.nodeOptions().keySet(), STATEFUL_OPTIONS)
                && scenario.faults().stream()
                        .allMatch(fault -> FaultKind.of(fault).remains() == Remains.NOTHING);
    }

    /** Returns whether an episode may run on the cluster of the earlier ones, if that cluster is whole again. */
    public static boolean canFollow(List<Scenario> earlier, Scenario next) {
        Scenario first = earlier.get(0);
        return first.nodes() == next.nodes()
                && first.nodeOptions().equals(next.nodeOptions())
                && Collections.disjoint(next.nodeOptions().keySet(), ONE_WAY_OPTIONS)
                && kind(first).takesFreshKeys()
                && kind(next).takesFreshKeys()
                && protocol(first).equals(protocol(next))
                && !next.timing().endless()
                && next.evidence().isEmpty()
                // A store may remember the latest time that it has seen, and locks would expire by that.
                && !(kind(next).needs().contains(Capability.TTL)
                        && earlier.stream().anyMatch(one -> one.needs().contains(Need.CLOCK)));
    }

    /**
     * Returns whether a scenario can run beside others. Its keys must take a prefix, and neither its end nor its
     * success may depend on showing a violation.
     */
    public static boolean canAccompany(Scenario scenario) {
        return kind(scenario).takesFreshKeys()
                && !hasNumericKeys(scenario)
                && !scenario.timing().endless()
                && scenario.until() == null
                && scenario.workload().modes().stream()
                        .noneMatch(mode -> scenario.expected(mode) == Expectation.VIOLATION);
    }

    /**
     * Returns the settings on which episodes of one cluster must agree. A Maelstrom program is started for one task,
     * and with the guarantee that it claims.
     */
    private static List<String> protocol(Scenario scenario) {
        return Stream.of("task", "levels")
                .filter(setting -> hasNumericKeys(scenario))
                .map(setting -> kind(scenario).settings().getOrDefault(setting, ""))
                .toList();
    }

    /** Returns the faults of an episode that a cluster cannot take which was started for others. */
    public static List<Fault> unsupported(SystemUnderTest system, List<Fault> startedFor, Scenario episode) {
        Set<Need> given =
                startedFor.stream().flatMap(fault -> fault.needs().stream()).collect(Collectors.toSet());
        // Any network that can lose packets will do, and says so itself.
        return episode.faults().stream()
                .filter(fault -> !fault.needs().stream().allMatch(need -> need == Need.PACKETS || given.contains(need))
                        || fault.obstacle(system.cluster()) != null)
                .toList();
    }

    /**
     * Returns whether the cluster shows the events that the episode's triggers wait for. File operations are visible
     * only on disks that the cluster was started with.
     */
    public static boolean seesEvents(SystemUnderTest system, Scenario episode) {
        return episode.triggers().stream().noneMatch(trigger -> trigger.needs().contains(Need.DISK))
                || system.nodes().stream().allMatch(node -> system.cluster().disk(node) != null);
    }

    static boolean hasNumericKeys(Scenario scenario) {
        return kind(scenario).word().equals(MaelstromTasks.WORKLOAD);
    }

    public static boolean watches(Scenario scenario) {
        return kind(scenario).needs().contains(Capability.WATCH);
    }

    static boolean hasPlainRegisters(Scenario scenario) {
        return kind(scenario).isOfRegisters() && kind(scenario).takesFreshKeys() && !hasNumericKeys(scenario);
    }

    private static WorkloadKind kind(Scenario scenario) {
        return scenario.workload().kind();
    }
}
