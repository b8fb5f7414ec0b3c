package dev.minos.scenario.internal.generate;

import dev.minos.fault.Alias;
import dev.minos.fault.Need;
import dev.minos.scenario.internal.generate.FaultTemplate.Effect;
import dev.minos.scenario.internal.generate.ShortChain.Aid;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Draws the faults of a dense episode. Used once, by one thread.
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
final class Chains {
    /** Cuts and pauses are the cheapest ways to change a leader, and they keep what the nodes have in memory. */
    private static final Map<FaultFamily, Double> WEIGHTS =
            Map.of(FaultFamily.PARTITION, 4.0, FaultFamily.KILL, 2.0, FaultFamily.PAUSE, 2.0, FaultFamily.POWER, 1.5);

    private static final long FAST_LINK_MILLIS = 8;

    /** A cut is verified for about this long, so it cannot be shorter. */
    private static final long LEAST_MILLIS = 60;

    /** A power failure holds up the disks before it strikes. */
    private static final long POWER_MILLIS = 200;

    /** A ramp lasts for up to six elections. */
    private static final long LONGEST_RAMPED_ELECTION = 2_000;

    private static final String ISOLATE = "isolate {node}";
    private static final String DEAFEN = "cut all>{node}";
    private static final String MUTE = "cut {node}>all";
    private static final String CRASH = "(kill|unsync-drop) \\{node}";

    private final Choices choices;
    private final List<FaultTemplate> possible;
    private final boolean seesElections;
    private final boolean snapshotsOften;
    private final int nodes;
    private final long election;
    private final long restart;
    private final List<String> lines = new ArrayList<>();

    /** Of every link, or 0. It leaves time to strike between a message and its effect. */
    private final long delay;

    private final double leaderShare;
    private final double isolationShare;
    private final double restartShare;
    /** Of the steps at which a second node has a bad link, so that the election fails or is contested. */
    private final double contestShare;
    /** Of the new leaders that get no time to serve. */
    private final double hasteShare;

    /** What the lines so far are expected to take. */
    private long length;
    /** Whether the last step has left a node that must start. */
    private boolean wasDown;

    /** When a step begins, and how long the step before may have to wait for that. */
    private record Start(String at, String trigger, long longest, Roles roles) {}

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

    Chains(Repertoire repertoire, ClusterSettings cluster, Generator.Speed speed, Choices choices) {
        this.choices = choices;
        List<FaultTemplate> supported =
                repertoire.faults().stream().filter(cluster::supports).toList();
        List<FaultTemplate> quick =
                supported.stream().filter(fault -> !fault.effect().restarts()).toList();
        // A restart takes as long as several elections, and longer still under a clock that can be set.
        boolean restarts = cluster.needs().contains(Need.DISK)
                || quick.stream().noneMatch(Chains::suits)
                || (!cluster.needs().contains(Need.CLOCK)
                        && !choices.leastTried("chain quick", List.of(true, false), 0.5));
        possible = restarts ? supported : quick;
        seesElections = repertoire.reportsLeader();
        snapshotsOften = cluster.snapshotsOften();
        nodes = cluster.nodes();
        election = speed.election().toMillis() * (cluster.isRelaxed() ? 2 : 1);
        restart = speed.restart().toMillis();
        // Over slow links a log always has a tail, and a node seldom has nothing but its snapshot.
        double fast = snapshotsOften ? 1 : cluster.isRelaxed() ? 0.8 : 0.2;
        boolean isSlow = !(cluster.isRelaxed() && cluster.needs().contains(Need.CLOCK))
                && has("slow all>all.*")
                && choices.leastTried("chain slow " + fast, List.of(true, false), fast);
        delay = isSlow ? choices.between(19, Math.max(30, election * 0.12)) : 0;
        leaderShare = cluster.isRelaxed() ? 0.9 : choices.leastTried("chain leaders", List.of(0.4, 0.9), 0.9);
        isolationShare = choices.leastTried("chain isolation", List.of(0.9, 0.4), 0.7);
        restartShare = choices.any(List.of(0.15, 0.5)) * Math.min(1, 4.0 * election / Math.max(1, restart));
        contestShare = choices.leastTried("chain contests", List.of(0.03, 0.35), 0.5);
        hasteShare = cluster.isRelaxed()
                ? 0.15
                : choices.leastTried("chain haste", isSlow ? List.of(0.9, 0.6) : List.of(0.3, 0.6), 0.6);
    }

