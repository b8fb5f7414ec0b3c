package dev.minos.scenario.internal.replication;

import dev.minos.fault.Plan;
import dev.minos.fault.Trigger.Event;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.ClusterSettings.ClusterRequirements;
import dev.minos.scenario.internal.generate.ClusterSettings.Snapshots;
import dev.minos.scenario.internal.generate.DrawContext;
import dev.minos.scenario.internal.generate.FaultTemplate;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Handling;
import dev.minos.scenario.internal.generate.Repertoire;
import dev.minos.scenario.internal.generate.SearchParameters.Decay;
import dev.minos.scenario.internal.generate.SearchParameters.Share;
import dev.minos.scenario.internal.generate.StoreProfile;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.generate.TrafficProfile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Takes a replicated store through one {@link Situation} after another, those first that no episode has reached. */
public final class Replication implements Strategy {
    private static final Handling HANDLING = Handling.USUAL.measuring(Handling.Measures.SITUATIONS);

    /** An episode is short, because a later fault may repair what only the final reads would show. */
    private static final long USUAL_MILLIS = 10_000;

    private static final int FAILOVERS_OF_A_STEP = 2;
    private static final int LEAST_STEPS = 3;
    private static final int MOST_STEPS = 10;

    /** A heavy store needs several times its failover time to take a node back. */
    private static final int MOST_HEAVY_STEPS = 6;

    /** The first scripts restart no node unless their situation is about that. */
    private static final int QUICK_SCRIPTS = 4;

    /** The opening ends after so many scripts, which is about two for each situation. */
    private static final int OPENING_SCRIPTS = 32;

    /** A situation that no episode with a verdict has reached is drawn so many times as often. */
    private static final double UNREACHED_WEIGHT = 3;

    /** One that needs five nodes, which not every cluster has, is drawn so many times as often. */
    private static final double OF_FIVE_WEIGHT = 6;

    private static final Map<FaultKind, Situation> LOSSES = Map.of(
            FaultKind.ISOLATE,
            Situation.LEADER_CUT_OFF,
            FaultKind.PAUSE,
            Situation.LEADER_PAUSED,
            FaultKind.KILL,
            Situation.LEADER_CRASHED);

    /** The situations of the episodes that have passed, and of those with a finding. */
    private final Set<String> passed = new HashSet<>();

    private final Set<String> failed = new HashSet<>();
    private final Map<Setup, Integer> scriptsBySetup = new EnumMap<>(Setup.class);
    private int scripts;

    /** The clusters that it asks for, each with its part of the scripts. */
    private enum Setup {
        /** Only with five nodes has a leader in a minority a follower, and a majority more than two logs. */
        FIVE(5, Snapshots.AS_SHIPPED, 3),
        THREE_WITH_SNAPSHOTS(3, Snapshots.FREQUENT, 2),
        FIVE_WITH_SNAPSHOTS(5, Snapshots.FREQUENT, 1),
        THREE(3, Snapshots.AS_SHIPPED, 1);

        final int nodes;
        final Snapshots snapshots;
        final double weight;

        Setup(int nodes, Snapshots snapshots, double weight) {
            this.nodes = nodes;
            this.snapshots = snapshots;
            this.weight = weight;
        }

        static Setup of(ClusterSettings cluster) {
            if (cluster.nodes() >= 5) {
                return cluster.snapshotsOften() ? FIVE_WITH_SNAPSHOTS : FIVE;
            }
            return cluster.snapshotsOften() ? THREE_WITH_SNAPSHOTS : THREE;
        }
    }

    /** Returns the names of the situations at which a search with this repertoire can aim. */
    public static List<String> reachable(Repertoire repertoire) {
        ClusterSettings largest = new ClusterSettings(Collections.max(repertoire.sizes()), Map.of(), Set.of());
        DrawContext context =
                new Generator(repertoire, 0).context(largest.withFrequentSnapshots(repertoire), StoreProfile.UNKNOWN);
        return possible(context).stream().map(Situation::text).toList();
    }

    private static List<Situation> possible(DrawContext context) {
        return Stream.of(Situation.values())
                .filter(situation -> suits(context) && (context.size() >= 5 || !situation.needsFiveNodes()))
                .filter(situation -> situation != Situation.SNAPSHOT_RECEIVED
                        || context.cluster().snapshotsOften())
                .filter(situation -> Scripts.kinds(situation, context).stream()
                        .noneMatch(kind -> context.faults(kind).isEmpty()))
                .toList();
    }

    private static boolean suits(DrawContext context) {
        Repertoire repertoire = context.repertoire();
        return context.elects()
                && context.size() >= 3
                && repertoire.events().containsAll(Set.of(Event.WRITE, Event.NEW_LEADER))
                && !context.faults(FaultTemplate::removesOne).isEmpty();
    }

