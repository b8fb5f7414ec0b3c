package dev.minos.search.strategy;

import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.language.Trigger.Event;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.FaultTemplate.Effect;
import dev.minos.search.generate.FaultTemplate.Shape;
import dev.minos.search.generate.SearchParameters.Chance;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.When;
import dev.minos.search.strategy.ChainTiming.Roles;
import dev.minos.search.strategy.ChainTiming.Start;
import dev.minos.search.strategy.ShortChain.Aid;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Draws the faults of an episode of {@link Chains}. Used once, by one thread.
 *
 * <p>A chain begins in a healthy cluster and consists of a few steps, each of which comes {@code instead} of the one
 * before. The cluster is therefore never whole within a chain: a node that returns is needed at once, with the log and
 * the term that it has, and a link that stays cut delivers its bytes several terms late. While a leader is cut off, the
 * next step waits for the election and strikes the candidate, the new leader or its voter. Otherwise it comes after a
 * random time, often while the node that has just returned is catching up.
 *
 * <p>Each episode has habits of its own, as in swarm testing (Groce et al., ISSTA 2012). Independent draws would rarely
 * give five similar steps in a row.
 */
final class ChainPlan {
    /** Cuts and pauses are the cheapest ways to change a leader, and they keep what the nodes have in memory. */
    private static final Map<FaultFamily, Double> WEIGHTS =
            Map.of(FaultFamily.PARTITION, 4.0, FaultFamily.KILL, 2.0, FaultFamily.PAUSE, 2.0, FaultFamily.POWER, 1.5);

    private static final long FAST_LINK_MILLIS = 8;
    private static final int SERVED_WRITES = 3;

    /** A ramp lasts for up to six elections. */
    private static final long LONGEST_RAMPED_ELECTION = 2_000;

    private final Choices choices;
    private final List<FaultTemplate> possible;
    private final List<FaultTemplate> deafening;
    private final List<FaultTemplate> crashing;
    private final boolean seesElections;
    private final boolean snapshotsOften;
    private final int nodes;
    private final long election;
    private final long restart;

    /** A store that has no reason not to serve gets this long to do so. */
    private final long patience;

    private final @Nullable FaultTemplate removal;

    private final List<Plan.Step> steps = new ArrayList<>();

    /** Every link has this delay, which leaves time to strike between a message and its effect. */
    private final long delay;

    private final double leaderShare;
    private final double isolationShare;
    private final double restartShare;
    /** A second node has a bad link at this share of the steps, so that the election fails or is contested. */
    private final double contestShare;

    private final ChainTiming timing;

    /** Whether the last step has left a node that must start. */
    private boolean wasDown;

    /** What happens before the first leader of a chain is struck. The logs then differ when the election begins. */
    private enum Opening {
        /** A follower is away and falls behind. */
        LAGGARD,
        NONE,
        /** The followers get entries that the leader does not know them to have. */
        DEAF_LEADER,
        /** Replies take longer and longer, so that the leader has no reason to step down. */
        LATE_REPLIES,
        /** The followers crash, and the leader is gone before it can repair what they have lost. */
        CRASHED_FOLLOWERS
    }

