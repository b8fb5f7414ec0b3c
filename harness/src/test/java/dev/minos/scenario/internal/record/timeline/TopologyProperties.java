package dev.minos.scenario.internal.record.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.fault.Link;
import dev.minos.fault.internal.language.Impact;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Compares each question about a topology with the rule that release 0.8.0 had for it, on random fault logs. The rules differ
 * in one respect: three of them overlooked stalled links, so these get each stall as a cut.
 */
final class TopologyProperties {
    private static final int END = 20;
    private static final List<String> VERBS = List.of("kill", "pause", "cut", "cut", "stall", "slow", "clock");

    @Property(tries = 300)
    void overlappingFaultsLeaveWhatTheReleasedRulesSay(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> nodes = nodes(random);
        List<FaultSpan> log = IntStream.range(0, random.nextInt(5))
                .mapToObj(id -> fault(id, nodes, random))
                .toList();
        Timeline timeline =
                new Timeline(log, List.of(), NodeTrack.of(nodes, List.of()), RunEvents.NONE, List.of(), Map.of());

        for (FaultPeriod period : FaultPeriod.of(log, new Interval(0, END))) {
            for (long at = period.time().fromNanos(); at < period.time().toNanos(); at++) {
                long now = at;
                List<FaultSpan> active = log.stream()
                        .filter(one -> one.fromNanos() <= now && now < one.toNanos())
                        .toList();
                assertEquals(active, period.active());
                assertEquals(active, timeline.activeAt(now));
            }
            Topology left = timeline.topologyAt(period.time().fromNanos());
            Released rules = Released.of(nodes, period.active());
            assertEquals(rules.sides(), left.sides());
            for (int quorum = 1; quorum <= nodes.size(); quorum++) {
                assertEquals(rules.hasQuorum(quorum), left.hasQuorum(quorum));
            }
        }
    }

    @Property(tries = 300)
    void oneFaultTakesAwayWhatTheReleasedRulesSay(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> nodes = nodes(random);
        FaultSpan fault = fault(1, nodes, random);
        Released rules = Released.of(nodes, List.of(fault));

        Topology left = fault.alone(nodes);

        assertEquals(
                nodes.stream().filter(rules::cutsFromMajority).toList(),
                nodes.stream().filter(left::isCutOff).toList());
        assertEquals(nodes.stream().filter(rules::takes).toList(), left.away());
        assertEquals(nodes.stream().filter(rules::isAbsent).toList(), left.withoutMajority());
    }

    private static List<String> nodes(SplittableRandom random) {
        return IntStream.rangeClosed(1, random.nextInt(2, 8))
                .mapToObj(i -> "n" + i)
                .toList();
    }

    /** Returns a fault of some nodes, of the links between them and the others, or of any links. */
    private static FaultSpan fault(int id, List<String> nodes, SplittableRandom random) {
        String line = VERBS.get(random.nextInt(VERBS.size())) + " some";
        List<String> some =
                nodes.stream().filter(node -> random.nextInt(3) == 0).toList();
        boolean divides = random.nextBoolean();
        List<Link> links = nodes.stream()
                .flatMap(from -> nodes.stream().filter(to -> !to.equals(from)).map(to -> new Link(from, to)))
                .filter(link -> Impact.of(line).isOnLinks())
                .filter(link ->
                        divides ? some.contains(link.from()) != some.contains(link.to()) : random.nextInt(4) == 0)
                .toList();
        int from = random.nextInt(END);
        return FaultSpan.of(id, line, new Interval(from, from + random.nextInt(END)), links, some);
    }

    /** The released rules, which compared links as text. */
    private record Released(List<String> nodes, Set<String> stopped, Set<String> cut) {
        static Released of(List<String> nodes, List<FaultSpan> active) {
            Released rules = new Released(nodes, new HashSet<>(), new HashSet<>());
            for (FaultSpan fault : active) {
                if (fault.fault().matches("(kill|pause) .*")) {
                    rules.stopped.addAll(fault.nodes());
                } else if (fault.fault().matches("(cut|stall) .*")) {
                    fault.links().forEach(link -> rules.cut.add(link.toString()));
                }
            }
            return rules;
        }

        private boolean isLost(String one, String other) {
            return cut.contains(one + ">" + other) || cut.contains(other + ">" + one);
        }

        private long lost(String node) {
            return nodes.stream().filter(other -> isLost(node, other)).count();
        }

        /** The rule of the report. */
        boolean cutsFromMajority(String node) {
            return lost(node) > 0 && 2 * (nodes.size() - lost(node)) <= nodes.size();
        }

        /** The rule by which a run waits for a failover. */
        boolean takes(String node) {
            return stopped.contains(node) || 2 * lost(node) > nodes.size();
        }

        /** The rule of the search. */
        boolean isAbsent(String node) {
            long peers = nodes.stream()
                    .filter(other -> !stopped.contains(node) && !stopped.contains(other) && !isLost(node, other))
                    .count();
            return 2 * peers <= nodes.size();
        }

        /** The rule of availability. */
        Topology.Sides sides() {
            Set<Set<String>> groups = new HashSet<>();
            nodes.forEach(node -> groups.add(
                    nodes.stream().filter(other -> !isLost(node, other)).collect(Collectors.toSet())));
            Set<String> majority = new HashSet<>();
            Set<String> minority = new HashSet<>();
            if (groups.size() > 1 && groups.stream().mapToInt(Set::size).sum() == nodes.size()) {
                groups.forEach(group -> (2 * group.size() > nodes.size() ? majority : minority).addAll(group));
            }
            return new Topology.Sides(majority, minority);
        }

        /** The rule of liveness, by brute force. */
        boolean hasQuorum(int size) {
            return IntStream.range(0, 1 << nodes.size())
                    .filter(set -> Integer.bitCount(set) == size)
                    .mapToObj(set -> nodes.stream()
                            .filter(node -> (set >> nodes.indexOf(node) & 1) == 1)
                            .toList())
                    .anyMatch(set -> set.stream()
                            .noneMatch(one ->
                                    stopped.contains(one) || set.stream().anyMatch(other -> isLost(one, other))));
        }
    }
}
