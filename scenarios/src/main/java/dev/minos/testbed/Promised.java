package dev.minos.testbed;

import dev.minos.fault.Fault;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Step;
import dev.minos.scenario.internal.describe.Hazards;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.system.internal.spi.Promises.Hazard;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.testbed.fit.FaultOmission;
import dev.minos.testbed.fit.FaultSupport;
import dev.minos.testbed.fit.Fitting;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Keeps the scenarios that Minos chooses within the promises of a store. */
final class Promised {
    /** The scenarios whose faults cause no failover, and so can replace others. The last is the harshest. */
    private static final List<String> SUBSTITUTES = List.of("isolated-follower", "slow-links", "kill-all");

    private Promised() {}

    /**
     * Returns the scenario without the faults that go beyond the store's promises.
     *
     * @throws Fitting.UnfitException if such a fault is the purpose of the scenario
     */
    static Scenario within(Scenario scenario, Place place, Consumer<String> told) {
        Hazards hazards = new Hazards(
                place.fitting().traits().promises().heldTo(scenario.holdTo()),
                place.fixedNodes() > 0 ? place.fixedNodes() : scenario.nodes());
        Set<Hazard> beyond = EnumSet.noneOf(Hazard.class);
        Set<String> lines = new LinkedHashSet<>();
        Scenario rest = FaultOmission.of(scenario, line -> line, hazards.within(scenario, beyond::add), lines::add);
        if (beyond.isEmpty()) {
            return scenario;
        }
        String why = beyond.stream().map(Hazard::disclaimer).collect(Collectors.joining(", and ")) + " (--hold-to "
                + beyond.stream().map(Hazard::text).collect(Collectors.joining(",")) + " tests that)";
        boolean isForItsFaults =
                !scenario.generated() && scenario.workload().kind().isOfRegisters();
        if (!rest.breaks() && !scenario.generated() && !isForItsFaults) {
            // A workload without faults would pass too easily.
            List<Step> others = SUBSTITUTES.stream()
                    .map(name -> Catalogue.scenario(name).orElseThrow())
                    .filter(other -> hazards.of(other).isEmpty()
                            && other.faults().stream().allMatch(fault -> isPossible(fault, place, hazards.nodes())))
                    .reduce((milder, harsher) -> harsher)
                    .map(Scenario::schedule)
                    .orElse(List.of());
            rest = ScenarioBuilder.of(rest, draft -> draft.schedule = others);
            why += rest.faults().stream()
                    .map(fault -> "; it gets '" + fault.line() + "' instead")
                    .collect(Collectors.joining());
        }
        if (isForItsFaults || !rest.breaks()) {
            throw new Fitting.UnfitException(why, beyond);
        }
        told.accept(scenario.name() + " runs without " + String.join(", ", lines) + ", because " + why);
        return ScenarioBuilder.of(rest, draft -> draft.reach = List.of());
    }

    private static boolean isPossible(Fault fault, Place place, int nodes) {
        return place.obstacle(fault) == null
                && FaultSupport.obstacle(fault, place.fitting().capabilities()) == null
                && nodes > 1;
    }

    /** Returns the scenarios that replace an omitted one, for a suite that the promises have left without any fault. */
    static List<Scenario> substitutes(Scenario omitted, Place place, Consumer<String> told) {
        List<Scenario> fitted = new ArrayList<>();
        for (String name : SUBSTITUTES) {
            Scenario substitute =
                    ScenarioBuilder.of(Catalogue.scenario(name).orElseThrow().withNodes(omitted.nodes()), draft -> {
                        draft.holdTo = omitted.holdTo();
                        draft.reachWithin = omitted.reachWithin();
                    });
            try {
                // For a store without a leader, fitting gives the substitute's fault another target.
                Scenario scenario = within(place.fitted(substitute, line -> {}), place, told);
                if (scenario.misfit() == null) {
                    fitted.add(scenario);
                    told.accept("added: " + name + ", whose faults are within the store's promises");
                }
            } catch (Fitting.UnfitException alsoLeftOut) {
                // A substitute is optional, so its absence is not reported.
            }
        }
        return fitted;
    }
}