    /** Whether a fault can be a link of a chain. */
    static boolean suits(FaultTemplate fault) {
        return WEIGHTS.containsKey(FaultFamily.of(fault))
                && fault.effect() != Effect.DEGRADES
                && !fault.verb().equals("stop");
    }

    /** Chains for about this long. */
    List<String> lines(long millis) {
        while (length < millis) {
            if (!(nodes == 3 && seesElections && shortChain())) {
                chain();
            }
        }
        if (delay > 0) {
            lines.add(0, "0s +" + length + "ms slow all>all " + delay + "ms");
        }
        return lines;
    }

    /** Returns false if it is the turn of a random chain. */
    private boolean shortChain() {
        Set<String> verbs = possible.stream().map(FaultTemplate::verb).collect(Collectors.toSet());
        Set<Aid> aids = EnumSet.of(snapshotsOften ? Aid.SNAPSHOTS : Aid.LONG_LOGS);
        if (delay > 0) {
            aids.add(Aid.SLOW_LINKS);
        }
        ShortChain.Times times = new ShortChain.Times(election, Math.max(FAST_LINK_MILLIS, delay), restart);
        List<String> steps = ShortChain.draw(aids, verbs, times, choices);
        if (steps.isEmpty()) {
            return false;
        }
        // The node that has returned last may first depose the leader.
        lines.add(start(elections(0.8, 1.6) + 2 * delay) + " " + steps.get(0));
        lines.addAll(steps.subList(1, steps.size()));
        length += (3 + steps.size()) * (election + 2 * delay);
        return true;
    }

    /** The first fault leaves the slow links time to be verified. */
    private String start(long rest) {
        return lines.isEmpty() ? 2 * LEAST_MILLIS + 3 * delay + "ms" : "then " + rest + "ms";
    }

    private void chain() {
        long rest = elections(0.2, 1);
        length += rest;
        wasDown = false;
        Start start = opening(
                new Start(start(rest), " on leader within " + (8 * election + 2 * restart) + "ms", 0, Roles.LEADER));
        String node = Alias.IT;
        for (long left = choices.between(3, 7); left > 0; left--) {
            // What a leader has committed without this node shows only after the next election.
            left += left == 1 && start.roles() == Roles.ELECTED && !node.equals(Alias.IT) ? 1 : 0;
            FaultTemplate fault = start.roles() == Roles.CANDIDATE && choices.chance(0.5) ? any(DEAFEN) : fault();
            boolean deposes = (start.roles() == Roles.UNKNOWN || node.equals(Alias.IT))
                    && fault.effect().leavesQuorum()
                    // A leader that only hears nothing may go on sending heartbeats.
                    && fault.text().matches("\\S+ \\{node}(>all|,\\{other})?");
            if (deposes && left > 1 && has(DEAFEN) && choices.chance(contestShare)) {
                // Whatever the second node has asked for reaches it only after it has been away.
                String second = other(node);
                start = step(start, line(fault, node), badLink(second), after(elections(1.3, 3), Roles.UNKNOWN));
                wasDown = fault.effect().restarts();
                node = choices.chance(0.7) ? second : other(second);
                continue;
            }
            boolean restarts = fault.effect() == Effect.REMOVES && has(CRASH) && choices.chance(restartShare);
            // The nodes that are left may need one that is still starting.
            long wait = wasDown || restarts ? restart : 0;
            Start next = left == 1 ? end(fault, deposes, wait) : next(fault, deposes, wait, start.roles());
            start = step(start, line(fault, node), restarts ? restart(node) : clock(node), next);
            wasDown = fault.effect().restarts() || (restarts && !deposes);
            node = target(start.roles());
        }
    }

    /** @param beside a second fault with its duration, or nothing */
    private Start step(Start start, String fault, String beside, Start next) {
        lines.add(start.at() + " +" + next.longest() + "ms" + start.trigger()
                + (start.trigger().isEmpty() ? " " : ": ") + fault);
        if (!beside.isEmpty()) {
            lines.add("with 0s " + (beside.startsWith("+") ? "" : "+" + next.longest() + "ms ") + beside);
        }
        return next;
    }