    @Override
    public String name() {
        return "replication";
    }

    @Override
    public double share(DrawContext context) {
        if (!suits(context) || !context.profile().failsOver()) {
            return 0;
        }

        double share = scripts < OPENING_SCRIPTS && context.affordsFailovers()
                ? Math.max(Share.LEAST_OPENING_REPLICATION, context.profile().openingShare())
                : Share.REPLICATION;
        // With a smaller share here than on five nodes, it saves its time for the start of such a cluster.
        boolean awaitsFive = scripts > 0
                && context.size() < 5
                && context.repertoire().sizes().contains(5)
                && scriptsBySetup.keySet().stream().noneMatch(setup -> setup.nodes == 5);
        return awaitsFive ? Decay.HALF * share : share;
    }

    @Override
    public boolean opens(DrawContext context) {
        return true;
    }

    @Override
    public boolean keepsNodesUp() {
        return true;
    }

    /** Disks and clocks that can fail would slow the nodes down, and after lost packets TCP backs off. */
    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        boolean setsSnapshots = usual.repertoire().options().contains("snapshot-every");
        Setup next = Stream.of(Setup.values())
                .filter(setup -> setsSnapshots || setup.snapshots == Snapshots.AS_SHIPPED)
                .min(Comparator.comparingDouble(setup -> scriptsBySetup.getOrDefault(setup, 0) / setup.weight))
                .orElseThrow();
        return new ClusterRequirements(next.nodes, Set.of(), next.snapshots);
    }

    @Override
    public Draft draw(DrawContext context) {
        long fitting =
                Math.max(USUAL_MILLIS, context.profile().faultTime()) / (FAILOVERS_OF_A_STEP * context.failover());
        int most = context.profile().isHeavy() ? MOST_HEAVY_STEPS : MOST_STEPS;
        List<Situation> possible = possible(context);
        List<Plan.Step> steps = new ArrayList<>();
        while (steps.size() < Math.max(LEAST_STEPS, Math.min(most, fitting))) {
            Situation next = context.choices()
                    .leastTried(
                            "situation of " + context.size(), possible, Situation::text, one -> weight(one, context));
            steps.addAll(Scripts.draw(next, context, removals(context)));
            scriptsBySetup.merge(Setup.of(context.cluster()), 1, Integer::sum);
            scripts++;
        }
        return new Draft(TrafficProfile.SPREAD, steps, List.of(), HANDLING);
    }

    private double weight(Situation situation, DrawContext context) {
        List<FaultKind> kinds = Scripts.kinds(situation, context);
        double ofKills = kinds.contains(FaultKind.KILL) ? killWeight(context) : 1;
        boolean isUnreached = !passed.contains(situation.text()) && !failed.contains(situation.text());
        // A longer script passes through the situations of shorter ones.
        return (isUnreached ? UNREACHED_WEIGHT : avoidance(situation))
                * kinds.size()
                * (situation.needsFiveNodes() ? OF_FIVE_WEIGHT : 1)
                * (scripts < QUICK_SCRIPTS ? Math.pow(ofKills, QUICK_SCRIPTS) : ofKills);
    }

    /** A bug that every loss of the leader of one kind runs into would end each script at its first step. */
    private double avoidance(Situation situation) {
        return failed.contains(situation.text()) && !passed.contains(situation.text()) ? Decay.RARE : 1;
    }

    private Scripts.Removals removals(DrawContext context) {
        double ofKills = scripts < QUICK_SCRIPTS && failed.isEmpty() ? 0 : killWeight(context);
        ToDoubleFunction<FaultKind> usual =
                kind -> kind == FaultKind.ISOLATE ? 1 : kind == FaultKind.PAUSE ? Decay.STRONG : Decay.HALF * ofKills;
        return new Scripts.Removals(
                usual, kind -> usual.applyAsDouble(kind) * avoidance(Objects.requireNonNull(LOSSES.get(kind))));
    }

    /** A kill is drawn less often than a cut, by the time that its restart adds to a step. */
    private static double killWeight(DrawContext context) {
        double step = FAILOVERS_OF_A_STEP * context.failover();
        return step / (step + context.profile().restart());
    }

    @Override
    public void learn(Outcome any) {
        if (any.hasPassed()) {
            passed.addAll(any.situations());
        } else if (any.conclusion() == Conclusion.VIOLATED) {
            failed.addAll(any.situations());
        }
    }

    @Override
    public boolean ended(Outcome own) {
        return !own.situations().isEmpty();
    }
}
