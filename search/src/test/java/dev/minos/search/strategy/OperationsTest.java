package dev.minos.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Target.Role;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.search.generate.Workloads;
import dev.minos.system.internal.spi.Promises;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class OperationsTest {
    private static final Repertoire ALL = new Repertoire(
            Map.of(WorkloadSource.REGISTERS, Workloads::registers),
            FaultFamily.allTemplates(),
            Set.of(),
            Repertoire.SIZES,
            Set.of(),
            true,
            false,
            Promises.DEFAULT);
    private static final ClusterSettings THREE = new ClusterSettings(3, Map.of(), Set.of());

    private final Operations operations = new Operations(List.of(
            new AdminFault("compact", Role.ONE),
            new AdminFault("step-down", Role.LEADER),
            new AdminFault("promote", Role.FOLLOWER)));

    private List<Plan> plans(Repertoire repertoire, ClusterSettings cluster) {
        Generator generator = new Generator(repertoire, 1);
        return IntStream.range(0, 1_200)
                .mapToObj(i -> new Plan(generator
                        .draw(i, cluster, StoreProfile.assumed(1_000, 1_000, 1_000), operations::draw)
                        .draft()
                        .steps()))
                .toList();
    }

    private static Set<String> operationsIn(List<Plan> plans) {
        Set<String> lines = new HashSet<>();
        plans.forEach(plan -> plan.steps().stream()
                .filter(step -> step.fault() instanceof AdminFault)
                .forEach(step -> lines.add(step.fault().line().replaceAll("-\\d$", ""))));
        return lines;
    }

    @Test
    void everyOperationRunsWhereItAppliesAndMeetsAFaultThatKeepsTheData() {
        List<Plan> plans = plans(ALL, THREE);

        assertEquals(
                Set.of(
                        "admin compact first-leader",
                        "admin compact follower",
                        "admin step-down first-leader",
                        "admin promote follower"),
                operationsIn(plans));
        Set<String> verbs = new HashSet<>();
        for (Plan plan : plans) {
            assertTrue(plan.steps().stream().skip(2).allMatch(step -> step.fault() instanceof AdminFault));
            assertEquals(Plan.Start.WITH, plan.steps().get(1).start());
            plan.steps().forEach(step -> verbs.add(FaultKind.of(step.fault()).verb()));
        }
        Set<String> expected = new HashSet<>(Set.of("admin"));
        ALL.faults().stream()
                .filter(fault -> THREE.supports(fault) && !fault.takesAMember())
                .forEach(fault -> expected.add(fault.verb()));
        assertEquals(expected, verbs);
        assertTrue(plans.stream()
                .anyMatch(plan -> plan.steps().get(0).fault().line().equals("admin compact first-leader")
                        && plan.steps().get(1).fault().line().equals("kill first-leader")));
        assertTrue(plans.stream().anyMatch(plan -> plan.steps().get(1).fault() instanceof AdminFault));
    }

    @Test
    void aSingleNodeGetsNoOperationThatNeedsARole() {
        assertEquals(Set.of("admin compact n1"), operationsIn(plans(ALL, new ClusterSettings(1, Map.of(), Set.of()))));
    }

    @Test
    void operationsAlsoRunWithoutOtherFaults() {
        Repertoire none = ALL.withFaults(List.of());
        assertTrue(plans(none, THREE).stream()
                .flatMap(plan -> plan.steps().stream())
                .allMatch(step -> step.fault() instanceof AdminFault));
    }
}
