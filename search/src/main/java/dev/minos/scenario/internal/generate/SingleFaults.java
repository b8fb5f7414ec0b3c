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
import java.util.Set;
import java.util.stream.Stream;

/** Injects each kind of fault that no episode has had yet, one at a time, so that none is left to chance. */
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

    @Override
    public double weight(Stage stage) {
        return hasUntried(stage) ? 1 : 0;
    }

    @Override
    public double share(Stage stage) {
        return 0.12;
    }

    @Override
    public boolean hasUntried(Stage stage) {
        boolean isTooSmall =
                stage.cluster().nodes() == 1 && stage.repertoire().sizes().size() > 1;
        return !isTooSmall && untried(stage).findAny().isPresent();
    }

    @Override
    public Wish wish(Repertoire repertoire) {
        return untried(repertoire.faults(), Set.of(Need.DISK))
                .map(fault -> new Wish(Math.max(3, fault.leastNodes()), fault.needs(), Snapshots.ANY))
                .findFirst()
                .orElse(Wish.ANY);
    }

    @Override
    public Draft draw(Stage stage) {
        List<Plan.Step> steps = new ArrayList<>();
        boolean isLast = false;
        while (!isLast) {
            FaultTemplate fault = untried(stage).findFirst().orElseThrow();
            String node = stage.nodes().get(attempts(fault) % stage.cluster().nodes());
            long unit = fault.effect() == Effect.DEGRADES ? Math.max(400, stage.scale() / 2) : stage.failover();
            long hold = fault.effect() == Effect.INSTANT ? 300 : stage.choices().between(unit * 1.2, unit * 2.0);
            When when = When.then(steps.isEmpty() ? 0 : stage.scale() / 2);
            if (!stage.anytimeFaults().contains(fault)) {
                when = when.on(Event.FILE, "fsync", 0, 3 * stage.failover());
                node = Alias.IT;
            }
            steps.add(when.inject(stage.aim(fault, node), hold));
            drawn.add(fault);
            // A second attempt is alone, since another fault may have spoiled the first.
            isLast = steps.size() == FAULTS_OF_AN_EPISODE
                    || fault.takesAMember()
                    || untried(stage).noneMatch(next -> attempts(next) == 0);
        }
        boolean hasDisks = stage.cluster().needs().contains(Need.DISK);
        String workload = hasDisks ? stage.repertoire().mainWorkload() : stage.anyWorkload();
        return stage.draft(workload, stage.clients(workload, stage.failover()), steps);
    }

    @Override
    public void learn(Outcome any) {
        if (any.hasPassed()) {
            any.events().strikes().forEach(strike -> struck.add(strike.verb()));
        }
    }
}
