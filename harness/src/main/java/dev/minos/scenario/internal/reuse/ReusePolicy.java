package dev.minos.scenario.internal.reuse;

import dev.minos.scenario.Scenario;
import dev.minos.system.LogRules;
import dev.minos.system.SystemFactory;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which scenarios may share a cluster. Only the Raft log, the stored keys and the warm processes may carry over.
 * Faults and workloads are listed by name, so a new one gets a fresh cluster until it is added here.
 */
public final class ReusePolicy {
    /** Faults that leave nothing behind once healed: no change of membership, files, clocks, limits or failpoints. */
    private static final Set<String> TRANSIENT_FAULTS =
            Set.of("partition", "isolate", "cut", "slow", "pause", "kill", "stop", "restart", "roll", "transfer");
    /** Options that make a cluster's members or program change during a run. */
    private static final Set<String> STATEFUL_OPTIONS = Set.of(SystemFactory.UPGRADE_OPTION, "spares", "failpoints");
    /** The other workloads use state that a key prefix does not separate: idempotency keys, expiry, the change log. */
    private static final String WORKLOAD = "registers";

    private ReusePolicy() {}

    /** Whether {@code next} may run on the cluster of {@code previous}, if that ends as expected. */
    public static boolean canShare(Scenario previous, Scenario next) {
        return isShareable(previous)
                && isShareable(next)
                && previous.nodes() == next.nodes()
                && previous.nodeOptions().equals(next.nodeOptions())
                && Objects.equals(previous.seed(), next.seed());
    }

    private static boolean isShareable(Scenario scenario) {
        return scenario.workload().kind().word().equals(WORKLOAD)
                && !scenario.timing().endless()
                && scenario.needs().isEmpty()
                // The words may be logged only at start-up, or as a late effect of an earlier scenario.
                && scenario.evidence().isEmpty()
                && Collections.disjoint(scenario.nodeOptions().keySet(), STATEFUL_OPTIONS)
                && TRANSIENT_FAULTS.containsAll(verbs(scenario));
    }

    /** Whether the scenario's faults excuse log lines. Such a line may come late and would fail the next scenario. */
    static boolean excusesLogLines(Scenario scenario, LogRules rules) {
        Set<String> verbs = verbs(scenario);
        return rules.allowed().stream().anyMatch(allowed -> !Collections.disjoint(allowed.faults(), verbs));
    }

    private static Set<String> verbs(Scenario scenario) {
        return Stream.concat(
                        scenario.plan().steps().stream()
                                .map(step -> step.fault().line()),
                        scenario.schedule().stream().flatMap(step -> step.faults().stream()))
                .map(line -> line.strip().split("\\s+", 2)[0])
                .collect(Collectors.toSet());
    }
}
