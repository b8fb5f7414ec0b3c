package dev.minos.scenario.internal.generate;

import dev.minos.fault.Alias;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.Trigger.Event;
import dev.minos.scenario.internal.generate.ClusterSettings.Snapshots;
import dev.minos.scenario.internal.generate.ClusterSettings.Wish;
import dev.minos.scenario.internal.generate.FaultTemplate.Effect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Injects what is still untested, one fault at a time, so that nothing is left to chance: first each kind of fault, and
 * then each family that some workload has not met.
 */
public final class SingleFaults implements Strategy {
    private static final int FAULTS_OF_AN_EPISODE = 3;
    /** At the leader and then at a follower, since the store's promises may rule out one of them. */
    private static final int ATTEMPTS = 2;

    private final Set<String> struck = new HashSet<>();
    private final List<FaultTemplate> drawn = new ArrayList<>();

    private Stream<FaultTemplate> untried(Stage stage) {
        return untried(
                stage.faults(),
                stage.speed().isSlow() ? Set.of() : stage.cluster().needs());
    }

    /** First come those that need what few clusters have, and then one of each family. */
    private Stream<FaultTemplate> untried(List<FaultTemplate> faults, Set<Need> scarce) {
        List<FaultFamily> families = drawn.stream().map(FaultFamily::of).toList();
        return faults.stream()
                .filter(fault -> !struck.contains(fault.verb()) && attempts(fault) < ATTEMPTS)
                .sorted(Comparator.comparingInt(this::attempts)
                        .thenComparing(fault -> Collections.disjoint(fault.needs(), scarce))
                        .thenComparing(fault -> families.contains(FaultFamily.of(fault))));
    }

    private int attempts(FaultTemplate fault) {
        return (int)
                drawn.stream().filter(other -> other.kind() == fault.kind()).count();
    }

    /** The most needed first. */
    private static List<FaultFamily> lacking(Stage stage, List<FaultTemplate> faults) {
        ToIntFunction<FaultFamily> need = family -> stage.workloads().stream()
                .mapToInt(name -> stage.pairs().need(name, family.text()))
                .sum();
        return faults.stream()
                .map(FaultFamily::of)
                .distinct()
                .filter(family -> need.applyAsInt(family) > 0)
                .sorted(Comparator.comparingInt(need).reversed())
                .toList();
    }

    @Override
    public double share(Stage stage) {
        return hasUntried(stage)
                ? (stage.speed().isLight() ? 0.45 : 0.25)
                : lacking(stage, stage.anytimeFaults()).isEmpty() ? 0 : 0.2;
    }

    boolean hasUntried(Stage stage) {
        return untried(stage).findAny().isPresent();
    }

    @Override
    public Wish wish(Stage usual) {
        List<FaultTemplate> all = usual.repertoire().faults();
        return Stream.concat(
                        untried(all, Set.of(Need.DISK)),
                        lacking(usual, all).stream()
                                .flatMap(family -> family.templates().stream().filter(all::contains)))
                .map(fault -> new Wish(Math.max(3, fault.leastNodes()), fault.needs(), Snapshots.ANY))
                .findFirst()
                .orElse(Wish.ANY);
    }

    @Override
    public Draft draw(Stage stage) {
        List<Plan.Step> steps = new ArrayList<>();
        for (FaultTemplate fault : hasUntried(stage) ? newKinds(stage) : newPairs(stage)) {
            String node =
                    stage.nodes().get((attempts(fault) - 1) % stage.cluster().nodes());
            long unit = fault.effect() == Effect.DEGRADES ? Math.max(400, stage.scale() / 4) : stage.failover();
            long hold = fault.effect() == Effect.INSTANT ? 300 : stage.choices().between(unit * 1.2, unit * 1.6);
            When when = When.then(steps.isEmpty() ? 0 : stage.scale() / 4);
            if (!stage.anytimeFaults().contains(fault)) {
                when = when.on(Event.FILE, "fsync", 0, 3 * stage.failover());
                node = Alias.IT;
            }
            steps.add(when.inject(stage.aim(fault, node), hold));
        }
        return new Draft(Flow.USUAL, steps);
    }

    private List<FaultTemplate> newKinds(Stage stage) {
        // A second attempt is alone, since another fault may have spoiled the first.
        return take(taken -> untried(stage)
                .filter(next -> taken.isEmpty() || attempts(next) == 0)
                .findFirst());
    }

    private List<FaultTemplate> newPairs(Stage stage) {
        List<FaultFamily> families = lacking(stage, stage.anytimeFaults());
        return take(taken -> families.stream()
                .skip(taken.size())
                .findFirst()
                .map(family -> stage.choices()
                        .leastTried(
                                "fault",
                                stage.anytimeFaults().stream()
                                        .filter(family.templates()::contains)
                                        .toList(),
                                FaultTemplate::text,
                                FaultTemplate::weight)));
    }

    /** @param next the fault after those that have been taken, if there is one */
    private List<FaultTemplate> take(Function<List<FaultTemplate>, Optional<FaultTemplate>> next) {
        List<FaultTemplate> taken = new ArrayList<>();
        while (taken.size() < FAULTS_OF_AN_EPISODE && taken.stream().noneMatch(FaultTemplate::takesAMember)) {
            FaultTemplate fault = next.apply(taken).orElse(null);
            if (fault == null) {
                break;
            }
            taken.add(fault);
            drawn.add(fault);
        }
        return taken;
    }

    @Override
    public void learn(Outcome any) {
        if (any.hasPassed()) {
            any.events().strikes().forEach(strike -> struck.add(strike.verb()));
        }
    }
}
