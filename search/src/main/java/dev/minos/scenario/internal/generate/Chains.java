package dev.minos.scenario.internal.generate;

import dev.minos.fault.Alias;
import dev.minos.scenario.internal.generate.FaultTemplate.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Draws the faults of a dense episode. Used once, by one thread.
 *
 * <p>A chain begins in a healthy cluster and consists of a few faults, each of which comes {@code instead} of the one
 * before. The cluster is therefore never whole within a chain: a node that returns is needed at once, with the log and
 * the term that it has, and a link that stays cut delivers its bytes several terms late. While a leader is cut off, the
 * next fault waits for the election and strikes the candidate, the new leader or its voter. Otherwise it comes after a
 * random time, often while the node that has just returned is catching up.
 *
 * <p>Each episode has habits of its own, as in swarm testing (Groce et al., ISSTA 2012). Independent draws would rarely
 * give five similar steps in a row.
 */
final class Chains {
    /** Cuts are the cheapest way to change a leader, and they keep what the nodes have in memory. */
    private static final Map<FaultFamily, Double> WEIGHTS =
            Map.of(FaultFamily.PARTITION, 6.0, FaultFamily.KILL, 2.0, FaultFamily.PAUSE, 1.0, FaultFamily.POWER, 2.5);

    /** A cut is verified for this long, so it cannot be shorter. */
    private static final long LEAST_MILLIS = 150;

    /** A power failure holds up the disks before it strikes. */
    private static final long POWER_MILLIS = 300;

    private final Choices choices;
    private final List<FaultTemplate> possible;
    private final boolean seesElections;
    private final int nodes;
    private final long election;
    private final long restart;
    private final List<String> lines = new ArrayList<>();

    /** Of every link, or 0. It leaves time to strike between a message and its effect. */
    private final long delay;

