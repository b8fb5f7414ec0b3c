package dev.minos.search.strategy;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger.Event;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.FaultTemplate.Shape;
import dev.minos.search.generate.SearchParameters.Chance;
import dev.minos.search.generate.When;

/** Draws when each step of a {@link ChainPlan} begins, and adds up their expected time. Times are in milliseconds. */
final class ChainTiming {
    /** A cut is verified for about this long, so it cannot be shorter. */
    static final long LEAST_MILLIS = 60;

    /** A power failure holds up the disks before it strikes. */
    private static final long POWER_MILLIS = 200;

    private final Choices choices;
    private final long election;
    private final long delay;
    private final double hasteShare;
    private final boolean seesElections;
    private final boolean canDeafen;
    private long length;

    /**
     * @param delay that of every link
     * @param hasteShare the share of the new leaders that get no time to serve
     * @param canDeafen whether the links to a node can be cut in one direction
     */
    record Habits(long election, long delay, double hasteShare, boolean seesElections, boolean canDeafen) {}

    /** When a step begins, and how long the step before may have to wait for that. */
    record Start(When when, long longest, Roles roles) {}

    /** What is known of the nodes when a step begins. */
    enum Roles {
        /** {@code it} leads. */
        LEADER,
        /** {@code it} has just been elected, in place of {@code other-1}. */
        ELECTED,
        /** {@code it} asks for votes. */
        CANDIDATE,
        /** There may be no leader. */
        UNKNOWN
    }

    ChainTiming(Choices choices, Habits habits) {
        this.choices = choices;
        election = habits.election;
        delay = habits.delay;
        hasteShare = habits.hasteShare;
        seesElections = habits.seesElections;
        canDeafen = habits.canDeafen;
    }

    /** The steps so far are expected to take this long. */
    long length() {
        return length;
    }

    void add(long millis) {
        length += millis;
    }

    static long standstill(FaultTemplate fault) {
        return FaultFamily.of(fault) == FaultFamily.POWER ? POWER_MILLIS : 0;
    }

    /** A random time between so many elections, in milliseconds. */
    long elections(double least, double most) {
        return choices.between(least * election, most * election);
    }

    /** The next step comes after a round trip and this time, whatever has happened by then. */
    Start after(long millis, Roles roles) {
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
    Start onWrite(long millis, long wait) {
        long limit = 3 * election + 12 * delay + wait;
        length += millis + election / 2 + 4 * delay;
        return new Start(When.instead(millis).on(Event.WRITE, 0, limit), millis + limit, Roles.LEADER);
    }

    Start next(FaultTemplate fault, boolean deposes, long wait, Roles roles) {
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
        boolean strikesCandidate = canDeafen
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
    Start end(FaultTemplate fault, boolean deposes, long wait) {
        long time = fault.effect().leavesQuorum()
                ? elections(deposes ? 1.5 : 0.3, 2.5) + 6 * delay + wait / 2
                : choices.between(20, (double) election);
        length += time + LEAST_MILLIS;
        return new Start(When.then(0), time, Roles.UNKNOWN);
    }
}
