package dev.minos.search.strategy;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Target;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.ClusterSettings.Snapshots;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.SearchParameters.Chance;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.When;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One of the store's own operations meets a fault, which strikes while it runs or just before. */
public final class Operations implements Strategy {
    /** Crashes weigh most: an operation that rewrites files must be atomic. */
    private static final Map<FaultFamily, Double> STRIKES =
            Map.of(FaultFamily.KILL, 3.0, FaultFamily.POWER, 3.0, FaultFamily.PARTITION, 2.0, FaultFamily.PAUSE, 1.0);

    private static final int WRITES_BEFORE_UNDO = 50;

    private final List<AdminFault> operations;
    private final Set<Meeting> tried = new HashSet<>();

    private record Meeting(AdminFault operation, FaultKind crash) {}

    /** @param operations each aimed at the role that its node must have */
    public Operations(List<AdminFault> operations) {
        this.operations = operations;
    }

    /** Prolongs each operation that has an undo, so that the store has reacted to it and taken writes before that. */
    public static Plan lasting(Plan plan, Predicate<AdminFault> hasUndo, long failover) {
        // An operation that replaces an earlier run of itself would be undone twice.
        Plan once = plan.retain(step -> step.start() != Plan.Start.INSTEAD
                || !(step.fault() instanceof AdminFault operation && hasUndo.test(operation)));
        return new Plan(once.steps().stream()
                .map(step -> {
                    long hold = Math.max(step.hold().toMillis(), failover * 3 / 2);
                    return step.fault() instanceof AdminFault operation && hasUndo.test(operation)
                            ? new When(step.start(), step.at().toMillis(), step.trigger())
                                    .inject(operation, hold, WRITES_BEFORE_UNDO, 2 * hold)
                            : step;
                })
                .toList());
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
    public String name() {
        return "operations";
    }

    @Override
    public double share(DrawContext context) {
        // No other strategy makes up for the workloads that have not met an operation.
        boolean lacksPairs =
                context.workloads().stream().anyMatch(name -> context.pairs().need(name, FaultFamily.ADMIN.text()) > 0);
        double usual = context.elects() && !lacksPairs ? Share.OPERATIONS_BESIDE_CHAINS : Share.OPERATIONS;
        double share = untried(context).findAny().isPresent() ? Share.OPERATIONS_UNTRIED : usual;
        return possible(context).isEmpty() ? 0 : share;
    }

    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        return new ClusterRequirements(0, Set.of(Need.DISK), Snapshots.ANY);
    }

    @Override
    public boolean opens(DrawContext context) {
        return context.faults().isEmpty();
    }

    @Override
    public Draft draw(DrawContext context) {
        Meeting first = untried(context).findFirst().orElse(null);
        if (first != null) {
            tried.add(first);
            return new Draft(TrafficProfile.LASTING, steps(context, first.operation(), context.faults(first.crash())));
        }
        AdminFault next = context.choices().leastTried("operation", possible(context), AdminFault::operation, any -> 1);
        List<FaultTemplate> strikes = context.anytimeFaults(fault -> !fault.takesAMember());
        List<Plan.Step> steps = new ArrayList<>(steps(context, next, strikes));
        Choices choices = context.choices();
        // After an I/O error, a store may refuse the write that another run would wait for.
        boolean takesWrites =
                steps.stream().noneMatch(step -> FaultKind.of(step.fault()).impact() == Impact.MAY_END);
        // Two runs of one operation, or two that change roles, could remove a quorum between them.
        List<AdminFault> others = operations.stream()
                .filter(one -> one.target() == Target.Role.ONE && !one.equals(next))
                .toList();
        if (choices.chance(Chance.SECOND_OPERATION) && !others.isEmpty()) {
            AdminFault second = choices.any(others);
            Fault aimed = new AdminFault(second.operation(), Target.of(context.nodeFor(second)));
            steps.add(When.with(choices.between(1, 100)).inject(aimed, 1));
        } else if (next.target() == Target.Role.ONE && choices.chance(Chance.OPERATION_AGAIN) && takesWrites) {
            // The next run meets what the interrupted one has left.
            Fault again = steps.get(steps.get(0).fault() instanceof AdminFault ? 0 : 1)
                    .fault();
            steps.add(
                    context.afterWrites(context.overhang(steps, any -> true), 0).inject(again, 1));
        }
        return new Draft(TrafficProfile.USUAL, steps);
    }

    private static List<Plan.Step> steps(DrawContext context, AdminFault operation, List<FaultTemplate> strikes) {
        Choices choices = context.choices();
        String node = context.nodeFor(operation);
        Fault run = new AdminFault(operation.operation(), Target.of(node));
        long length = choices.between(100, context.scale() * 2.0);
        if (strikes.isEmpty()) {
            return List.of(When.then(0).inject(run, length));
        }
        FaultTemplate strike =
                choices.fault(operation.operation() + " meets", strikes, one -> STRIKES.getOrDefault(one, Decay.HALF));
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
