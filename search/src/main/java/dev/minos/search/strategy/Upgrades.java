package dev.minos.search.strategy;

import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.scenario.Scenario;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.SearchParameters.Chance;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.When;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A rolling upgrade that meets another fault while the cluster has both builds, and is then finished or rolled back. Each
 * such episode gets a cluster of its own, which starts on the first build.
 *
 * @param allowed those of {@link #TEMPLATES} that the search may use
 */
public record Upgrades(List<FaultTemplate> allowed) implements Strategy {
    private static final FaultTemplate UP = FaultTemplate.of(FaultKind.UPGRADE).get(0);
    private static final FaultTemplate DOWN =
            FaultTemplate.of(FaultKind.DOWNGRADE).get(0);
    public static final List<FaultTemplate> TEMPLATES = List.of(UP, DOWN);

    public static boolean areIn(Scenario scenario) {
        return scenario.faults().stream().anyMatch(fault -> FaultKind.of(fault).changesBuild());
    }

    @Override
    public String name() {
        return "upgrades";
    }

    @Override
    public double share(DrawContext context) {
        return allowed.isEmpty() || context.isSingleNode() ? 0 : Share.UPGRADES;
    }

    @Override
    public Draft draw(DrawContext context) {
        Choices choices = context.choices();
        List<String> nodes = new ArrayList<>(context.nodes());
        // A primary that no node may replace goes last, since old replicas need not understand a new one.
        Collections.rotate(nodes, context.repertoire().failsOver() ? nodes.indexOf(choices.any(nodes)) : -1);
        List<String> early = nodes.subList(0, (int) choices.between(1, nodes.size() - 1));
        List<Plan.Step> steps = new ArrayList<>();
        // The first build needs time to write what the second must read.
        early.forEach(node -> steps.add(When.then(steps.isEmpty() ? 1_000 : 0).inject(context.aim(UP, node), 400)));
        When next = strike(context, steps);
        // Many stores switch to a new format for good once the last node has been upgraded.
        boolean rollsBack = allowed.contains(DOWN) && choices.leastTried("rollback", List.of(false, true), Decay.MILD);
        for (String node : rollsBack ? early : nodes.subList(early.size(), nodes.size())) {
            steps.add(next.inject(context.aim(rollsBack ? DOWN : UP, node), 400));
            next = When.then(0);
        }
        return new Draft(TrafficProfile.USUAL, steps);
    }

    /** Returns when the next node restarts. Only faults of links overlap with that: a store may require a clean shutdown. */
    private static When strike(DrawContext context, List<Plan.Step> steps) {
        Choices choices = context.choices();
        List<FaultTemplate> faults = context.anytimeFaults(fault -> FaultFamily.of(fault) != FaultFamily.DAMAGE);
        if (faults.isEmpty()) {
            return When.then(0);
        }
        FaultTemplate fault = choices.fault("upgrade meets", faults, FaultFamily::weight);
        long hold = choices.between(context.failover() * 0.7, context.failover() * 2.0);
        steps.add(When.then(0).inject(context.aim(fault, choices.any(context.nodes())), hold));
        return fault.kind().impact().isOnLinks() && choices.chance(Chance.UPGRADE_DURING_FAULT)
                ? When.with(hold / 2)
                : When.then(200);
    }
}