    ChainPlan(DrawContext context) {
        ClusterSettings cluster = context.cluster();
        choices = context.choices();
        List<FaultTemplate> quick = context.faults(fault -> !fault.effect().restarts());
        double restarting = (1 + context.profile().ease()) / 2;
        // A restart takes as long as several elections, and longer still under a clock that can be set.
        boolean restarts = cluster.needs().contains(Need.DISK)
                || quick.stream().noneMatch(ChainPlan::suits)
                || (!cluster.needs().contains(Need.CLOCK) && !choices.either("chain quick", restarting));
        possible = restarts ? context.faults() : quick;
        deafening = all(Shape.TO_NODE, FaultKind.CUT);
        crashing = all(Shape.NODE, FaultKind.KILL, FaultKind.UNSYNC_DROP);
        seesElections = context.repertoire().reportsLeader();
        snapshotsOften = cluster.snapshotsOften();
        nodes = cluster.nodes();
        election = (context.profile().election() + context.profile().slack()) * (cluster.isRelaxed() ? 2 : 1);
        restart = context.profile().restart();
        removal = context.repertoire().removal();
        patience = Math.max(8 * election + restart, context.patience()) + restart;
        // Over slow links a log always has a tail, and a node seldom has nothing but its snapshot.
        double fast = snapshotsOften ? 1 : cluster.isRelaxed() ? Decay.SLIGHT : Decay.STRONG;
        boolean isSlow = !(cluster.isRelaxed() && cluster.needs().contains(Need.CLOCK))
                && has(Shape.ALL_LINKS, FaultKind.SLOW)
                && choices.either("chain slow " + fast, fast);
        delay = isSlow ? choices.between(19, Math.min(Millis.MOST_CHAIN_DELAY, Math.max(30, election / 8.0))) : 0;
        leaderShare = cluster.isRelaxed()
                ? Chance.STRIKE_LEADER
                : choices.leastTried("chain leaders", Chance.STRIKE_NEW_LEADER, Decay.SLIGHT);
        isolationShare = choices.leastTried("chain isolation", Chance.ISOLATION, Decay.SLIGHT);
        restartShare = choices.any(Chance.RESTART_IN_CHAIN) * Math.min(1, 4.0 * election / Math.max(1, restart));
        contestShare = choices.leastTried("chain contests", Chance.CONTEST, Decay.HALF);
        double hasteShare = cluster.isRelaxed()
                ? Chance.HASTE_IF_RELAXED
                : choices.leastTried("chain haste", isSlow ? Chance.HASTE_IF_SLOW : Chance.HASTE, Decay.MILD);
        timing = new ChainTiming(
                choices, new ChainTiming.Habits(election, delay, hasteShare, seesElections, !deafening.isEmpty()));
    }

    /** Returns whether a fault can be a link of a chain. One that waits for its node cannot. */
    static boolean suits(FaultTemplate fault) {
        return WEIGHTS.containsKey(FaultFamily.of(fault))
                && fault.effect() != Effect.DEGRADES
                && fault.effect() != Effect.INSTANT
                && !Set.of(FaultKind.STOP, FaultKind.TORN_WRITE, FaultKind.STALL)
                        .contains(fault.kind());
    }

    /** Chains for about this long. */
    List<Plan.Step> steps(long millis) {
        while (timing.length() < millis) {
            if (!(nodes == 3 && seesElections && shortChain())) {
                chain();
            }
            prolongUntilServed();
        }
        if (seesElections && removal != null && steps.stream().allMatch(step -> step.until() == null)) {
            // Without a write under some fault, the episode would get no verdict.
            When serving = When.then(0).on(Event.WRITE, 0, patience);
            steps.add(serving.inject(aim(removal, Alias.IT), election, SERVED_WRITES, election + patience));
        }
        if (delay > 0) {
            steps.add(0, When.then(0).inject(Fault.parse("slow all>all " + delay + "ms"), timing.length()));
        }
        return steps;
    }

    /**
     * A store may need much longer to serve than to elect. What a chain has left behind is only tested once a leader has
     * built on it, so its last fault stays until then, if it takes only a minority away.
     */
    private void prolongUntilServed() {
        Plan.Step last = steps.get(steps.size() - 1);
        boolean takesMinority = FaultKind.of(last.fault()) != FaultKind.CUT
                && last.fault().targets().stream().noneMatch(Target.Role.class::isInstance);
        if (last.start() == Plan.Start.INSTEAD && takesMinority) {
            Plan.Until until = new Plan.Until(SERVED_WRITES, last.hold().plusMillis(patience));
            steps.set(
                    steps.size() - 1,
                    new Plan.Step(last.at(), last.hold(), last.fault(), last.start(), last.trigger(), until));
        }
    }

    /** Returns false if it is the turn of a random chain. */
    private boolean shortChain() {
        Set<FaultKind> kinds = possible.stream().map(FaultTemplate::kind).collect(Collectors.toSet());
        Set<Aid> aids = EnumSet.of(snapshotsOften ? Aid.SNAPSHOTS : Aid.LONG_LOGS);
        if (delay > 0) {
            aids.add(Aid.SLOW_LINKS);
        }
        ShortChain.Times times = new ShortChain.Times(election, Math.max(FAST_LINK_MILLIS, delay), restart);
        List<Plan.Step> drawn = ShortChain.draw(aids, kinds, times, choices);
        if (drawn.isEmpty()) {
            return false;
        }
        // The node that has returned last may first depose the leader.
        steps.add(start(timing.elections(0.8, 1.6) + 2 * delay).move(drawn.get(0)));
        steps.addAll(drawn.subList(1, drawn.size()));
        timing.add((3 + drawn.size()) * (election + 2 * delay));
        return true;
    }

