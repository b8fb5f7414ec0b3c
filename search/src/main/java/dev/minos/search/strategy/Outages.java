package dev.minos.search.strategy;

import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.ClusterSettings.Snapshots;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.When;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Nodes crash amid writes, again and again. The kind of crash, its victims and what widens the moment between a write's
 * steps each take their turns.
 */
public final class Outages implements Strategy {
    private static final long MILLIS = 3_500;
    private static final int MOST_ROUNDS = 5;

    /** A replicated store that starts slowly may get no other power failures in a short search. */
    private static final int OPENING_ROUNDS = 3;

    /** The kinds of crash that have been drawn for all nodes of a cluster of the usual size, and of a spare one. */
    private final Set<List<Object>> tried = new HashSet<>();

    private enum Victims {
        ALL,
        /** The node that is left is away when they return, so it cannot make up for what they have lost. */
        ALL_BUT_ONE,
        ONE
    }

    private List<FaultTemplate> untried(DrawContext context) {
        return context.suddenCrashes().stream()
                .filter(crash -> !tried.contains(List.of(crash, context.isSingleNode())))
                .toList();
    }

    @Override
    public String name() {
        return "outages";
    }

    @Override
    public double share(DrawContext context) {
        double usual = context.elects() ? Share.OUTAGES_BESIDE_CHAINS : Share.OUTAGES;
        double share = untried(context).isEmpty() ? usual : Share.OUTAGES_UNTRIED;
        return context.crashes().isEmpty() ? 0 : share * context.profile().crashYield();
    }

    /** Few clusters of a heavy store have disks that can fail, so one that has such disks loses power before it is replaced. */
    @Override
    public boolean isUrgent(DrawContext context, int episodesOfCluster) {
        return episodesOfCluster > 0 && !firstPowerFailure(context).isEmpty();
    }

    /** Returns the power failure if a store with elections has not had it on a whole cluster. */
    private List<FaultTemplate> firstPowerFailure(DrawContext context) {
        return untried(context).stream()
                .filter(crash -> context.elects() && context.size() >= 3 && crash.kind() == FaultKind.UNSYNC_DROP)
                .toList();
    }

    @Override
    public Traits traits() {
        return Traits.LOCAL_RECOVERY;
    }

    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        return new ClusterRequirements(usual.size(), Set.of(Need.DISK), Snapshots.ANY);
    }

    @Override
    public Draft draw(DrawContext context) {
        Choices choices = context.choices();
        List<Plan.Step> steps = new ArrayList<>();
        // A node may lose only the writes of one fsync, and few crashes fall between two steps of a commit.
        List<FaultTemplate> opening = firstPowerFailure(context);
        long rounds = Math.max(
                opening.isEmpty() ? 1 : OPENING_ROUNDS, Math.min(MOST_ROUNDS, MILLIS / (500 + context.serving())));
        for (int round = 0; round < rounds || (round < MOST_ROUNDS && context.hasRoomAfter(steps)); round++) {
            List<FaultTemplate> first = opening.isEmpty() ? untried(context) : opening;
            FaultTemplate crash = choices.leastTried(
                    "outage of " + context.size(),
                    first.isEmpty() ? context.crashes() : first,
                    FaultTemplate::verb,
                    one -> one.kind() == FaultKind.UNSYNC_DROP ? 5 : one.kind() == FaultKind.KILL ? 2 : 1);
            tried.add(List.of(crash, context.isSingleNode()));
            // Replicas hide the crash of one node; shards do not.
            Victims hidden = context.repertoire().failsOver() ? Victims.ONE : Victims.ALL_BUT_ONE;
            ToDoubleFunction<Victims> weight =
                    one -> one == Victims.ALL ? Decay.HALF : one == hidden ? Decay.STRONG : 2;
            Victims victims = !first.isEmpty() || context.size() == 1
                    ? Victims.ALL
                    : choices.leastTried(crash.verb() + " of", List.of(Victims.values()), Victims::name, weight);
            round(context, crash, victims, steps);
        }
        return new Draft(
                choices.leastTried("outage under", List.of(TrafficProfile.LASTING, TrafficProfile.FILLING), Decay.HALF),
                steps);
    }

    private static void round(DrawContext context, FaultTemplate crash, Victims victims, List<Plan.Step> steps) {
        Choices choices = context.choices();
        When when = context.afterWrites(0, choices.between(50, 300));
        String one = when.trigger() == null ? choices.any(context.nodes()) : Alias.IT;
        String target = switch (victims) {
            case ALL -> "all";
            case ONE -> one;
            case ALL_BUT_ONE -> one.equals(Alias.IT) ? Alias.OTHERS : String.join(",", context.others(one));
        };
        List<FaultKind> delays = Stream.of(FaultKind.SLOW_FSYNC, FaultKind.SLOW)
                .filter(kind -> !context.faults(kind).isEmpty())
                .toList();
        if (!delays.isEmpty() && choices.either(crash.verb() + " delayed", Decay.CLEAR)) {
            FaultKind delay = choices.leastTried(
                    crash.verb() + " after", delays, crash.needs().isEmpty() || !context.elects() ? 1 : Decay.STRONG);
            long lead = choices.between(200, 200.0 + context.scale() / 2.0);
            String slowed = delay.verb() + " " + (delay == FaultKind.SLOW ? "all>all" : target);
            steps.add(when.inject(Fault.parse(slowed + " " + choices.between(10, 50) + "ms"), lead + 400));
            when = When.with(lead);
        }
        long down = choices.between(20, 300);
        List<FaultTemplate> cuts = context.faults(FaultKind.ISOLATE);
        boolean canFailOver = context.affordsFailovers() && context.size() >= 3;
        if (victims == Victims.ALL_BUT_ONE && canFailOver && !cuts.isEmpty()) {
            steps.add(when.inject(context.aim(crash, target), 300));
            long longest = 2 * context.serving() + 4 * context.failover();
            steps.add(When.with(300).inject(context.aim(cuts.get(0), one), context.failover(), 10, longest));
        } else {
            steps.add(when.inject(context.aim(crash, target), down));
        }
    }
}