    /** Returns when the leader is to be struck. */
    private Start opening(Start start) {
        List<Opening> openings = new ArrayList<>(List.of(Opening.values()));
        openings.removeIf(opening -> switch (opening) {
            case LAGGARD, NONE -> false;
            case DEAF_LEADER -> !has(DEAFEN);
            case LATE_REPLIES -> !has(MUTE) || !has("ramp .*") || election > LONGEST_RAMPED_ELECTION;
            case CRASHED_FOLLOWERS -> !has(CRASH) || restart > 12 * election;
        });
        return switch (choices.leastTried("chain opening", openings, 0.7)) {
            case NONE -> start;
            case LAGGARD -> {
                String away = other(Alias.IT);
                FaultTemplate fault = fault();
                wasDown = fault.effect().restarts();
                yield step(start, line(fault, away), "", after(elections(0.4, 3) + standstill(fault), Roles.LEADER));
            }
            case DEAF_LEADER -> step(start, line(any(DEAFEN), Alias.IT), "", after(elections(0.2, 0.9), Roles.LEADER));
            case CRASHED_FOLLOWERS -> {
                FaultTemplate fault = any(has("unsync-drop \\{node}") ? "unsync-drop \\{node}" : CRASH);
                wasDown = true;
                yield step(
                        start, line(fault, "others"), "", after(elections(0.2, 0.6) + standstill(fault), Roles.LEADER));
            }
            case LATE_REPLIES -> {
                long late = elections(2.5, 4) + 4 * delay;
                long rise = late * 3 / 2;
                length += rise + late;
                step(start, "ramp all>it " + late + "ms over " + rise + "ms", "", new Start("", "", 1, Roles.LEADER));
                lines.add("with " + rise + "ms +" + late + "ms " + line(any(MUTE), Alias.IT));
                yield new Start("then 0s", start.trigger(), 0, Roles.LEADER);
            }
        };
    }

    private String target(Roles roles) {
        if (roles == Roles.CANDIDATE
                || choices.chance(roles == Roles.UNKNOWN ? 0.4 : roles == Roles.LEADER ? 0.9 : leaderShare)) {
            return Alias.IT;
        }
        // Without the voter, the new leader depends on the old one, whose log has a tail that no other node has.
        return roles == Roles.ELECTED ? Alias.other(choices.chance(0.8) ? 2 : 1) : other(Alias.IT);
    }

    private String other(String node) {
        return choices.any(IntStream.range(0, nodes)
                .mapToObj(number -> number == 0 ? Alias.IT : Alias.other(number))
                .filter(name -> !name.equals(node))
                .toList());
    }

    private String line(FaultTemplate fault, String node) {
        return fault.line(node, other(node), election, choices);
    }

    /** @param text of a template, or a regular expression for it */
    private List<FaultTemplate> all(String text) {
        boolean isPlain = text.contains("{") && !text.contains("\\");
        return possible.stream()
                .filter(fault ->
                        isPlain ? fault.text().equals(text) : fault.text().matches(text))
                .toList();
    }

    private boolean has(String text) {
        return !all(text).isEmpty();
    }

    private FaultTemplate any(String text) {
        return choices.any(all(text));
    }

    private FaultTemplate fault() {
        List<FaultTemplate> suitable = possible.stream().filter(Chains::suits).toList();
        // In a larger cluster, one node that is cut off leaves the others a spare.
        String cut = nodes >= 5 && choices.chance(0.7) ? "partition {node},{other}" : ISOLATE;
        if (has(cut) && choices.chance(isolationShare)) {
            return any(cut);
        }
        FaultFamily family = choices.leastTried(
                "chain family",
                suitable.stream().map(FaultFamily::of).distinct().toList(),
                FaultFamily::text,
                one -> WEIGHTS.getOrDefault(one, 1.0));
        return choices.leastTried(
                "chain fault",
                suitable.stream().filter(family.templates()::contains).toList(),
                FaultTemplate::text,
                FaultTemplate::weight);
    }

    /** The node hears the others late or not at all. */
    private String badLink(String node) {
        return has("slow all>\\{node}.*") && choices.chance(0.3)
                ? "slow all>" + node + " " + elections(0.3, 1.2) + "ms"
                : line(any(DEAFEN), node);
    }

    /** Restarts a node at once, mostly a voter. It must remember what it has promised to the node that is now away. */
    private String restart(String away) {
        String node = !away.equals(Alias.other(2)) && choices.chance(0.6) ? Alias.other(2) : other("");
        return "+1ms " + line(any(CRASH), node);
    }

