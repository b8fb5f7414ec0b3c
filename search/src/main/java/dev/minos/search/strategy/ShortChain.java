package dev.minos.search.strategy;

import static dev.minos.fault.internal.language.FaultKind.CLOCK;
import static dev.minos.fault.internal.language.FaultKind.CUT;
import static dev.minos.fault.internal.language.FaultKind.ISOLATE;
import static dev.minos.fault.internal.language.FaultKind.KILL;
import static dev.minos.fault.internal.language.FaultKind.PAUSE;
import static dev.minos.fault.internal.language.FaultKind.SLOW;
import static dev.minos.fault.internal.language.FaultKind.UNSYNC_DROP;
import static dev.minos.fault.internal.language.Trigger.Event.COMMIT;
import static dev.minos.fault.internal.language.Trigger.Event.NEW_LEADER;
import static dev.minos.fault.internal.language.Trigger.Event.WRITE;
import static dev.minos.search.generate.When.instead;
import static dev.minos.search.generate.When.then;
import static dev.minos.search.generate.When.with;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.When;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Chains of a few fixed steps through the moments of a failover, for three nodes that report their leader. A random
 * chain reaches such a moment too, but seldom from a calm cluster, and its later steps often repair the damage.
 */
public enum ShortChain {
    /** The turn of a random chain, which takes twice as long. It comes more often where few others suit. */
    NONE(8, Set.of(), c -> c),
    /**
     * Each leader is cut off with entries that no other node has, the last one right after its first decision. The
     * third node lags, so that it gets the entries in several messages.
     */
    SUCCESSION(
            7,
            Set.of(Aid.SLOW_LINKS, Aid.LONG_LOGS),
            c -> c.first(c.hit("other-1", ISOLATE), c.patience)
                    .add(c.hit("it", ISOLATE), instead(c.elections(0.4, 4)), c.patience)
                    .add(c.hit("it", ISOLATE), instead(0).on(NEW_LEADER, 0, c.patience), c.patience)
                    .add(c.slow("it>all", 1, 1.5), with(0).on(NEW_LEADER, 0, c.patience), c.patience)
                    .add(c.hit("it", ISOLATE), instead(0).on(COMMIT, 0, c.patience), c.elections(2, 3))),
    /** The old leader returns as a candidate in the term of its successor, which has not brought its voter up to date. */
    LATE_RIVAL(
            5,
            Set.of(Aid.SLOW_LINKS, Aid.LONG_LOGS),
            c -> c.first(c.slow("it>other-1", 2, 3), c.patience)
                    .add(c.hit("it", ISOLATE), instead(c.delays(3, 4)), c.patience)
                    .add(c.hit("all>it", CUT), with(0).on(NEW_LEADER, 0, c.patience), c.patience)
                    .add(c.hit("it", ISOLATE), instead(c.elections(0.9, 1.9)), c.elections(2, 3))),
    /**
     * The old leader and the voter restart while the new leader is cut off. The one that knows less returns first, so that
     * it is the one to stand for election.
     */
    RESTARTED_VOTER(
            24,
            Set.of(Aid.SLOW_LINKS, Aid.LONG_LOGS),
            c -> c.first(c.hit("it", ISOLATE, PAUSE, PAUSE), c.patience)
                    .add(
                            c.hit("it", ISOLATE),
                            instead(0).on(NEW_LEADER, 0, c.patience),
                            c.elections(3, 4) + c.times.restart)
                    .add(c.hit("other-1", KILL), with(0), 1)
                    .add(c.hit("other-2", KILL, KILL, UNSYNC_DROP), with(0), c.elections(0.4, 0.9))),
    /** The new leader depends on the old one, and is cut off while it repairs that log. */
    INTERRUPTED_REPAIR(
            2,
            Set.of(Aid.LONG_LOGS),
            c -> c.first(c.hit("it", ISOLATE), c.patience)
                    .add(c.hit("other-2", ISOLATE), instead(0).on(NEW_LEADER, c.delays(2, 10), c.patience), c.patience)
                    .add(c.hit("it", ISOLATE), instead(c.delays(1, 6)), c.elections(2, 3))),
    /** The new leader is cut off right after it has acknowledged a write with the help of the old leader's log. */
    ACKNOWLEDGED_REPAIR(
            3,
            Set.of(Aid.SLOW_LINKS),
            c -> c.first(c.hit("it", ISOLATE), c.patience)
                    .add(c.hit("other-2", ISOLATE), instead(0).on(NEW_LEADER, c.delays(0.1, 4), c.patience), c.patience)
                    .add(c.hit("it", ISOLATE), instead(c.delays(1, 1.5)).on(WRITE, 0, c.patience), c.elections(2, 3))),
    /**
     * The new leader is cut off after it has acknowledged a write with the help of the old leader's log, and the rest
     * of the cluster restarts with that log half repaired.
     */
    RESTARTED_REPAIR(
            1.5,
            Set.of(Aid.SLOW_LINKS, Aid.LONG_LOGS),
            c -> c.first(c.hit("it", ISOLATE), c.patience)
                    .add(c.hit("other-2", ISOLATE), instead(0).on(NEW_LEADER, c.delays(1, 6), c.patience), c.patience)
                    .add(
                            c.hit("it", ISOLATE),
                            instead(c.delays(1, 2)).on(WRITE, 0, c.patience),
                            c.elections(2, 3) + c.times.restart)
                    .add(c.hit("others", KILL, UNSYNC_DROP), with(0), 1)),
    /** A node that has fallen behind stands for election before it has caught up. */
    LAGGING_CANDIDATE(
            4,
            Set.of(Aid.SNAPSHOTS),
            c -> c.first(c.hit("other-1", ISOLATE), c.patience)
                    .add(c.hit("it", ISOLATE), instead(c.elections(0.5, 2)), c.elections(2, 3))),
    /** One follower catches up while the other falls behind, and then they are alone. */
    FOLLOWERS_IN_TURN(
            2,
            Set.of(Aid.SNAPSHOTS),
            c -> c.first(c.hit("other-1", ISOLATE, PAUSE), c.patience)
                    .add(c.hit("other-2", ISOLATE), instead(c.elections(1, 3)), c.patience)
                    .add(c.hit("it", ISOLATE), instead(c.delays(2, 8)), c.elections(2, 3))),
    /** A node crashes while it catches up. */
    INTERRUPTED_CATCH_UP(
            2,
            Set.of(Aid.SNAPSHOTS),
            c -> c.first(c.hit("other-1", PAUSE), c.elections(1.5, 3))
                    .add(c.hit("other-1", KILL, UNSYNC_DROP), then(c.delays(0.3, 4)), 1)),
    /** A leader that is cut off must decide alone whether its lease has ended, and its clock goes back. */
    CLOCK_BEHIND(
            14,
            Set.of(),
            c -> c.first(c.hit("it", ISOLATE, ISOLATE, PAUSE), c.elections(1.5, 2))
                    .jumpClock("it", "-")),
    /** The clocks of the other nodes jump ahead, so that the leader's lease ends early for them. */
    CLOCKS_AHEAD(
            4, Set.of(), c -> c.first(c.hit("it", ISOLATE), c.elections(1.5, 2)).jumpClock("others", "+"));

