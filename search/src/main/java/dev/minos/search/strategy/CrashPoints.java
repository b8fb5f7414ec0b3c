package dev.minos.search.strategy;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Need;
import dev.minos.fault.PowerFault;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.ClusterSettings.Snapshots;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.system.internal.spi.Promises;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Strikes the steps by which a store changes its files in situations that the sweep does not have: in clusters,
 * under every workload, and several in a row (after PACE, OSDI 2016). The steps take turns, the rare ones first.
 */
public final class CrashPoints implements Strategy {
    private static final int VISITS = 6;

    /** Each visit costs a restart or two, and an episode should end before later writes hide what the first one did. */
    private static final long RESTARTING_MILLIS = 4_000;

    private final Rules rules;
    private final Map<Setup, StepMap> maps = new HashMap<>();
    private final Map<Setup, Integer> drawn = new HashMap<>();
    private final Set<Setup> working = new HashSet<>();
    private final Map<Visit, Integer> tried = new HashMap<>();
    private final Map<FileStep, Integer> visited = new HashMap<>();
    private final Map<String, Integer> acted = new HashMap<>();
    private final IdentityHashMap<Draft, List<Visit>> running = new IdentityHashMap<>();

    /** The faults that earlier searches have struck with, by the text of the step. */
    private final Map<String, List<String>> earlier = new HashMap<>();

    /** A store that fails at any power failure would never get to its other steps, so such a failure suspends them. */
    private int failuresInARow;

    private int withoutPower;
    private boolean hasVisitedCluster;

    /** The episode that ended last has struck a step. */
    private boolean hasStruck;

    /**
     * @param isStrict whether some power failures lose what only a strict disk loses
     * @param isAlone whether the search consists of the sweep
     */
    public record Rules(Promises promises, List<AdminFault> operations, boolean isStrict, boolean isAlone) {}

    /** What decides which steps a cluster takes. */
    private record Setup(boolean isSingle, boolean snapshotsOften) {
        Setup(ClusterSettings cluster) {
            this(cluster.nodes() == 1, cluster.snapshotsOften());
        }

        Setup(Scenario scenario) {
            this(new ClusterSettings(scenario.nodes(), scenario.nodeOptions(), Set.of()));
        }
    }

    /** @param setup only of a busy step, which is tried anew in each */
    private record Visit(
            FileStep step, Crash crash, @Nullable Setup setup) {
        String verb() {
            return crash.kind().verb();
        }
    }

    public CrashPoints(Rules rules) {
        this.rules = rules;
    }

    /** Returns whether a search of crash points owes faults of this kind. An isolation only leads to some steps. */
    public static boolean owes(FaultKind kind) {
        return kind == FaultKind.ADMIN || Stream.of(Crash.values()).anyMatch(crash -> crash.kind() == kind);
    }

    /** Puts these faults of an earlier search last at that step, so that this one goes on where it stopped. */
    public void postpone(String step, Set<String> faults) {
        earlier.put(step, faults.stream().map(FaultKind::verbOf).distinct().toList());
        visited.put(FileStep.parse(step), faults.size());
    }

    @Override
    public String name() {
        return "crash-points";
    }

    /** A step may carry another kind of record each time, so one that has been struck is still worth some time. */
    @Override
    public double share(DrawContext context) {
        boolean canRun = context.has(Need.DISK)
                && context.repertoire().events().contains(Trigger.Event.FILE)
                && !Crash.allowed(context, rules.promises()).isEmpty();
        double ofClusters = context.elects() ? Share.CRASH_POINTS_BESIDE_CHAINS : Share.CRASH_POINTS;
        double usual = context.repertoire().isReplicated() ? ofClusters : Share.CRASH_POINTS_OF_ONE_NODE;
        boolean isNew = !hasVisitedCluster && !context.isSingleNode();
        double novelty = isNew ? 4 : hasMore(context) ? 1 : Decay.HALF;
        return canRun ? usual * novelty * context.profile().crashYield() : 0;
    }

    @Override
    public Traits traits() {
        return Traits.LOCAL_RECOVERY;
    }

    /** The first episode has shown the node's steps, and no replica repairs what a crash there damages. */
    @Override
    public boolean isUrgent(DrawContext context, int episodesOfCluster) {
        return context.isSingleNode() && episodesOfCluster == 1;
    }

    boolean hasMore(DrawContext context) {
        return !drawn.containsKey(new Setup(context.cluster()))
                || visits(context).anyMatch(visit -> tried.getOrDefault(visit, 0) == 0);
    }

