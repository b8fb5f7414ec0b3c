package dev.minos.search.strategy;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.DiskTrouble.Operation;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Target;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.ClusterSettings.Snapshots;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.SearchParameters.Chance;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.When;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Lets each lasting form of I/O error, in all files, meet each activity of a store. The sweep fails single calls.
 * The store then writes on, and crashes, so that its memory cannot hide the harm. Times are in milliseconds.
 */
public final class DiskErrors implements Strategy {

    private static final int MOST_ROUNDS = 3;
    /** A store changes some of its files in this time, and a crash takes effect. */
    private static final long MOMENT = 400;
    /** A power failure waits for an fsync, so it may take this long. */
    private static final long POWER_FAILURE = 5_000;

    private final List<AdminFault> operations;

    /** The sweep has no full disks, so the first round is one under load. */
    private boolean hasRun;

    /** @param detail the name of an operation; empty for any other cause */
    private record Activity(Cause cause, String detail) {
        static final Activity LOAD = new Activity(Cause.LOAD, "");
        static final Activity RESTART = new Activity(Cause.RESTART, "");
        static final Activity ABSENCE = new Activity(Cause.ABSENCE, "");
    }

    private record Meeting(FaultTemplate error, Activity activity) {
        /** A recovery mostly reads, and everything else mostly writes. */
        double weight() {
            boolean isTypical = error.fails(Operation.READ) == activity.equals(Activity.RESTART);
            double rarity = switch (activity.cause()) {
                case RESTART, OPERATION -> 1;
                case LOAD -> Decay.MILD;
                default -> Decay.STRONG;
            };
            return error.weight() * rarity * (isTypical ? 1 : Decay.STRONG);
        }

        String name() {
            return error.text() + " " + activity.cause() + " " + activity.detail();
        }
    }

    /** @param operations each aimed at the role that its node must have */
    public DiskErrors(List<AdminFault> operations) {
        this.operations = operations;
    }

    private static List<FaultTemplate> errors(DrawContext context) {
        return context.faults(fault -> fault.kind().impact() == Impact.MAY_END);
    }

    @Override
    public String name() {
        return "disk-errors";
    }

    @Override
    public double share(DrawContext context) {
        double ofClusters = context.elects() ? Share.DISK_ERRORS_BESIDE_CHAINS : Share.DISK_ERRORS;
        double ofOneNode = hasRun ? Share.DISK_ERRORS_OF_ONE_NODE : Share.DISK_ERRORS_UNTRIED;
        double usual = context.repertoire().isReplicated() ? ofClusters : ofOneNode;
        return errors(context).isEmpty() || context.suddenCrashes().isEmpty()
                ? 0
                : usual * context.profile().crashYield();
    }

    @Override
    public Traits traits() {
        return Traits.LOCAL_RECOVERY;
    }

    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        return new ClusterRequirements(usual.size(), Set.of(Need.DISK), Snapshots.ANY);
    }

    @Override
    public Draft draw(DrawContext context) {
        List<Activity> activities = new ArrayList<>(List.of(Activity.LOAD, Activity.RESTART));
        if (context.size() >= 3 && context.repertoire().removal() != null) {
            activities.add(Activity.ABSENCE);
        }
        operations.stream()
                .filter(one -> context.size() > 1 || one.target() == Target.Role.ONE)
                .forEach(one -> activities.add(new Activity(Cause.OPERATION, one.operation())));
        List<Meeting> meetings = errors(context).stream()
                .flatMap(error -> activities.stream().map(activity -> new Meeting(error, activity)))
                .toList();
        List<Plan.Step> steps = new ArrayList<>();
        for (int round = 0;
                round < MOST_ROUNDS && context.cost(steps) <= context.profile().faultTime();
                round++) {
            List<Meeting> due = Choices.preferring(
                    meetings,
                    one -> hasRun || (one.error.kind() == FaultKind.DISK_FULL && one.activity.equals(Activity.LOAD)));
            hasRun = true;
            round(context, context.choices().leastTried("error", due, Meeting::name, Meeting::weight), steps);
        }
        return new Draft(TrafficProfile.LASTING, steps);
    }

    private void round(DrawContext context, Meeting meeting, List<Plan.Step> steps) {
        Choices choices = context.choices();
        // After a failed fsync, the page cache shows data that the disk lacks, so it must go too.
        FaultTemplate crash = Choices.preferring(context.suddenCrashes(), one -> one.kind() == FaultKind.UNSYNC_DROP)
                .get(0);
        AdminFault operation = operations.stream()
                .filter(one -> one.operation().equals(meeting.activity.detail()))
                .findFirst()
                .orElse(null);
        // An error at all nodes may end only the leader, and so cause a failover.
        boolean mayHitAll =
                CrashPlan.mayLoseAnyNode(context, context.repertoire().promises());
        String node = operation != null
                ? context.nodeFor(operation)
                : mayHitAll && choices.chance(Chance.ERROR_AT_ALL_NODES) ? "all" : choices.any(context.nodes());

        Fault error = context.aim(meeting.error, node);
        // A step that follows a crash begins once the nodes are up, which may be before they have a leader.
        long writing = MOMENT + context.serving() - context.profile().restart();
        When when = When.then(steps.isEmpty() ? MOMENT : writing);
        long hold = choices.between(MOMENT, 2 * MOMENT);
        long recovery = 0;
        if (meeting.activity.equals(Activity.RESTART)) {
            steps.add(when.inject(context.aim(crash, node), MOMENT / 2));
            when = When.with(MOMENT * 3 / 4);
            recovery = MOMENT
                    + Math.max(context.profile().restart(), context.profile().nodeStart());
            hold += recovery;
        } else if (meeting.activity.equals(Activity.ABSENCE)) {
            FaultTemplate removal = Objects.requireNonNull(context.repertoire().removal());
            steps.add(when.inject(context.aim(removal, context.nodes().get(1)), context.scale()));
            when = When.with(context.scale());
        }
        // The crash waits for no write and no operation, since the store may refuse both until it is restarted.
        if (operation != null) {
            Fault run = new AdminFault(operation.operation(), Target.of(node));
            // The first run leaves files for the second to replace.
            steps.add(when.inject(run, 1));
            // A node whose log was not synced must not recover from the page cache, so it stays down until the crash.
            boolean lasts = meeting.error.fails(Operation.FSYNC);
            steps.add(When.then(2 * MOMENT).inject(error, lasts ? 2 * hold + POWER_FAILURE : hold));
            steps.add(When.with(MOMENT / 8).inject(run, 1));
            when = When.instead(hold + 2 * MOMENT);
            if (choices.chance(Chance.OPERATION_AGAIN) && !lasts) {
                // A 'with' step would wait for the run that the store refuses, and be skipped along with the crash.
                steps.add(When.instead(hold + MOMENT).inject(run, 1));
                when = When.instead(2 * MOMENT);
            }
        } else if (meeting.error.fails(Operation.FSYNC)) {
            // A node that exits stays down until the crash.
            steps.add(when.inject(error, 2 * hold + POWER_FAILURE));
            when = When.instead(hold);
        } else {
            // A recovery may take longer than usual, and has ended once the store takes a write.
            steps.add(when.inject(error, hold, recovery > 0 ? 1 : 0, hold + recovery));
            when = When.then(writing);
        }
        steps.add(when.inject(context.aim(crash, "all"), 1));
    }
}
