package dev.minos.scenario.internal.judge.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.fault.Link;
import dev.minos.fault.internal.language.Grudges;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.judge.service.MajorityHealth.Health;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import dev.minos.testing.harness.FaultSpans;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class MajorityHealthTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

    @Test
    void aLargeClusterHasAMajorityToo() {
        List<String> many = IntStream.rangeClosed(1, 71).mapToObj(i -> "n" + i).toList();
        FaultSpan split = cut(Grudges.partition(List.of(many.subList(0, 36), many.subList(36, 71))));
        assertEquals(Health.HEALTHY, MajorityHealth.during(many, List.of()));
        assertEquals(Health.HEALTHY, MajorityHealth.during(many, List.of(split)));
        assertEquals(Health.LOST, MajorityHealth.during(many, List.of(split, down("kill", "n1"))));
    }

    @Test
    void everySetOfCutsAgreesWithTryingEveryMajority() {
        List<Integer> pairs = IntStream.range(0, 32)
                .filter(set -> Integer.bitCount(set) == 2)
                .boxed()
                .toList();
        IntStream.range(0, 1 << pairs.size()).forEach(chosen -> {
            List<Integer> cuts = pairs.stream()
                    .filter(pair -> (chosen >> pairs.indexOf(pair) & 1) == 1)
                    .toList();
            boolean exists = IntStream.range(0, 32)
                    .anyMatch(
                            set -> Integer.bitCount(set) == 3 && cuts.stream().noneMatch(pair -> (set & pair) == pair));
            FaultSpan[] faults = cuts.stream()
                    .map(pair -> cut(Grudges.partition(IntStream.range(0, 5)
                            .filter(i -> (pair >> i & 1) == 1)
                            .mapToObj(i -> List.of(NODES.get(i)))
                            .toList())))
                    .toArray(FaultSpan[]::new);
            assertEquals(exists ? Health.HEALTHY : Health.LOST, during(faults), cuts.toString());
        });
    }

    @Test
    void aMinorityThatIsDownLeavesAMajority() {
        assertEquals(Health.HEALTHY, during());
        assertEquals(Health.HEALTHY, during(down("kill", "n1", "n2")));
        assertEquals(Health.LOST, during(down("pause", "n1", "n2", "n3")));
        assertEquals(Health.LOST, during(down("kill", "n1", "n2"), down("pause", "n4")));
    }

    @Test
    void aMajorityTalksInBothDirections() {
        assertEquals(Health.HEALTHY, during(cut(Grudges.isolate(NODES, "n3"))));
        assertEquals(Health.HEALTHY, during(cut(Grudges.mute(NODES, "n3"))));
        assertEquals(Health.HEALTHY, during(cut(Grudges.bridge(NODES))));
        assertEquals(
                Health.LOST,
                during(cut(Grudges.mute(NODES, "n1")), cut(Grudges.mute(NODES, "n2")), down("kill", "n3")));
        assertEquals(Health.LOST, during(cut(Grudges.partition(Grudges.halves(NODES))), down("kill", "n5")));
    }

    @Test
    void nobodyKnowsWhatOtherFaultsLeave() {
        assertEquals(Health.HAMPERED, during(down("slow", "n1")));
        assertEquals(Health.LOST, during(down("slow", "n1"), down("kill", "n1", "n2", "n3")));
    }

    @Test
    void theNodesMayDependOnAService() {
        FaultSpan kill = FaultSpans.active(1, "kill service.dcs", 0, 1, List.of(), List.of("service.dcs"));
        assertEquals(Health.HAMPERED, during(kill));
        List<String> links = List.of("n1>n2", "n2>n1", "n1>service.dcs", "service.dcs>n1");
        List<String> ends = List.of("n1", "n2", "service.dcs");
        assertEquals(Health.HEALTHY, during(FaultSpans.active(1, "isolate n1", 0, 1, links, ends)));
    }

    @Test
    void whoDoesNotVoteNeitherCountsNorMatters() {
        List<String> voters = NODES.subList(0, 4);
        FaultSpan split = cut(Grudges.partition(List.of(List.of("n1", "n2"), List.of("n3", "n4", "n5"))));
        assertEquals(Health.LOST, MajorityHealth.during(voters, List.of(split)));
        assertEquals(Health.HEALTHY, MajorityHealth.during(voters, List.of(down("kill", "n5"))));
    }

    @Test
    void aStretchEndsWhenTheMajorityDoes() {
        List<FaultSpan> faults =
                List.of(span(20, 40, "kill", "n1"), span(30, 50, "pause", "n2", "n3"), span(60, 70, "slow", "n1"));
        assertEquals(
                List.of(new Interval(10, 30), new Interval(50, 60), new Interval(70, 100)),
                MajorityHealth.stretches(NODES, faults, 10, 100));
        assertEquals(Window.Left.NO_MAJORITY, MajorityHealth.left(NODES, faults, 31, 39));
        assertEquals(Window.Left.A_MAJORITY, MajorityHealth.left(NODES, faults, 31, 45));
        assertEquals(
                Window.Left.A_SERVING_MAJORITY,
                MajorityHealth.left(NODES, faults, 31, 70 + MajorityHealth.SERVING_NANOS));
        assertEquals(
                Window.Left.A_MAJORITY,
                MajorityHealth.left(
                        NODES, List.of(span(0, Long.MAX_VALUE, "block", "n1")), 0, 2 * MajorityHealth.SERVING_NANOS),
                "nobody knows what that takes away");
    }

    @Test
    void whoIsAddedWasNoVoterBefore() {
        List<FaultSpan> faults = List.of(span(20, 40, "pause", "n1", "n2"), span(60, 70, "add", "n5"));
        assertEquals(
                List.of(new Interval(10, 20), new Interval(40, 100)), MajorityHealth.stretches(NODES, faults, 10, 100));
    }

    private static Health during(FaultSpan... inForce) {
        return MajorityHealth.during(NODES, List.of(inForce));
    }

    private static FaultSpan down(String verb, String... nodes) {
        return span(0, 10, verb, nodes);
    }

    private static FaultSpan span(long from, long to, String verb, String... nodes) {
        return FaultSpans.active(1, verb + " " + String.join(",", nodes), from, to, List.of(), List.of(nodes));
    }

    private static FaultSpan cut(Collection<Link> links) {
        List<String> texts = links.stream().map(Link::toString).toList();
        return FaultSpans.active(2, "cut " + String.join(" ", texts), 0, 10, texts, List.of());
    }
}
