package dev.minos.testbed.fit;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Step;
import dev.minos.scenario.internal.describe.Hazards;
import dev.minos.system.Capability;
import dev.minos.system.internal.spi.TraitNames;
import dev.minos.testbed.fit.Fitting.UnfitException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the faults of a scenario to a system.
 *
 * @param lacks why the system cannot have a fault although it has the system.capabilities(); null if it can
 * @param leftOut receives a few words on each part that is left out
 */
public record FaultFitting(Fitting system, Function<Fault, @Nullable String> lacks, Set<String> leftOut) {
    /**
     * The scenario on the system's nodes, with a schedule that the system can follow.
     *
     * @param builtIn the built-in scenario of the same name, if there is one
     */
    public Scenario of(Scenario written, @Nullable Scenario builtIn) {
        Scenario scenario = possible(written, builtIn);
        requireSchedule(scenario);
        return scenario;
    }

    private @Nullable String obstacle(Fault fault) {
        String obstacle = Alias.in(fault.line()).contains(Alias.BUSIEST)
                ? "targets the busiest node, which is known only for Maelstrom programs"
                : lacks.apply(fault);
        return obstacle == null ? FaultSupport.obstacle(fault, system.capabilities()) : obstacle;
    }

    /** The point of a built-in scenario whose workload is not of registers is that workload, and not any one fault. */
    private Scenario possible(Scenario written, @Nullable Scenario builtIn) {
        int nodes = system.nodes();
        Scenario scenario = nodes == 0 ? written : ClusterSize.of(written, nodes, leftOut::add);
        if (written.breaks() && !scenario.breaks()) {
            throw new UnfitException("no fault of " + written.name() + " applies to a system of "
                    + (nodes == 1 ? "one node" : nodes + " nodes"));
        }
        if (builtIn != null && builtIn.faults().containsAll(written.faults())) {
            if (!system.hasMinosNodes()) {
                // Another store has other files.
                scenario = FaultOmission.of(scenario, line -> line.replace(" raft/**", ""), any -> true, leftOut::add);
            }
            scenario = system.capabilities().contains(Capability.LEADER)
                    ? scenario
                    : Leaderless.of(scenario, leftOut::add);
        }
        if (builtIn == null
                || written.workload().kind().isOfRegisters()
                || !withoutConditions(builtIn).containsAll(withoutConditions(written))) {
            return scenario;
        }
        Scenario sized = scenario;
        Scenario supported = FaultOmission.of(
                scenario, line -> line, fault -> obstacle(fault) == null && !losesClients(sized, fault), leftOut::add);
        // Without any fault left, the reason is that of the first one.
        return supported.breaks() ? supported : scenario;
    }

    /** Returns whether a fault of the workload {@code retries} may cost the store its table of clients, by its own promises. */
    private boolean losesClients(Scenario scenario, Fault fault) {
        Hazards hazards = new Hazards(system.traits().promises().heldTo(scenario.holdTo()), scenario.nodes());
        Plan alone = Plan.of(new Plan.Step(Duration.ZERO, Duration.ofSeconds(1), fault));
        return scenario.workload().kind().needs().contains(TraitNames.EXACTLY_ONCE)
                && !hazards.of(scenario.following(scenario.name(), alone)).isEmpty();
    }

    /** A copy of a built-in scenario from a release without conditions is still that scenario. */
    private static List<Step> withoutConditions(Scenario scenario) {
        return scenario.schedule().stream()
                .map(step -> new Step(
                        step.before(), step.faults(), step.hold(), step.drawn(), step.until(), step.on(), List.of()))
                .toList();
    }

    private void requireSchedule(Scenario scenario) {
        for (Step step : scenario.schedule()) {
            for (String fault : step.faults()) {
                String obstacle = obstacle(Fault.parse(fault));
                obstacle = obstacle == null ? FaultSupport.obstacle(step.on(), system.capabilities()) : obstacle;
                if (obstacle != null) {
                    throw new UnfitException("'" + fault + "' of " + scenario.name() + " " + obstacle);
                }
            }
        }
    }

    /** What was drawn is still worth running with one fault less. */
    public Plan plan(Scenario scenario) {
        List<String> reasons = new ArrayList<>();
        Plan plan = scenario.plan().retain(step -> {
            String fault = "'" + step.fault().line() + "'";
            boolean isPossible = obstacle(step.fault()) == null;
            if (!isPossible && step.fault() instanceof AdminFault) {
                // Its name may be misspelled, and the plan was written for it.
                throw new UnfitException(fault + " of " + scenario.name() + " " + obstacle(step.fault()));
            }
            String unseen = isPossible ? FaultSupport.obstacle(step.trigger(), system.capabilities()) : null;
            boolean stays = isPossible && unseen == null;
            if (unseen != null) {
                reasons.add(fault + " " + unseen);
            }
            if (!stays) {
                leftOut.add(unseen == null ? fault : fault + " (it " + unseen + ")");
            }
            return stays;
        });
        if (plan.steps().isEmpty() && !scenario.plan().steps().isEmpty()) {
            throw new UnfitException("this system supports none of the faults of " + scenario.name()
                    + (reasons.isEmpty() ? "" : ": " + reasons.get(0)));
        }
        return plan;
    }
}
