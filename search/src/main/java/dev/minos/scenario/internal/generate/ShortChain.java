package dev.minos.scenario.internal.generate;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chains of a few fixed steps through the moments of a failover, for three nodes that report their leader. A random
 * chain reaches such a moment too, but seldom from a calm cluster, and its later steps often repair the damage.
 *
 * <p>The first step of each strikes while a leader serves. In the steps, {@code {1-2 elections}} and {@code {1-2 delays}}
 * are random times, {@code {wait}} is as long as an election may take, and {@code {a|b}} is one of several words.
 */
enum ShortChain {
    /** The turn of a random chain, which takes twice as long. It comes more often where few others suit. */
    NONE(8, Set.of()),
    /**
     * Each leader is cut off with entries that no other node has, the last one right after its first decision. The
     * third node lags, so that it gets the entries in several messages.
     */
    SUCCESSION(
            7,
            Set.of(Aid.SLOW_LINKS, Aid.LONG_LOGS),
            "+{wait} on write within {wait}: isolate other-1",
            "instead {0.4-4 elections} +{wait} isolate it",
            "instead 0s +{wait} on new-leader within {wait}: isolate it",
            "with 0s +{wait} on new-leader within {wait}: slow it>all {1-1.5 delays}",
            "instead 0s +{2-3 elections} on commit within {wait}: isolate it"),
    /** The old leader returns as a candidate in the term of its successor, which has not brought its voter up to date. */
    LATE_RIVAL(
            5,
            Set.of(Aid.SLOW_LINKS, Aid.LONG_LOGS),
            "+{wait} on write within {wait}: slow it>other-1 {2-3 delays}",
            "instead {3-4 delays} +{wait} isolate it",
            "with 0s +{wait} on new-leader within {wait}: cut all>it",
            "instead {0.9-1.9 elections} +{2-3 elections} isolate it"),
    /** The voter and the old leader restart together, and elect another leader while the new one is cut off. */
    RESTARTED_VOTER(
            10,
            Set.of(Aid.SLOW_LINKS, Aid.LONG_LOGS),
            "+{wait} on write within {wait}: {isolate|pause} it",
            "instead 0s +{3-4 elections and a restart} on new-leader within {wait}: isolate it",
            "with 0s +1ms {kill|unsync-drop} others"),
    /** The new leader depends on the old one, and is cut off while it repairs that log. */
    INTERRUPTED_REPAIR(
            2,
            Set.of(Aid.LONG_LOGS),
            "+{wait} on write within {wait}: isolate it",
            "instead 0s +{wait} on new-leader after {2-10 delays} within {wait}: isolate other-2",
            "instead {1-6 delays} +{2-3 elections} isolate it"),
    /** The same, right after it has acknowledged a write with the help of that log. */
    ACKNOWLEDGED_REPAIR(
            3,
            Set.of(Aid.SLOW_LINKS),
            "+{wait} on write within {wait}: isolate it",
            "instead 0s +{wait} on new-leader after {0.1-4 delays} within {wait}: isolate other-2",
            "instead {1-1.5 delays} +{2-3 elections} on write within {wait}: isolate it"),
    /** The same, and what is left of the cluster restarts with the half-repaired log. */
    RESTARTED_REPAIR(
            1.5,
            Set.of(Aid.SLOW_LINKS, Aid.LONG_LOGS),
            "+{wait} on write within {wait}: isolate it",
            "instead 0s +{wait} on new-leader after {1-6 delays} within {wait}: isolate other-2",
            "instead {1-2 delays} +{2-3 elections and a restart} on write within {wait}: isolate it",
            "with 0s +1ms {kill|unsync-drop} others"),
    /** A node that has fallen behind stands for election before it has caught up. */
    LAGGING_CANDIDATE(
            4,
            Set.of(Aid.SNAPSHOTS),
            "+{wait} on write within {wait}: isolate other-1",
            "instead {0.5-2 elections} +{2-3 elections} isolate it"),
    /** One follower catches up while the other falls behind, and then they are alone. */
    FOLLOWERS_IN_TURN(
            2,
            Set.of(Aid.SNAPSHOTS),
            "+{wait} on write within {wait}: {isolate|pause} other-1",
            "instead {1-3 elections} +{wait} isolate other-2",
            "instead {2-8 delays} +{2-3 elections} isolate it"),
    /** A node crashes while it catches up. */
    INTERRUPTED_CATCH_UP(
            2,
            Set.of(Aid.SNAPSHOTS),
            "+{1.5-3 elections} on write within {wait}: pause other-1",
            "then {0.3-4 delays} +1ms {kill|unsync-drop} other-1"),
    /** A leader that is cut off must decide alone whether its lease has ended, and its clock goes back. */
    CLOCK_BEHIND(
            14,
            Set.of(),
            "+{1.5-2 elections} on write within {wait}: {isolate|isolate|pause} it",
            "with 10ms +{1.5-2 elections} clock it -{2|60|3600}s"),
    /** For the others, its lease ends early. */
    CLOCKS_AHEAD(
            4,
            Set.of(),
            "+{1.5-2 elections} on write within {wait}: isolate it",
            "with 10ms +{1.5-2 elections} clock others +{2|60|3600}s");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^}]+)}");
    private static final Pattern VERB = Pattern.compile("(?<= )\\{?([a-z|-]+)}?(?= (it|other|all))");

    /** How many times less a chain weighs for each aid that it lacks. */
    private static final double WITHOUT_AID = 8;

    private final double weight;

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable set
    private final Set<Aid> aids;

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
    private final List<String> steps;

    /** What makes a chain much more likely to hit its moment, or to leave a trace. */
    enum Aid {
        /** They leave time to strike between a message and its arrival. */
        SLOW_LINKS,
        /** Snapshots are so rare that none repairs a replica that has gone wrong. */
        LONG_LOGS,
        /** A node that was away for a moment needs a snapshot. */
        SNAPSHOTS
    }

    ShortChain(double weight, Set<Aid> aids, String... steps) {
        this.weight = weight;
        this.aids = aids;
        this.steps = List.of(steps);
    }

    /**
     * The units of the random times, in milliseconds.
     *
     * @param delay of a link, or the time that a message takes without one
     */
    record Times(long election, long delay, long restart) {
        /** With split votes, and a node that is still starting. */
        long patience() {
            return 5 * (election + 2 * delay) + restart;
        }
    }

    /** The lines of a chain of these faults, the first without its start; none for {@link #NONE}. */
    static List<String> draw(Set<Aid> aids, Set<String> verbs, Times times, Choices choices) {
        // Each kind of episode takes turns of its own.
        String subject = "short chain with " + aids + " "
                + Stream.of("kill", "clock").filter(verbs::contains).toList();
        return choices.leastTried(subject, List.of(values()), ShortChain::name, one -> one.weight(aids, verbs, times))
                .lines(verbs, times, choices);
    }

    /** 0 unless every step can be made of these faults. */
    double weight(Set<Aid> given, Set<String> verbs, Times times) {
        boolean isPossible = steps.stream().allMatch(step -> !verbs(step, verbs).isEmpty());
        boolean restarts = steps.stream().anyMatch(step -> step.contains("kill"));
        // A restart may take as long as many elections.
        double cost = restarts ? Math.max(1, times.restart() / (4.0 * times.election())) : 1;
        double missing =
                (double) aids.stream().filter(aid -> !given.contains(aid)).count();
        return isPossible ? weight / cost / Math.pow(WITHOUT_AID, missing) : 0;
    }

    private static List<String> verbs(String step, Set<String> possible) {
        return VERB.matcher(step)
                .results()
                .flatMap(match -> Stream.of(match.group(1).split("\\|")))
                .filter(possible::contains)
                .toList();
    }

    List<String> lines(Set<String> verbs, Times times, Choices choices) {
        return steps.stream()
                .map(step -> VERB.matcher(step).replaceFirst(match -> choices.any(verbs(step, verbs))))
                .map(step -> PLACEHOLDER.matcher(step).replaceAll(match -> value(match.group(1), times, choices)))
                .toList();
    }

    private static String value(String placeholder, Times times, Choices choices) {
        if (placeholder.equals("wait")) {
            return times.patience() + "ms";
        }
        if (placeholder.contains("|")) {
            return choices.any(List.of(placeholder.split("\\|")));
        }
        String[] words = placeholder.split("[- ]", -1);
        long unit = words[2].equals("delays") ? times.delay() : times.election();
        long millis = choices.between(Double.parseDouble(words[0]) * unit, Double.parseDouble(words[1]) * unit);
        return millis + (placeholder.endsWith("restart") ? times.restart() : 0) + "ms";
    }
}