    /** Snapshots repair damage, but they also have steps of their own. So the clusters take turns. */
    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        int nodes = usual.size();
        Setup plain = new Setup(nodes == 1, false);
        Setup next = Stream.of(
                        new Setup(nodes == 1, usual.repertoire().options().contains("snapshot-every")), plain)
                .filter(setup -> working.contains(setup) || drawn.getOrDefault(setup, 0) < 2)
                .min(Comparator.comparingInt(setup -> drawn.getOrDefault(setup, 0) / 2))
                .orElse(plain);
        return new ClusterRequirements(
                nodes, Set.of(Need.DISK), next.snapshotsOften() ? Snapshots.FREQUENT : Snapshots.AS_SHIPPED);
    }

    @Override
    public Draft draw(DrawContext context) {
        Setup setup = new Setup(context.cluster());
        StepMap map = map(setup);
        CrashPlan plan = new CrashPlan(context, rules, map, crashes(context));
        int number = drawn.merge(setup, 1, Integer::sum);
        if (visits(context).findAny().isEmpty()) {
            return plan.survey();
        }
        // The load that rare steps need would soon repair what a busy one loses, so every third episode has none.
        boolean isAllBusy = !plan.hasReplicas() && !setup.snapshotsOften() && number % 3 == 2;
        long each = 1 + context.profile().restart() + context.serving();
        long affordable = Math.max(RESTARTING_MILLIS, context.profile().faultTime()) / each;
        long least = plan.hasReplicas() ? 1 : 2;
        long count =
                Math.max(least, Math.min(plan.hasReplicas() && context.elects() ? VISITS / 2 : VISITS, affordable));
        List<Visit> visits = new ArrayList<>();
        for (long left = count; left > 0; left = plan.mayWaitLong() ? Math.min(1, left - 1) : left - 1) {
            // What a busy step loses is a few writes. It comes last, so that the final reads still miss them.
            boolean isBusy = count == 1
                    ? number % 3 == 1
                    : isAllBusy || (left == 1 && (!setup.isSingle() || (count > 2 && setup.snapshotsOften())));
            Visit visit = visits(context)
                    .min(Comparator.comparing((Visit one) -> map.isBusy(one.step()) != isBusy)
                            .thenComparingInt(this::triesEver)
                            .thenComparingInt(one -> visited.getOrDefault(one.step(), 0))
                            .thenComparing(one -> map.cause(one.step()))
                            .thenComparingInt(one -> acted.getOrDefault(StepMap.action(one.step()), 0)))
                    .orElseThrow();
            count(visit, 1);
            visits.add(visit);
            plan.visit(visit.step(), visit.crash(), left == 1);
        }
        hasVisitedCluster |= !context.isSingleNode();
        Draft draft = plan.finish();
        running.put(draft, visits);
        return draft;
    }

    @Override
    public void dropped(Draft own) {
        running.getOrDefault(own, List.of()).forEach(visit -> count(visit, -1));
        running.remove(own);
    }

    private Stream<Visit> visits(DrawContext context) {
        List<Crash> possible = crashes(context);
        Setup setup = new Setup(context.cluster());
        return map(setup)
                .reachable()
                .flatMap(step -> Crash.at(step).stream()
                        .filter(possible::contains)
                        .map(crash -> new Visit(step, crash, map(setup).isBusy(step) ? setup : null)));
    }

    private List<Crash> crashes(DrawContext context) {
        List<Crash> all = Crash.allowed(context, rules.promises());
        return withoutPower > 0 && all.contains(Crash.KILL) ? List.of(Crash.KILL) : all;
    }

    private int triesEver(Visit visit) {
        List<String> struck = earlier.getOrDefault(visit.step().text(), List.of());
        return tried.getOrDefault(visit, 0) + (struck.contains(visit.verb()) ? 1 : 0);
    }

    private void count(Visit visit, int times) {
        tried.merge(visit, times, Integer::sum);
        acted.merge(StepMap.action(visit.step()), times, Integer::sum);
        visited.merge(visit.step(), times, Integer::sum);
    }

    private StepMap map(Setup setup) {
        return maps.computeIfAbsent(setup, unused -> new StepMap());
    }

    @Override
    public void learn(Outcome any) {
        CrashRecord run = any.crashes();
        // The steps of another build would never come on a cluster of the first.
        if (run.seen().isEmpty() || any.draft().traffic() == TrafficProfile.TOUR || Upgrades.areIn(any.scenario())) {
            return;
        }
        Setup setup = new Setup(any.scenario());
        map(setup).learn(run, any.took());
        if (!run.faults().isEmpty()) {
            working.add(setup);
        }
        List<String> strikes = new ArrayList<>(run.struck());
        strikes.replaceAll(strike -> strike.replace(" strict at ", " at "));
        for (Visit visit : running.getOrDefault(any.draft(), List.of())) {

            boolean hasCome =
                    strikes.remove(visit.verb() + " at " + visit.step().text());
            boolean wasAwaited = run.awaiting(visit.step().text()).isPresent();
            count(visit, hasCome || wasAwaited ? 0 : -1);
            // After a failure, the store may have been unable to take any step.
            if (hasCome || (wasAwaited && (any.hasPassed() || run.struck().isEmpty()))) {
                map(setup).awaited(visit.step(), hasCome);
            }
        }
        hasStruck = !run.struck().isEmpty();
    }

    @Override
    public boolean ended(Outcome own) {
        boolean isSurvey = running.remove(own.draft()) == null;
        if (own.scenario().faults().stream().anyMatch(PowerFault.class::isInstance)) {
            failuresInARow = own.hasPassed() ? 0 : failuresInARow + 1;
            withoutPower = 4 * (failuresInARow - 1);
        } else {
            withoutPower--;
        }
        return isSurvey ? map(new Setup(own.scenario())).busiest().isPresent() : hasStruck;
    }
}