    private final double leaderShare;
    private final double isolationShare;
    private final double restartShare;
    /** What the lines so far are expected to take. */
    private long length;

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
        possible = repertoire.faults().stream().filter(cluster::supports).toList();
        seesElections = repertoire.reportsLeader();
        nodes = cluster.nodes();
        election = speed.election().toMillis();
        restart = speed.restart().toMillis();
        boolean isSlow = possible.stream().anyMatch(fault -> fault.text().startsWith("slow all>all"))
                && choices.leastTried("chain links", List.of("slow", "fast"), 0.6)
                        .equals("slow");
        delay = isSlow ? choices.between(12, Math.max(30, election * 0.08)) : 0;
        leaderShare = choices.leastTried("chain leaders", List.of(0.9, 0.65), 0.7);
        isolationShare = choices.leastTried("chain isolation", List.of(0.3, 0.85), 0.7);
        // A restart that takes many elections would take most of the episode.
        restartShare = choices.leastTried("chain restarts", List.of(0.12, 0.5, 0.0), 0.7)
                * Math.min(1, 2.0 * election / Math.max(1, restart));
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
            chain();
        }
        if (delay > 0) {
            lines.add(0, "0s +" + length + "ms slow all>all " + delay + "ms");
        }
        return lines;
    }

    private void chain() {
        long rest = choices.between(election * 0.2, (double) election);
        length += rest;
        // The first fault leaves the slow links time to be verified.
        Start start = new Start(
                lines.isEmpty() ? LEAST_MILLIS + 3 * delay + "ms" : "then " + rest + "ms",
                " on leader within " + (8 * election + 2 * restart) + "ms",
                0,
                Roles.LEADER);
        boolean wasDown = false;
        String node = "";
        for (long left = choices.between(2, 7); left > 0; left--) {
            node = target(start.roles(), node);
            FaultTemplate fault = fault();
            boolean restarts = choices.chance(restartShare)
                    && fault.effect() == Effect.REMOVES
                    && (node.equals(Alias.IT) || start.roles() == Roles.ELECTED);
            String beside = restarts ? restart(node) : clock(node);
            // The nodes that are left may need one that is still starting.
            long wait = wasDown || restarts ? restart : 0;
            // A leader that only hears nothing may go on sending heartbeats, so no election is awaited after that.
            boolean deposes = fault.effect().leavesQuorum()
                    && (start.roles() == Roles.UNKNOWN || node.equals(Alias.IT))
                    && fault.text().matches("\\S+ \\{node}(>all|,\\{other})?");
            Start next = left == 1 ? end(fault, deposes, wait) : next(fault, deposes, wait);
            lines.add(start.at() + " +" + next.longest() + "ms" + start.trigger()
                    + (start.trigger().isEmpty() ? " " : ": ") + fault.line(node, other(node), election, choices));
            if (!beside.isEmpty()) {
                lines.add("with 0s +" + (restarts ? 1 : next.longest()) + "ms " + beside);
            }
            wasDown = fault.effect().restarts();
            start = next;
        }
    }

    private String target(Roles roles, String before) {
        if (roles == Roles.CANDIDATE || choices.chance(roles == Roles.LEADER ? leaderShare - 0.1 : leaderShare)) {
            return Alias.IT;
        }
        if (roles == Roles.ELECTED) {
            // Without the voter, the new leader depends on the old one, whose log has a tail that nobody else has.
            return Alias.other(choices.chance(0.7) ? 2 : 1);
        }
        return !before.isEmpty() && choices.chance(0.25) ? before : other(Alias.IT);
    }

    private String other(String node) {
        return choices.any(IntStream.range(0, nodes)
                .mapToObj(number -> number == 0 ? Alias.IT : Alias.other(number))
                .filter(name -> !name.equals(node))
                .toList());
    }

    private FaultTemplate fault() {
        List<FaultTemplate> suitable = possible.stream().filter(Chains::suits).toList();
        // In a larger cluster, one node that is cut off leaves the others a spare.
        String cut = nodes >= 5 && choices.chance(0.7) ? "partition {node},{other}" : "isolate {node}";
        List<FaultTemplate> isolating =
                suitable.stream().filter(fault -> fault.text().equals(cut)).toList();
        if (!isolating.isEmpty() && choices.chance(isolationShare)) {
            return isolating.get(0);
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

    /** Restarts a node at once, mostly a voter. It must remember what it has promised to the node that is now away. */
    private String restart(String away) {
        String node = !away.equals(Alias.other(2)) && choices.chance(0.6) ? Alias.other(2) : other("");
        List<FaultTemplate> ways = possible.stream()
                .filter(fault -> fault.text().matches("(kill|unsync-drop) \\{node}"))
                .toList();
        return ways.isEmpty() ? "" : choices.any(ways).line(node, node, election, choices);
    }

    /** A wrong clock matters when its node must decide alone whether a lease has ended. */
    private String clock(String away) {
        return possible.stream()
                .filter(fault -> fault.text().equals("clock {node} {offset}") && choices.chance(0.6))
                .map(fault -> fault.line(choices.chance(0.75) ? away : other(away), away, election, choices))
                .findFirst()
                .orElse("");
    }

    private Start next(FaultTemplate fault, boolean deposes, long wait) {
        if (!deposes || choices.chance(0.12)) {
            // From a few round trips, which interrupts a catch-up, to several elections.
            long time =
                    choices.between(30.0 + 2 * delay, election * (fault.effect().leavesQuorum() ? 2.5 : 1.5))
                            + (choices.chance(0.5) ? wait : 0)
                            + (FaultFamily.of(fault) == FaultFamily.POWER ? POWER_MILLIS : 0);
            length += time;
            boolean hasLeader = !deposes && fault.effect().leavesQuorum();
            if (choices.chance(0.75) && hasLeader) {
                // A node that returns with a higher term may have ended the leadership.
                long limit = 3 * election + 3 * wait;
                return new Start(
                        "instead " + time + "ms", " on leader within " + limit + "ms", time + limit, Roles.LEADER);
            }
            return new Start(
                    "instead " + time + "ms", "", time + LEAST_MILLIS, hasLeader ? Roles.LEADER : Roles.UNKNOWN);
        }
        long limit = 4 * (election + 2 * delay) + 3 * wait;
        if (!seesElections) {
            long time = choices.between(election * 0.7, election * 2.0) + wait / 2;
            length += time + LEAST_MILLIS;
            return new Start(
                    "instead " + time + "ms", " on leader within " + limit + "ms", time + limit, Roles.ELECTED);
        }
        boolean strikesCandidate =
                choices.chance(delay > 0 ? 0.2 : 0.05) && fault.verb().equals("isolate");
        // Before its first entry has left, while its first entries are replicated, or after it has served.
        long after = switch (strikesCandidate ? "at once" : choices.any(List.of("at once", "soon", "later"))) {
            case "at once" -> 0;
            case "soon" -> choices.between(Math.max(5.0, (double) delay), 30.0 + 7 * delay);
            default -> choices.between(30.0 + 4 * delay, 30.0 + 4 * delay + election);
        };
        length += election + 3 * delay + after + wait / 2;
        String trigger = " on " + (strikesCandidate ? "election" : "new-leader")
                + (after == 0 ? "" : " after " + after + "ms") + " within " + limit + "ms";
        return new Start("instead 0s", trigger, limit + after, strikesCandidate ? Roles.CANDIDATE : Roles.ELECTED);
    }

    /** The last fault lasts until what the chain has left behind can have been elected and read. */
    private Start end(FaultTemplate fault, boolean deposes, long wait) {
        long time = fault.effect().leavesQuorum()
                ? choices.between(election * (deposes ? 1.0 : 0.3), election * 2.0) + wait / 2
                : choices.between(20, (double) election);
        length += time + LEAST_MILLIS;
        return new Start("", "", time, Roles.UNKNOWN);
    }
}