    /** How many times less a chain weighs for each aid that it lacks. */
    private static final double WITHOUT_AID = 8;

    private final double weight;

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable set
    private final Set<Aid> aids;

    @SuppressWarnings("ImmutableEnumChecker") // it has no state
    private final UnaryOperator<Script> script;

    /** What makes a chain much more likely to hit its moment, or to leave a trace. */
    enum Aid {
        /** Slow links leave time to strike between a message and its arrival. */
        SLOW_LINKS,
        /** Snapshots are so rare that none repairs a replica that has gone wrong. */
        LONG_LOGS,
        /** A node that was away for a moment needs a snapshot. */
        SNAPSHOTS
    }

    ShortChain(double weight, Set<Aid> aids, UnaryOperator<Script> script) {
        this.weight = weight;
        this.aids = aids;
        this.script = script;
    }

    /**
     * The times of a cluster, in milliseconds. The delay is that of a link, or the time that a message takes without
     * one.
     */
    public record Times(long election, long delay, long restart) {}

    /** Collects the steps of one chain. */
    private static final class Script {
        final List<Plan.Step> steps = new ArrayList<>();
        final Set<FaultKind> kinds;
        final Times times;
        final Choices choices;
        /** The time that an election may take, with split votes and a node that is still starting. */
        final long patience;

        Script(Set<FaultKind> kinds, Times times, Choices choices) {
            this.kinds = kinds;
            this.times = times;
            this.choices = choices;
            patience = 5 * (times.election + 2 * times.delay) + times.restart;
        }

        /** Adds the first fault, which strikes while a leader serves. */
        Script first(Fault fault, long hold) {
            return add(fault, then(0).on(WRITE, 0, patience), hold);
        }

        Script add(Fault fault, When when, long hold) {
            steps.add(when.inject(fault, hold));
            return this;
        }

        Script jumpClock(String target, String sign) {
            String clock = verb(CLOCK) + target + " " + sign;
            long hold = elections(1.5, 2);
            return add(Fault.parse(clock + choices.any(List.of("2s", "60s", "3600s"))), with(10), hold);
        }

        Fault hit(String target, FaultKind... anyOf) {
            return Fault.parse(verb(anyOf) + target);
        }

        Fault slow(String links, double leastDelays, double mostDelays) {
            return Fault.parse(verb(SLOW) + links + " " + delays(leastDelays, mostDelays) + "ms");
        }

        String verb(FaultKind... anyOf) {
            FaultKind kind = choices.any(Choices.preferring(List.of(anyOf), kinds::contains));
            return kind.verb() + " ";
        }

        long elections(double least, double most) {
            return choices.between(least * times.election, most * times.election);
        }

        long delays(double least, double most) {
            return choices.between(least * times.delay, most * times.delay);
        }
    }

    /** Returns the steps of a chain of these faults. There are none for {@link #NONE}. */
    static List<Plan.Step> draw(Set<Aid> aids, Set<FaultKind> kinds, Times times, Choices choices) {
        // Each kind of episode takes turns of its own.
        String subject = "short chain with " + aids + " "
                + Stream.of(KILL, CLOCK)
                        .filter(kinds::contains)
                        .map(FaultKind::verb)
                        .toList();
        return choices.leastTried(subject, List.of(values()), ShortChain::name, one -> one.weight(aids, kinds, times))
                .steps(kinds, times, choices);
    }

    /** Returns the weight of this chain, which is 0 unless every step can be made of these faults. */
    public double weight(Set<Aid> given, Set<FaultKind> kinds, Times times) {
        List<FaultKind> used = steps(kinds, times, new Choices()).stream()
                .map(step -> FaultKind.of(step.fault()))
                .toList();
        boolean restarts = used.contains(KILL) || used.contains(UNSYNC_DROP);
        // A restart may take as long as many elections.
        double cost = restarts ? Math.max(1, times.restart() / (4.0 * times.election())) : 1;
        long missing = aids.stream().filter(aid -> !given.contains(aid)).count();
        return kinds.containsAll(used) ? weight / cost / Math.pow(WITHOUT_AID, (double) missing) : 0;
    }

    public List<Plan.Step> steps(Set<FaultKind> kinds, Times times, Choices choices) {
        return script.apply(new Script(kinds, times, choices)).steps;
    }
}
