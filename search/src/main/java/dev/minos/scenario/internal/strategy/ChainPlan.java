package dev.minos.scenario.internal.strategy;

import dev.minos.fault.Alias;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.Target;
import dev.minos.fault.Trigger.Event;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.internal.generate.Choices;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.DrawContext;
import dev.minos.scenario.internal.generate.FaultFamily;
import dev.minos.scenario.internal.generate.FaultTemplate;
import dev.minos.scenario.internal.generate.FaultTemplate.Effect;
import dev.minos.scenario.internal.generate.FaultTemplate.Shape;
import dev.minos.scenario.internal.generate.SearchParameters.Chance;
import dev.minos.scenario.internal.generate.SearchParameters.Decay;
import dev.minos.scenario.internal.generate.SearchParameters.Millis;
import dev.minos.scenario.internal.generate.When;
import dev.minos.scenario.internal.strategy.ShortChain.Aid;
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

    /** A cut is verified for about this long, so it cannot be shorter. */
    private static final long LEAST_MILLIS = 60;

    /** A power failure holds up the disks before it strikes. */
    private static final long POWER_MILLIS = 200;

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

    /** Such a store needs seconds to take a node back, so it would not serve at all during a long chain. */
    private final boolean isHeavy;

    private final @Nullable FaultTemplate removal;

    private final List<Plan.Step> steps = new ArrayList<>();

    /** Every link has this delay, which leaves time to strike between a message and its effect. */
    private final long delay;

    private final double leaderShare;
    private final double isolationShare;
    private final double restartShare;
    /** A second node has a bad link at this share of the steps, so that the election fails or is contested. */
    private final double contestShare;
    /** This share of the new leaders gets no time to serve. */
    private final double hasteShare;

    /** The steps so far are expected to take this long. */
    private long length;
    /** Whether the last step has left a node that must start. */
    private boolean wasDown;

    /** When a step begins, and how long the step before may have to wait for that. */
    private record Start(When when, long longest, Roles roles) {}

    /** What is known of the nodes when a step begins. */
    private enum Roles {
        /** {@code it} leads. */
        LEADER,
        /** {@code it} has just been elected, in place of {@code other-1}. */
        ELECTED,
        /** {@code it} asks for votes. */
        CANDIDATE,
        /** There may be no leader. */
        UNKNOWN
    }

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
        isHeavy = context.profile().isHeavy();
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
        hasteShare = cluster.isRelaxed()
                ? Chance.HASTE_IF_RELAXED
                : choices.leastTried("chain haste", isSlow ? Chance.HASTE_IF_SLOW : Chance.HASTE, Decay.MILD);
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
        while (length < millis) {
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
            steps.add(0, When.then(0).inject(Fault.parse("slow all>all " + delay + "ms"), length));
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
        steps.add(start(elections(0.8, 1.6) + 2 * delay).move(drawn.get(0)));
        steps.addAll(drawn.subList(1, drawn.size()));
        length += (3 + drawn.size()) * (election + 2 * delay);
        return true;
    }

    /** The first fault leaves the slow links time to be verified. */
    private When start(long rest) {
        return steps.isEmpty() ? new When(Plan.Start.AT, 2 * LEAST_MILLIS + 3 * delay, null) : When.then(rest);
    }

    private void chain() {
        long rest = elections(0.2, 1);
        length += rest;
        wasDown = false;
        Event serving = seesElections ? Event.WRITE : Event.LEADER;
        Start start = opening(new Start(start(rest).on(serving, 0, patience), 0, Roles.LEADER));
        String node = Alias.IT;
        for (long left = isHeavy ? choices.between(2, 4) : choices.between(3, 7); left > 0; left--) {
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
                start = step(start, aim(fault, node), badLink(second), after(elections(1.3, 3), Roles.UNKNOWN));
                wasDown = fault.effect().restarts();
                node = choices.chance(Chance.STRIKE_CONTESTER) ? second : other(second);
                continue;
            }
            boolean restarts = fault.effect() == Effect.REMOVES && !crashing.isEmpty() && choices.chance(restartShare);
            // The nodes that are left may need one that is still starting.
            long wait = wasDown || restarts ? restart : 0;
            Start next = left == 1 ? end(fault, deposes, wait) : next(fault, deposes, wait, start.roles());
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
                yield step(start, aim(fault, away), null, after(elections(0.4, 3) + standstill(fault), Roles.LEADER));
            }
            case DEAF_LEADER ->
                step(start, aim(choices.any(deafening), Alias.IT), null, after(elections(0.2, 0.9), Roles.LEADER));
            case CRASHED_FOLLOWERS -> {
                FaultTemplate fault =
                        choices.any(Choices.preferring(crashing, one -> one.kind() == FaultKind.UNSYNC_DROP));
                wasDown = true;
                Start next = after(elections(0.2, 0.6) + standstill(fault), Roles.LEADER);
                yield step(start, aim(fault, "others"), null, next);
            }
            case LATE_REPLIES -> {
                long late = elections(2.5, 4) + 4 * delay;
                long rise = late * 3 / 2;
                length += rise + late;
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
                ? Fault.parse("slow all>" + node + " " + elections(0.3, 1.2) + "ms")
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

    private static long standstill(FaultTemplate fault) {
        return FaultFamily.of(fault) == FaultFamily.POWER ? POWER_MILLIS : 0;
    }

    /** A random time between so many elections, in milliseconds. */
    private long elections(double least, double most) {
        return choices.between(least * election, most * election);
    }

    /** The next step comes after a round trip and this time, whatever has happened by then. */
    private Start after(long millis, Roles roles) {
        long time = 2 * delay + millis;
        length += time;
        return new Start(When.instead(time), time + LEAST_MILLIS, roles);
    }

    /**
     * The next step comes right after an acknowledgement. A write that was committed too early is lost only if no
     * further message makes up for it.
     *
     * @param millis until the acknowledgements that are already on their way have arrived
     */
    private Start onWrite(long millis, long wait) {
        long limit = 3 * election + 12 * delay + wait;
        length += millis + election / 2 + 4 * delay;
        return new Start(When.instead(millis).on(Event.WRITE, 0, limit), millis + limit, Roles.LEADER);
    }

    private Start next(FaultTemplate fault, boolean deposes, long wait, Roles roles) {
        // If the node that is struck was not the leader, no election need follow.
        boolean mayElect = deposes && roles != Roles.UNKNOWN;
        if (!mayElect || choices.chance(Chance.IGNORE_ELECTION)) {
            // From a few round trips, which interrupts a catch-up, to several elections.
            boolean leavesQuorum = fault.effect().leavesQuorum();
            boolean repairs = !deposes && leavesQuorum && roles == Roles.ELECTED;
            if (repairs && choices.chance(Chance.INTERRUPT_REPAIR + hasteShare / 2)) {
                // The leader now depends on the node that has returned, and is in the middle of repairing its log.
                return seesElections && choices.chance(Chance.REPAIR_AT_WRITE)
                        ? onWrite(delay + 8 + standstill(fault), wait)
                        : after(choices.between(8, 20.0 + 5 * delay) + standstill(fault), Roles.LEADER);
            }
            Start timed = after(
                    elections(roles == Roles.UNKNOWN ? 1.2 : 0.4, leavesQuorum ? 2.5 : 1.5)
                            + (choices.chance(Chance.AWAIT_RESTART) ? wait : 0)
                            + standstill(fault),
                    !deposes && leavesQuorum && roles != Roles.UNKNOWN ? Roles.LEADER : Roles.UNKNOWN);
            // A node that returns with a higher term may have ended the leadership.
            long limit = 4 * election + 2 * wait;
            return leavesQuorum && !mayElect && choices.chance(Chance.AWAIT_LEADER) && fault.shape() == Shape.NODE
                    ? new Start(timed.when().on(Event.LEADER, 0, limit), timed.longest() + limit, Roles.LEADER)
                    : timed;
        }
        long limit = 5 * (election + 2 * delay) + 2 * wait + standstill(fault);
        if (!seesElections) {
            long time = elections(0.7, 2) + wait / 2;
            length += time + LEAST_MILLIS;
            return new Start(When.instead(time).on(Event.LEADER, 0, limit), time + limit, Roles.ELECTED);
        }
        if (delay > 0 && choices.chance(Chance.AT_FIRST_COMMIT * hasteShare)) {
            // The new leader has made its first decision, and no other node knows of it yet.
            long drained = delay + 25 + standstill(fault);
            length += election + 6 * delay + wait / 2 + standstill(fault);
            return new Start(When.instead(drained).on(Event.COMMIT, 0, limit), drained + limit, Roles.ELECTED);
        }
        boolean strikesCandidate = !deafening.isEmpty()
                && choices.chance(delay > 0 ? Chance.CANDIDATE_IF_SLOW : Chance.CANDIDATE)
                && fault.kind() == FaultKind.ISOLATE;
        // Before its first entry has left, while its first entries are replicated, or after it has served.
        long after = !strikesCandidate && !choices.chance(hasteShare)
                ? choices.between(30.0 + 4 * delay, 30.0 + 4 * delay + 1.5 * election)
                : strikesCandidate || choices.chance(Chance.BEFORE_FIRST_ENTRY)
                        ? 0
                        : choices.between(3.0 + 1.5 * delay, 10.0 + 5 * delay);
        length += election + 4 * delay + after + wait / 2 + standstill(fault);
        When when = When.instead(0).on(strikesCandidate ? Event.ELECTION : Event.NEW_LEADER, after, limit);
        return new Start(when, limit + after, strikesCandidate ? Roles.CANDIDATE : Roles.ELECTED);
    }

    /** The last fault lasts until what the chain has left behind can have been elected and read. */
    private Start end(FaultTemplate fault, boolean deposes, long wait) {
        long time = fault.effect().leavesQuorum()
                ? elections(deposes ? 1.5 : 0.3, 2.5) + 6 * delay + wait / 2
                : choices.between(20, (double) election);
        length += time + LEAST_MILLIS;
        return new Start(When.then(0), time, Roles.UNKNOWN);
    }
}