    /** The first fault leaves the slow links time to be verified. */
    private When start(long rest) {
        return steps.isEmpty()
                ? new When(Plan.Start.AT, 2 * ChainTiming.LEAST_MILLIS + 3 * delay, null)
                : When.then(rest);
    }

    private void chain() {
        long rest = timing.elections(0.2, 1);
        timing.add(rest);
        wasDown = false;
        Event serving = seesElections ? Event.WRITE : Event.LEADER;
        Start start = opening(new Start(start(rest).on(serving, 0, patience), 0, Roles.LEADER));
        String node = Alias.IT;
        for (long left = choices.between(3, 7); left > 0; left--) {
            // What a leader has committed without this node shows only after the next election.
            left += left == 1 && start.roles() == Roles.ELECTED && !node.equals(Alias.IT) ? 1 : 0;
            FaultTemplate fault = start.roles() == Roles.CANDIDATE && choices.chance(Chance.DEAFEN_CANDIDATE)
                    ? choices.any(deafening)
                    : fault();
            boolean deposes = (start.roles() == Roles.UNKNOWN || node.equals(Alias.IT))
                    && fault.effect().leavesQuorum()
                    // A leader that only hears nothing may go on sending heartbeats.
                    && Set.of(Shape.NODE, Shape.FROM_NODE, Shape.PAIR).contains(fault.shape());
            if (deposes && left > 1 && !deafening.isEmpty() && choices.chance(contestShare)) {
                // Whatever the second node has asked for reaches it only after it has been away.
                String second = other(node);
                start = step(
                        start,
                        aim(fault, node),
                        badLink(second),
                        timing.after(timing.elections(1.3, 3), Roles.UNKNOWN));
                wasDown = fault.effect().restarts();
                node = choices.chance(Chance.STRIKE_CONTESTER) ? second : other(second);
                continue;
            }
            boolean restarts = fault.effect() == Effect.REMOVES && !crashing.isEmpty() && choices.chance(restartShare);
            // The nodes that are left may need one that is still starting.
            long wait = wasDown || restarts ? restart : 0;
            Start next =
                    left == 1 ? timing.end(fault, deposes, wait) : timing.next(fault, deposes, wait, start.roles());
            start = step(start, aim(fault, node), restarts ? restart(node) : clock(node), next);
            wasDown = fault.effect().restarts() || (restarts && !deposes);
            node = target(start.roles());
        }
    }

    /** @param beside a second fault, which lasts as long unless it is a restart */
    private Start step(Start start, Fault fault, @Nullable Fault beside, Start next) {
        steps.add(start.when().inject(fault, next.longest()));
        if (beside != null) {
            steps.add(When.with(0).inject(beside, FaultKind.of(beside).impact().restartsNodes() ? 1 : next.longest()));
        }
        return next;
    }

    /** Returns when the leader is to be struck. */
    private Start opening(Start start) {
        List<FaultTemplate> muting = all(Shape.FROM_NODE, FaultKind.CUT);
        List<Opening> openings = new ArrayList<>(List.of(Opening.values()));
        openings.removeIf(opening -> switch (opening) {
            case LAGGARD, NONE -> false;
            case DEAF_LEADER -> deafening.isEmpty();
            case LATE_REPLIES ->
                muting.isEmpty() || !has(Shape.TO_NODE, FaultKind.RAMP) || election > LONGEST_RAMPED_ELECTION;
            case CRASHED_FOLLOWERS -> crashing.isEmpty() || restart > 12 * election;
        });
        return switch (choices.leastTried("chain opening", openings, Decay.SLIGHT)) {
            case NONE -> start;
            case LAGGARD -> {
                String away = other(Alias.IT);
                FaultTemplate fault = fault();
                wasDown = fault.effect().restarts();
                yield step(
                        start,
                        aim(fault, away),
                        null,
                        timing.after(timing.elections(0.4, 3) + ChainTiming.standstill(fault), Roles.LEADER));
            }
            case DEAF_LEADER ->
                step(
                        start,
                        aim(choices.any(deafening), Alias.IT),
                        null,
                        timing.after(timing.elections(0.2, 0.9), Roles.LEADER));
            case CRASHED_FOLLOWERS -> {
                FaultTemplate fault =
                        choices.any(Choices.preferring(crashing, one -> one.kind() == FaultKind.UNSYNC_DROP));
                wasDown = true;
                Start next = timing.after(timing.elections(0.2, 0.6) + ChainTiming.standstill(fault), Roles.LEADER);
                yield step(start, aim(fault, "others"), null, next);
            }
            case LATE_REPLIES -> {
                long late = timing.elections(2.5, 4) + 4 * delay;
                long rise = late * 3 / 2;
                timing.add(rise + late);
                steps.add(start.when().inject(Fault.parse("ramp all>it " + late + "ms over " + rise + "ms"), 1));
                steps.add(When.with(rise).inject(aim(choices.any(muting), Alias.IT), late));
                yield new Start(new When(Plan.Start.THEN, 0, start.when().trigger()), 0, Roles.LEADER);
            }
        };
    }

