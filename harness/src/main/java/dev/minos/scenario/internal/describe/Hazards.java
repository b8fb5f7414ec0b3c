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

/**
 * Decides which faults may make a cluster of this size lose acknowledged writes, according to the store's own promises.
 */
public record Hazards(Promises promises, int nodes) {
    /**
     * Returns the hazards of a fault that the store does not promise to survive.
     *
     * @param beside the faults that may be active at the same time
     * @param together the faults of {@code beside} that are in the same step. A failover that the others cause is
     *     recognized during the run
     */
    private Set<Hazard> of(Fault fault, List<Fault> beside, List<Fault> together) {
        long stranded = Stream.concat(Stream.of(fault), together.stream())
                .filter(one -> FaultKind.of(one).risk().mayCauseFailover())
                .flatMap(Hazards::stranded)
                .distinct()
                .count();
        // A leader that loses more than a minority of its followers may step down or be replaced.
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

    /** Returns the hazards of all faults of a scenario that the store does not promise to survive. */
    public Set<Hazard> of(Scenario scenario) {
        Set<Hazard> all = EnumSet.noneOf(Hazard.class);
        List<Fault> unused =
                scenario.faults().stream().filter(within(scenario, all::add)).toList();
        return all;
    }

    /**
     * Returns a predicate that accepts the faults within the promises. It must get the scenario's faults in their
     * order, because the faults of a plan may overlap, and so may those of one step.
     *
     * @param beyond receives the hazards of each rejected fault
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

    /**
     * Returns the followers that may lose contact with their leader. Each use of the role {@code follower} may pick
     * another node.
     */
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

    /** Returns how many nodes the fault may restart at once. */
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
