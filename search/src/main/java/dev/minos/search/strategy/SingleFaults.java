package dev.minos.search.strategy;

import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Trigger.Event;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.ClusterSettings.Snapshots;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.FaultTemplate.Effect;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.When;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Injects what is still untested, one fault at a time, so that nothing is left to chance: first each kind of fault, and
 * then each family that some workload has not met.
 */
public final class SingleFaults implements Strategy {
    private static final int LEAST_FAULTS = 3;
    /** A fault is tried at the leader and then at a follower, since the promises may rule out one of them. */
    private static final int ATTEMPTS = 2;

    private final Set<String> struck = new HashSet<>();
    private final Map<FaultKind, Integer> drawn = new EnumMap<>(FaultKind.class);

    private Stream<FaultTemplate> untried(DrawContext context) {
        Set<Need> needs = context.cluster().needs();
        return untried(context.faults(), needs.size() > 1 || drawn.size() < LEAST_FAULTS ? Set.of() : needs);
    }

    /** Faults that need what few clusters have come first, and then one of each family. */
    private Stream<FaultTemplate> untried(List<FaultTemplate> faults, Set<Need> scarce) {
        List<FaultFamily> families = drawn.keySet().stream()
                .flatMap(kind -> FaultFamily.of(kind).stream())
                .toList();
        return faults.stream()
                .filter(fault -> !struck.contains(fault.verb()) && attempts(fault) < ATTEMPTS)
                .sorted(Comparator.comparingInt(this::attempts)
                        .thenComparing(SingleFaults::isMinor)
                        .thenComparing(fault -> Collections.disjoint(fault.needs(), scarce))
                        .thenComparing(fault -> families.contains(FaultFamily.of(fault))));
    }

    private static boolean isMinor(FaultTemplate fault) {
        return fault.weight() < Share.LEAST_MAJOR_FAULT;
    }

    private int attempts(FaultTemplate fault) {
        return drawn.getOrDefault(fault.kind(), 0);
    }

    /** The most needed family comes first. */
    private static List<FaultFamily> lacking(DrawContext context, List<FaultTemplate> faults) {
        ToIntFunction<FaultFamily> need = family -> context.workloads().stream()
                .mapToInt(name -> context.pairs().need(name, family.text()))
                .sum();
        return FaultFamily.of(faults).stream()
                .filter(family -> need.applyAsInt(family) > 0)
                .sorted(Comparator.comparingInt(need).reversed())
                .toList();
    }

    @Override
    public String name() {
        return "single-faults";
    }

    @Override
    public double share(DrawContext context) {
        if (untried(context).findAny().isPresent()) {
            return Share.UNTRIED_FAULTS;
        }
        return lacking(context, context.anytimeFaults()).isEmpty() ? 0 : Share.UNMET_PAIRS;
    }

    @Override
    public boolean opens(DrawContext context) {
        return !context.faults().isEmpty();
    }

    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        List<FaultTemplate> all = usual.repertoire().faults();
        return Stream.concat(
                        untried(all, Set.of(Need.DISK)),
                        lacking(usual, all).stream().flatMap(family -> family.among(all).stream()))
                .map(fault -> new ClusterRequirements(Math.max(3, fault.leastNodes()), fault.needs(), Snapshots.ANY))
                .findFirst()
                .orElse(ClusterRequirements.ANY);
    }

    @Override
    public Draft draw(DrawContext context) {
        List<Plan.Step> steps = new ArrayList<>();
        boolean isOfKinds = untried(context).findAny().isPresent();
        List<FaultFamily> families = new ArrayList<>(lacking(context, context.anytimeFaults()));
        while (steps.size() < LEAST_FAULTS || context.hasRoomAfter(steps)) {
            FaultTemplate fault = isOfKinds || families.isEmpty()
                    ? untried(context).findFirst().orElse(null)
                    : context.choices().fault("fault", families.remove(0).among(context.anytimeFaults()), any -> 1);
            // A second attempt begins an episode, since another fault may have spoiled the first.
            if (fault == null || (isOfKinds && !steps.isEmpty() && attempts(fault) > 0)) {
                break;
            }
            drawn.merge(fault.kind(), 1, Integer::sum);
            String node = context.nodes().get((attempts(fault) - 1) % context.size());
            long unit = fault.effect() == Effect.DEGRADES
                            || (context.size() == 1 && fault.effect().restarts())
                    ? Math.max(400, context.scale() / 4)
                    : context.failover();
            long hold =
                    fault.effect() == Effect.INSTANT ? 300 : context.choices().between(unit * 1.2, unit * 1.6);
            When when = When.then(steps.isEmpty() ? 0 : context.scale() / 4);
            if (!context.anytimeFaults().contains(fault)) {
                when = when.on(Event.FILE, "fsync", 0, 3 * context.failover());
                node = Alias.IT;
            }
            steps.add(when.inject(context.aim(fault, node), hold));
            if (fault.takesAMember() || (fault.kind().impact() == Impact.MAY_END && context.size() == 1)) {
                break;
            }
        }
        return new Draft(TrafficProfile.USUAL, steps);
    }

    @Override
    public void learn(Outcome any) {
        if (any.hasPassed()) {
            any.events().strikes().forEach(strike -> struck.add(strike.verb()));
        }
    }
}
