package dev.minos.scenario.internal.generate;

import dev.minos.fault.Alias;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.kind.FaultKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Nodes crash amid writes, again and again. The kind of crash, its victims and what widens the moment between a write's
 * steps each take their turns.
 */
public final class Outages implements Strategy {
    private static final long MILLIS = 3_500;
    private static final int MOST_ROUNDS = 5;

    /** The kinds of crash that have been drawn for all nodes of a cluster of the usual size, and of a spare one. */
    private final Set<List<Object>> tried = new HashSet<>();

    private enum Victims {
        ALL,
        /** The node that is left is away when they return, so it cannot make up for what they have lost. */
        ALL_BUT_ONE,
        ONE
    }

    private List<FaultTemplate> untried(Stage stage) {
        return stage.crashes().stream()
                .filter(crash -> crash.kind() != FaultKind.STOP && !tried.contains(List.of(crash, stage.isSpare())))
                .toList();
    }

    @Override
    public double share(Stage stage) {
        return stage.crashes().isEmpty() ? 0 : !untried(stage).isEmpty() ? 0.7 : stage.elects() ? 0.15 : 0.4;
    }

    @Override
    public boolean suitsOneNode() {
        return true;
    }

    @Override
    public ClusterSettings.Wish wish(Stage usual) {
        return new ClusterSettings.Wish(usual.cluster().nodes(), Set.of(Need.DISK), ClusterSettings.Snapshots.ANY);
    }

    @Override
    public Draft draw(Stage stage) {
        Choices choices = stage.choices();
        List<Plan.Step> steps = new ArrayList<>();
        // A node may lose only the writes of one fsync, and few crashes fall between two steps of a commit.
        for (long left = Math.max(1, Math.min(MOST_ROUNDS, MILLIS / (500 + stage.serving()))); left > 0; left--) {
            List<FaultTemplate> first = untried(stage);
            FaultTemplate crash = choices.leastTried(
                    "outage",
                    first.isEmpty() ? stage.crashes() : first,
                    FaultTemplate::verb,
                    one -> one.kind() == FaultKind.UNSYNC_DROP ? 5 : one.kind() == FaultKind.KILL ? 2 : 1);
            tried.add(List.of(crash, stage.isSpare()));
            Victims victims = !first.isEmpty() || stage.cluster().nodes() == 1
                    ? Victims.ALL
                    : choices.leastTried(
                            crash.verb() + " of",
                            List.of(Victims.values()),
                            Victims::name,
                            // Replicas hide the crash of one node; shards do not.
                            one -> one == Victims.ALL
                                    ? 1
                                    : (one == Victims.ONE) == stage.repertoire().failsOver() ? 0.3 : 2);
            round(stage, crash, victims, steps);
        }
        return new Draft(choices.leastTried("outage under", List.of(Flow.LASTING, Flow.FILLING), 0.5), steps);
    }

    private static void round(Stage stage, FaultTemplate crash, Victims victims, List<Plan.Step> steps) {
        Choices choices = stage.choices();
        When when = stage.afterWrites(0, choices.between(50, 300));
        String one = when.trigger() == null ? choices.any(stage.nodes()) : Alias.IT;
        String target = switch (victims) {
            case ALL -> "all";
            case ONE -> one;
            case ALL_BUT_ONE ->
                one.equals(Alias.IT)
                        ? Alias.OTHERS
                        : stage.nodes().stream()
                                .filter(node -> !node.equals(one))
                                .collect(Collectors.joining(","));
        };
        List<FaultKind> delays = Stream.of(FaultKind.SLOW_FSYNC, FaultKind.SLOW)
                .filter(kind -> !stage.faults(kind).isEmpty())
                .toList();
        if (!delays.isEmpty() && choices.leastTried(crash.verb() + " delayed", List.of(true, false), 0.4)) {
            FaultKind delay = choices.leastTried(
                    crash.verb() + " after", delays, crash.needs().isEmpty() || !stage.elects() ? 1 : 0.3);
            long lead = choices.between(200, 200.0 + stage.scale() / 2.0);
            steps.add(when.inject(
                    Fault.parse(delay.verb() + " " + (delay == FaultKind.SLOW ? "all>all" : target) + " "
                            + choices.between(10, 50) + "ms"),
                    lead + 400));
            when = When.with(lead);
        }
        long down = choices.between(20, 300);
        List<FaultTemplate> cuts = stage.faults(FaultKind.ISOLATE);
        if (victims == Victims.ALL_BUT_ONE
                && stage.speed().failsOverQuickly()
                && stage.cluster().nodes() >= 3
                && !cuts.isEmpty()) {
            steps.add(when.inject(stage.aim(crash, target), 300));
            steps.add(When.with(300)
                    .inject(
                            stage.aim(cuts.get(0), one),
                            stage.failover(),
                            10,
                            2 * stage.serving() + 4 * stage.failover()));
        } else {
            steps.add(when.inject(stage.aim(crash, target), down));
        }
    }
}