    private String target(Roles roles) {
        double ofLeader = roles == Roles.LEADER ? Chance.STRIKE_LEADER : leaderShare;
        if (roles == Roles.CANDIDATE || choices.chance(roles == Roles.UNKNOWN ? Chance.SAME_NODE_IN_CHAIN : ofLeader)) {
            return Alias.IT;
        }
        // Without the voter, the new leader depends on the old one, whose log has a tail that no other node has.
        return roles == Roles.ELECTED ? Alias.other(choices.chance(Chance.STRIKE_VOTER) ? 2 : 1) : other(Alias.IT);
    }

    private String other(String node) {
        return choices.any(IntStream.range(0, nodes)
                .mapToObj(number -> number == 0 ? Alias.IT : Alias.other(number))
                .filter(name -> !name.equals(node))
                .toList());
    }

    private Fault aim(FaultTemplate fault, String node) {
        return fault.at(node, other(node), election, choices);
    }

    private List<FaultTemplate> all(Shape shape, FaultKind... kinds) {
        return possible.stream()
                .filter(fault -> fault.shape() == shape && List.of(kinds).contains(fault.kind()))
                .toList();
    }

    private boolean has(Shape shape, FaultKind kind) {
        return !all(shape, kind).isEmpty();
    }

    private FaultTemplate fault() {
        List<FaultTemplate> suitable =
                possible.stream().filter(ChainPlan::suits).toList();
        // In a larger cluster, one node that is cut off leaves the others a spare.
        List<FaultTemplate> cut = nodes >= 5 && choices.chance(Chance.CUT_OFF_PAIR)
                ? all(Shape.PAIR, FaultKind.PARTITION)
                : all(Shape.NODE, FaultKind.ISOLATE);
        if (!cut.isEmpty() && choices.chance(isolationShare)) {
            return choices.any(cut);
        }
        FaultFamily family = choices.family("chain family", suitable, one -> WEIGHTS.getOrDefault(one, 1.0));
        return choices.fault("chain fault", family.among(suitable), any -> 1);
    }

    /** The node hears the others late or not at all. */
    private Fault badLink(String node) {
        return has(Shape.TO_NODE, FaultKind.SLOW) && choices.chance(Chance.SLOW_CONTESTER)
                ? Fault.parse("slow all>" + node + " " + timing.elections(0.3, 1.2) + "ms")
                : aim(choices.any(deafening), node);
    }

    /** Restarts a node at once, mostly a voter. It must remember what it has promised to the node that is now away. */
    private Fault restart(String away) {
        String node = !away.equals(Alias.other(2)) && choices.chance(Chance.RESTART_VOTER) ? Alias.other(2) : other("");
        return aim(choices.any(crashing), node);
    }

    /** A wrong clock matters when its node must decide alone whether a lease has ended. */
    private @Nullable Fault clock(String away) {
        List<FaultTemplate> jump = FaultFamily.CLOCK.templates().subList(0, 1);
        return possible.containsAll(jump) && choices.chance(Chance.CLOCK_JUMP)
                ? aim(choices.any(jump), choices.chance(Chance.CLOCK_OF_ABSENT) ? away : other(away))
                : null;
    }
}
