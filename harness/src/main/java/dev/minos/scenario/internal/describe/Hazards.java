package dev.minos.scenario.internal.describe;

import dev.minos.fault.Fault;
import dev.minos.fault.PowerFault;
import dev.minos.fault.Schedules;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Services;
import dev.minos.fault.internal.language.Target;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Step;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.Promises.Hazard;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Which faults may cost a cluster of so many nodes its acknowledged writes, by its own account. */
public record Hazards(Promises promises, int nodes) {
    /**
     * What the fault risks beyond the promises.
     *
     * @param beside the faults that may be active at the same time
     * @param together those of them that are in the same step. A failover that others cause is recognized in the run
     */
    private Set<Hazard> of(Fault fault, List<Fault> beside, List<Fault> together) {
        long stranded = Stream.concat(Stream.of(fault), together.stream())
                .filter(one -> FaultKind.of(one).risk().mayCauseFailover())
                .flatMap(Hazards::stranded)
                .distinct()
                .count();
        // Without more followers than these, the leader may step down or be replaced.
        boolean sparesLeader = aimsAtFollowers(fault)
                && FaultKind.of(fault) != FaultKind.TRANSFER
                && stranded <= Math.max(1, (nodes - 1) / 2);
        int crashed = crashed(fault);
        int spare = promises.failsOverSafely() || sparesLeader ? nodes - promises.quorum(nodes) : 0;
        Set<Hazard> risked = EnumSet.noneOf(Hazard.class);
        // Even one node's unsynced data may be the copy that completes a quorum.
        if (fault instanceof PowerFault) {
            risked.add(Hazard.POWER_FAILURE);
        }
        if (crashed > 0 && crashed + beside.stream().mapToInt(this::crashed).sum() > spare) {
            risked.add(Hazard.CRASH);
        }
        if (promises.failsOver()
                && nodes > 1
                && crashed < nodes
                && !sparesLeader
                && FaultKind.of(fault).risk().mayCauseFailover()) {
            risked.add(Hazard.FAILOVER);
        }
        risked.removeAll(promises.survives());
        return risked;
    }

    /** All that its faults risk beyond the promises. */
    public Set<Hazard> of(Scenario scenario) {
        Set<Hazard> all = EnumSet.noneOf(Hazard.class);
        List<Fault> unused =
                scenario.faults().stream().filter(within(scenario, all::add)).toList();
        return all;
    }

    /**
     * Tests the faults of a scenario in their order. Those of a plan may overlap, and so may those of one step.
     *
     * @param beyond gets the reason for each fault that does not pass
     */
    public Predicate<Fault> within(Scenario scenario, Consumer<Hazard> beyond) {
        List<Fault> earlier = new ArrayList<>();
        Iterator<Boolean> startsAlone = scenario.schedule().stream()
                .flatMap(step -> IntStream.range(0, step.faults().size()).mapToObj(i -> i == 0 || takesTurns(step)))
                .iterator();
        return fault -> {
            boolean isInSchedule = startsAlone.hasNext();
            if (isInSchedule && startsAlone.next()) {
                earlier.clear();
            }
            Set<Hazard> risked = of(fault, earlier, isInSchedule ? earlier : List.of());
            risked.forEach(beyond);
            if (risked.isEmpty()) {
                earlier.add(fault);
            }
            return risked.isEmpty();
        };
    }

    private static boolean takesTurns(Step step) {
        Step.Drawn drawn = step.drawn();
        return drawn != null
                && (drawn.pattern() == Schedules.Pattern.PERIODIC || drawn.pattern() == Schedules.Pattern.STAGGERED);
    }

    private static boolean aimsAtFollowers(Fault fault) {
        return fault.patterns().isEmpty()
                ? !fault.targets().isEmpty() && fault.targets().stream().allMatch(Hazards::isFollower)
                : fault.patterns().stream().allMatch(link -> isFollower(link.from()) || isFollower(link.to()));
    }

    /** The followers that may lose touch with their leader. Each use of the role may draw another. */
    private static Stream<?> stranded(Fault fault) {
        Stream<Target> ends = fault.patterns().isEmpty()
                ? fault.targets().stream()
                : fault.patterns().stream()
                        .filter(link -> !isFollower(link.from()) || !isFollower(link.to()))
                        .flatMap(link -> Stream.of(link.from(), link.to()));
        return ends.filter(Hazards::isFollower)
                .flatMap(end -> end instanceof Target.Named named ? named.nodes().stream() : Stream.of(new Object()));
    }

    private static boolean isFollower(Target target) {
        return target == Target.Role.FOLLOWER
                || (target instanceof Target.Named named
                        && named.nodes().stream()
                                .allMatch(node -> Alias.isFixed(node) && !node.equals(Alias.FIRST_LEADER)));
    }

    /** How many nodes the fault may restart at once. */
    private int crashed(Fault fault) {
        FaultKind kind = FaultKind.of(fault);
        if (!kind.impact().mayRestartNodes()) {
            return 0;
        }
        return kind.takesTurns()
                ? 1
                : fault.targets().stream().mapToInt(this::size).sum();
    }

    private int size(Target target) {
        if (target instanceof Target.Named named) {
            return named.nodes().contains(Alias.OTHERS)
                    ? nodes - 1
                    : (int) named.nodes().stream()
                            .filter(node -> !node.startsWith(Services.PREFIX))
                            .count();
        }
        return switch ((Target.Role) target) {
            case ALL -> nodes;
            case FOLLOWERS -> nodes - 1;
            case MAJORITY -> nodes / 2 + 1;
            case MINORITY, MINORITY_THIRD -> (nodes - 1) / 2;
            case LEADER, FOLLOWER, ONE -> 1;
        };
    }
}
