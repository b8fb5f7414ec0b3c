package dev.minos.scenario.internal.generate;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.Target;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.internal.generate.ClusterSettings.Snapshots;
import dev.minos.scenario.internal.generate.ClusterSettings.Wish;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** One of the store's own operations meets a fault, which strikes while it runs or just before. */
public final class Operations implements Strategy {
    /** Crashes weigh most: an operation that rewrites files must be atomic. Nothing here takes a member's data. */
    private static final Map<FaultFamily, Double> STRIKES =
            Map.of(FaultFamily.KILL, 3.0, FaultFamily.POWER, 3.0, FaultFamily.PARTITION, 2.0, FaultFamily.PAUSE, 1.0);

    private final List<AdminFault> operations;
    private final Set<Meeting> tried = new HashSet<>();

    private record Meeting(AdminFault operation, FaultKind crash) {}

    /** @param operations each aimed at the role that its node must have */
    public Operations(List<AdminFault> operations) {
        this.operations = operations;
    }

    private List<AdminFault> possible(Stage stage) {
        return operations.stream()
                .filter(operation -> stage.cluster().nodes() > 1 || operation.target() == Target.Role.ONE)
                .toList();
    }

    /** Each operation first meets a power failure and a kill. */
    private Stream<Meeting> untried(Stage stage) {
        return Stream.of(FaultKind.UNSYNC_DROP, FaultKind.KILL)
                .filter(crash -> !stage.faults(crash).isEmpty())
                .flatMap(crash -> possible(stage).stream().map(operation -> new Meeting(operation, crash)))
                .filter(meeting -> !tried.contains(meeting));
    }

    @Override
    public double share(Stage stage) {
        return possible(stage).isEmpty() ? 0 : untried(stage).findAny().isPresent() ? 0.2 : 0.07;
    }

    @Override
    public Wish wish(Stage usual) {
        return new Wish(0, Set.of(Need.DISK), Snapshots.ANY);
    }

    @Override
    public Draft draw(Stage stage) {
        Meeting first = untried(stage).findFirst().orElse(null);
        if (first != null) {
            tried.add(first);
            return new Draft(Flow.LASTING, steps(stage, first.operation(), stage.faults(first.crash())));
        }
        AdminFault next = stage.choices().leastTried("operation", possible(stage), AdminFault::operation, any -> 1);
        List<FaultTemplate> strikes = stage.anytimeFaults().stream()
                .filter(fault -> STRIKES.containsKey(FaultFamily.of(fault)))
                .toList();

        return new Draft(Flow.USUAL, steps(stage, next, strikes));
    }

    private static List<Plan.Step> steps(Stage stage, AdminFault operation, List<FaultTemplate> strikes) {
        Choices choices = stage.choices();
        Target role = operation.target();
        boolean atLeader = role == Target.Role.ONE ? choices.chance(0.5) : role == Target.Role.LEADER;
        String node =
                atLeader ? stage.nodes().get(0) : stage.other(stage.nodes().get(0));
        Fault run = new AdminFault(operation.operation(), Target.of(node));
        long length = choices.between(100, stage.scale() * 2.0);
        if (strikes.isEmpty()) {
            return List.of(When.then(0).inject(run, length));
        }
        FaultTemplate strike = choices.leastTried(
                operation.operation() + " meets",
                strikes,
                FaultTemplate::text,
                fault -> fault.weight() * STRIKES.getOrDefault(FaultFamily.of(fault), 1.0));
        // A node that is away meanwhile finds, when it returns, that the others have compacted or reconfigured.
        boolean isBefore = stage.cluster().nodes() > 2 && strike.removesOne() && choices.chance(0.3);
        Fault fault = stage.aim(strike, isBefore || choices.chance(0.3) ? stage.other(node) : node);
        long hold = strike.effect().restarts() && !isBefore
                ? choices.between(50, 300)
                : choices.between(stage.failover() * 0.7, stage.failover() * 2.0);
        // A request may take milliseconds, and a command seconds.
        When later = When.with(isBefore ? hold / 2 : choices.between(2, 1000));
        return isBefore
                ? List.of(When.then(0).inject(fault, hold), later.inject(run, length))
                : List.of(When.then(0).inject(run, length), later.inject(fault, hold));
    }
}
