package dev.minos.scenario.internal.generate;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.Target;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.internal.generate.ClusterSettings.ClusterRequirements;
import dev.minos.scenario.internal.generate.ClusterSettings.Snapshots;
import dev.minos.scenario.internal.generate.SearchParameters.Chance;
import dev.minos.scenario.internal.generate.SearchParameters.Share;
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

    private List<AdminFault> possible(DrawContext context) {
        return operations.stream()
                .filter(operation -> context.size() > 1 || operation.target() == Target.Role.ONE)
                .toList();
    }

    /** Each operation first meets a power failure and a kill. */
    private Stream<Meeting> untried(DrawContext context) {
        return Stream.of(FaultKind.UNSYNC_DROP, FaultKind.KILL)
                .filter(crash -> !context.faults(crash).isEmpty())
                .flatMap(crash -> possible(context).stream().map(operation -> new Meeting(operation, crash)))
                .filter(meeting -> !tried.contains(meeting));
    }

    @Override
    public double share(DrawContext context) {
        return possible(context).isEmpty()
                ? 0
                : untried(context).findAny().isPresent() ? Share.OPERATIONS_UNTRIED : Share.OPERATIONS;
    }

    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        return new ClusterRequirements(0, Set.of(Need.DISK), Snapshots.ANY);
    }

    @Override
    public Draft draw(DrawContext context) {
        Meeting first = untried(context).findFirst().orElse(null);
        if (first != null) {
            tried.add(first);
            return new Draft(TrafficProfile.LASTING, steps(context, first.operation(), context.faults(first.crash())));
        }
        AdminFault next = context.choices().leastTried("operation", possible(context), AdminFault::operation, any -> 1);
        List<FaultTemplate> strikes = context.anytimeFaults(fault -> STRIKES.containsKey(FaultFamily.of(fault)));

        return new Draft(TrafficProfile.USUAL, steps(context, next, strikes));
    }

    private static List<Plan.Step> steps(DrawContext context, AdminFault operation, List<FaultTemplate> strikes) {
        Choices choices = context.choices();
        Target role = operation.target();
        boolean atLeader =
                role == Target.Role.ONE ? choices.chance(Chance.OPERATION_AT_LEADER) : role == Target.Role.LEADER;
        String node = atLeader
                ? context.nodes().get(0)
                : context.other(context.nodes().get(0));
        Fault run = new AdminFault(operation.operation(), Target.of(node));
        long length = choices.between(100, context.scale() * 2.0);
        if (strikes.isEmpty()) {
            return List.of(When.then(0).inject(run, length));
        }
        FaultTemplate strike =
                choices.fault(operation.operation() + " meets", strikes, one -> STRIKES.getOrDefault(one, 1.0));
        // A node that is away meanwhile finds, when it returns, that the others have compacted or reconfigured.
        boolean isBefore = context.size() > 2 && strike.removesOne() && choices.chance(Chance.FAULT_BEFORE_OPERATION);
        Fault fault = context.aim(
                strike, isBefore || choices.chance(Chance.FAULT_AT_OTHER_NODE) ? context.other(node) : node);
        long hold = strike.effect().restarts() && !isBefore
                ? choices.between(50, 300)
                : choices.between(context.failover() * 0.7, context.failover() * 2.0);
        // A request may take milliseconds, and a command seconds.
        When later = When.with(isBefore ? hold / 2 : choices.between(2, 1000));
        return isBefore
                ? List.of(When.then(0).inject(fault, hold), later.inject(run, length))
                : List.of(When.then(0).inject(run, length), later.inject(fault, hold));
    }
}
