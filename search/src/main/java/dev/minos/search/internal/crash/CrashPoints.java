package dev.minos.search.internal.crash;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Need;
import dev.minos.fault.Trigger;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.Repertoire;
import dev.minos.scenario.internal.generate.Stage;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.scenario.internal.shrink.CrashRecord.Seen;
import dev.minos.system.internal.spi.Promises;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Learns the steps by which a store changes its files, and strikes each with each fault (after PACE, OSDI 2016). Every step
 * gets one fault before any gets a second, and rare steps come first.
 */
public final class CrashPoints implements Strategy {
    private static final int VISITS = 4;
    private static final int MOST_MISSES = 2;

    private final Promises promises;
    private final List<AdminFault> operations;
    private final Map<Setup, Map<FileStep, Seen>> known = new HashMap<>();
    private final Set<Setup> surveyed = new HashSet<>();
    private final Map<Visit, Integer> tried = new HashMap<>();
    private final Map<FileStep, Integer> visited = new HashMap<>();

    /** The others may follow only from an accident of timing, so they wait two rounds. */
    private final Set<FileStep> regular = new HashSet<>();

    /** How often each step did not come when it was awaited. */
    private final Map<String, Integer> missed = new HashMap<>();

    private int episodes;

    /** What decides which steps a cluster takes. */
    private record Setup(int nodes, boolean snapshotsOften) {
        Setup(ClusterSettings cluster) {
            this(cluster.nodes(), cluster.snapshotsOften());
        }
    }

    private record Visit(FileStep step, Crash crash) {
        long count(Map<FileStep, Seen> steps) {
            return Objects.requireNonNull(steps.get(step)).count();
        }
    }

    public CrashPoints(Promises promises, List<AdminFault> operations) {
        this.promises = promises;
        this.operations = operations;
    }

    @Override
    public double weight(Stage stage) {
        return stage.cluster().needs().contains(Need.DISK)
                        && stage.repertoire().events().contains(Trigger.Event.FILE)
                        && !plan(stage).crashes().isEmpty()
                ? 6
                : 0;
    }

    @Override
    public boolean hasUntried(Stage stage) {
        return !surveyed.contains(new Setup(stage.cluster()))
                || visits(stage).anyMatch(visit -> !tried.containsKey(visit));
    }

    /** Replicas hide damage and snapshots repair it, but both have steps of their own. So the clusters take turns. */
    @Override
    public ClusterSettings.Wish wish(Repertoire repertoire) {
        int turn = episodes / VISITS % 3;
        return new ClusterSettings.Wish(
                turn == 2 ? 0 : 1,
                Set.of(Need.DISK),
                turn == 1 ? ClusterSettings.Snapshots.ANY : ClusterSettings.Snapshots.FREQUENT);
    }

    @Override
    public Draft draw(Stage stage) {
        CrashPlan plan = plan(stage);
        episodes++;
        if (surveyed.add(new Setup(stage.cluster())) || visits(stage).findAny().isEmpty()) {
            return plan.survey(operations);
        }
        Map<FileStep, Seen> steps = steps(stage.cluster());
        Comparator<Visit> order = Comparator.<Visit>comparingInt(visit -> tried.getOrDefault(visit, 0)
                        + missed.getOrDefault(visit.step().text(), 0))
                .thenComparingInt(
                        visit -> visited.getOrDefault(visit.step(), 0) + (regular.contains(visit.step()) ? 0 : 2));
        for (int i = 0; i < (stage.speed().restart().toSeconds() > 0 ? VISITS / 2 : VISITS); i++) {
            // The most frequent steps carry the clients' writes, and must not wait for all others.
            Visit visit = visits(stage)
                    .min(i == 1 ? order.thenComparingLong(one -> -one.count(steps)) : order)
                    .orElseThrow();
            tried.merge(visit, 1, Integer::sum);
            visited.merge(visit.step(), 1, Integer::sum);
            plan.visit(visit.step(), visit.crash(), steps);
        }
        return plan.finish();
    }

    /** The rarest steps first. */
    private Stream<Visit> visits(Stage stage) {
        List<Crash> possible = plan(stage).crashes();
        return steps(stage.cluster()).values().stream()
                .sorted(Comparator.comparingLong(Seen::count))
                .map(Seen::step)
                .filter(step -> missed.getOrDefault(step.text(), 0) < MOST_MISSES)
                .flatMap(step ->
                        Crash.at(step).stream().filter(possible::contains).map(crash -> new Visit(step, crash)));
    }

    private CrashPlan plan(Stage stage) {
        return new CrashPlan(stage, promises);
    }

    private Map<FileStep, Seen> steps(ClusterSettings cluster) {
        return known.computeIfAbsent(new Setup(cluster), unused -> new LinkedHashMap<>());
    }

    @Override
    public void learn(Outcome any) throws IOException {
        CrashRecord run = CrashRecord.read(any.run());
        int nodes = any.scenario().nodes();
        Map<FileStep, Seen> steps =
                steps(new ClusterSettings(nodes, any.scenario().nodeOptions(), Set.of()));
        for (Seen seen : run.seen()) {
            // What comes more often than nodes restart needs no crash.
            boolean isOfLoad = Cause.of(seen) != Cause.OPERATION
                    && seen.count() > 2L * nodes * run.faults().size();
            if (seen.count() > 0 && (isOfLoad || Cause.of(seen) != Cause.OTHER)) {
                if (Cause.of(seen).compareTo(Cause.RESTART) < 0
                        || 2 * seen.count() >= run.faults().size()) {
                    regular.add(seen.step());
                }
                steps.merge(
                        seen.step(), isOfLoad ? new Seen(seen.step(), seen.count(), null) : seen, CrashPoints::merged);
            }
        }
        any.scenario().triggers().stream()
                .map(Trigger::argument)
                .filter(step -> run.struck().stream().noneMatch(strike -> strike.endsWith(" at " + step)))
                // The later ones may only have lacked their turn.
                .findFirst()
                .ifPresent(step -> missed.merge(step, 1, Integer::sum));
    }

    private static Seen merged(Seen old, Seen fresh) {
        Seen simpler = Cause.of(fresh).compareTo(Cause.of(old)) < 0 ? fresh : old;
        return new Seen(old.step(), old.count() + fresh.count(), simpler.cause());
    }
}
