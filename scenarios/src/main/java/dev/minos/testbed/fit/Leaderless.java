package dev.minos.testbed.fit;

import dev.minos.fault.internal.language.Alias;
import dev.minos.scenario.Condition;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Step;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Fits a built-in scenario to a store that reports no leader. */
public final class Leaderless {
    /** A longer fault is meant to outlast a lease of Minos' own nodes. The wait for a failover prolongs it as needed. */
    private static final Duration LONGEST_HOLD = Duration.ofSeconds(6);

    private Leaderless() {}

    /**
     * Returns the scenario with other targets. What was aimed at the leader strikes each node in turn, and what was
     * aimed at a follower strikes any.
     */
    public static Scenario of(Scenario scenario, Consumer<String> leftOut) {
        Scenario aimed = FaultOmission.of(scenario, Leaderless::aimed, fault -> true, leftOut);
        if (aimed.faults().equals(scenario.faults())) {
            return scenario;
        }
        leftOut.accept("a reported leader (its faults strike the nodes in turn)");
        return ScenarioBuilder.of(aimed, draft -> {
            draft.reach = aimed.reach().stream()
                    .filter(condition -> condition.kind() != Condition.Kind.FAILOVER)
                    .toList();
            // Such a step repeats itself for as many nodes as it needs.
            Set<List<String>> seen = new HashSet<>();
            draft.schedule = aimed.schedule().stream()
                    .filter(step ->
                            scenario.schedule().contains(step) || step.reach().isEmpty() || seen.add(step.faults()))
                    .toList();
            if (aimed.until() != null) {
                // The scenario's time is only the limit of a wait for a stale read.
                draft.schedule =
                        draft.schedule.stream().map(Leaderless::shortened).toList();
                Duration once = draft.schedule.stream().map(Step::length).reduce(Duration.ZERO, Duration::plus);
                draft.setPhases(aimed.timing().warmUp(), once);
            }
        });
    }

    private static String aimed(String line) {
        return line.replace("partition leader-minority", "partition halves")
                .replaceAll("(?<=[ >])leader(?=[ >]|$)", Alias.NEXT)
                .replaceAll("(?<= )follower(?= |$)", "one");
    }

    private static Step shortened(Step step) {
        return new Step(
                step.before(),
                step.faults(),
                Collections.min(List.of(step.hold(), LONGEST_HOLD)),
                step.drawn(),
                step.until(),
                step.on(),
                step.reach());
    }
}