    /** A wrong clock matters when its node must decide alone whether a lease has ended. */
    private String clock(String away) {
        String jump = "clock {node} {offset}";
        return has(jump) && choices.chance(0.6) ? line(any(jump), choices.chance(0.8) ? away : other(away)) : "";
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
        return new Start("instead " + time + "ms", "", time + LEAST_MILLIS, roles);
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
        return new Start("instead " + millis + "ms", " on write within " + limit + "ms", millis + limit, Roles.LEADER);
    }

    private Start next(FaultTemplate fault, boolean deposes, long wait, Roles roles) {
        // If the node that is struck was not the leader, no election need follow.
        boolean mayElect = deposes && roles != Roles.UNKNOWN;
        if (!mayElect || choices.chance(0.08)) {
            // From a few round trips, which interrupts a catch-up, to several elections.
            boolean leavesQuorum = fault.effect().leavesQuorum();
            if (!deposes && leavesQuorum && roles == Roles.ELECTED && choices.chance(0.4 + hasteShare / 2)) {
                // The leader now depends on the node that has returned, and is in the middle of repairing its log.
                return seesElections && choices.chance(0.8)
                        ? onWrite(delay + 8 + standstill(fault), wait)
                        : after(choices.between(8, 20.0 + 5 * delay) + standstill(fault), Roles.LEADER);
            }
            Start timed = after(
                    elections(roles == Roles.UNKNOWN ? 1.2 : 0.4, leavesQuorum ? 2.5 : 1.5)
                            + (choices.chance(0.5) ? wait : 0)
                            + standstill(fault),
                    !deposes && leavesQuorum && roles != Roles.UNKNOWN ? Roles.LEADER : Roles.UNKNOWN);
            // A node that returns with a higher term may have ended the leadership.
            long limit = 4 * election + 2 * wait;
            return leavesQuorum
                            && !mayElect
                            && choices.chance(0.75)
                            && fault.text().matches("\\S+ \\{node}")
                    ? new Start(timed.at(), " on leader within " + limit + "ms", timed.longest() + limit, Roles.LEADER)
                    : timed;
        }
        long limit = 5 * (election + 2 * delay) + 2 * wait + standstill(fault);
        if (!seesElections) {
            long time = elections(0.7, 2) + wait / 2;
            length += time + LEAST_MILLIS;
            return new Start(
                    "instead " + time + "ms", " on leader within " + limit + "ms", time + limit, Roles.ELECTED);
        }
        if (delay > 0 && choices.chance(0.4 * hasteShare)) {
            // The new leader has made its first decision, and no other node knows of it yet.
            long drained = delay + 25 + standstill(fault);
            length += election + 6 * delay + wait / 2 + standstill(fault);
            return new Start(
                    "instead " + drained + "ms", " on commit within " + limit + "ms", drained + limit, Roles.ELECTED);
        }
        boolean strikesCandidate = has(DEAFEN)
                && choices.chance(delay > 0 ? 0.12 : 0.03)
                && fault.verb().equals("isolate");
        // Before its first entry has left, while its first entries are replicated, or after it has served.
        long after = !strikesCandidate && !choices.chance(hasteShare)
                ? choices.between(30.0 + 4 * delay, 30.0 + 4 * delay + 1.5 * election)
                : strikesCandidate || choices.chance(0.7) ? 0 : choices.between(3.0 + 1.5 * delay, 10.0 + 5 * delay);
        length += election + 4 * delay + after + wait / 2 + standstill(fault);
        String trigger = " on " + (strikesCandidate ? "election" : "new-leader")
                + (after == 0 ? "" : " after " + after + "ms") + " within " + limit + "ms";
        return new Start("instead 0s", trigger, limit + after, strikesCandidate ? Roles.CANDIDATE : Roles.ELECTED);
    }

    /** The last fault lasts until what the chain has left behind can have been elected and read. */
    private Start end(FaultTemplate fault, boolean deposes, long wait) {
        long time = fault.effect().leavesQuorum()
                ? elections(deposes ? 1.5 : 0.3, 2.5) + 6 * delay + wait / 2
                : choices.between(20, (double) election);
        length += time + LEAST_MILLIS;
        return new Start("", "", time, Roles.UNKNOWN);
    }
}
