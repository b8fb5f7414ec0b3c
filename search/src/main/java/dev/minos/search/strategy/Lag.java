package dev.minos.search.strategy;

import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger.Event;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.ClusterSettings.Snapshots;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.When;
import dev.minos.search.generate.WorkloadSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The strategy that lets a follower fall behind until it needs a snapshot, which it gets over a slow link while clients
 * go on using it. Once that has worked, the follower also loses power or is killed while it installs one. If the store
 * has watches, these crashes alternate with episodes that have watchers.
 */
public final class Lag implements Strategy {
    /**
     * The fewest writes that the follower misses. They exceed the frequent snapshot intervals, even with several writes
     * in a log entry.
     */
    private static final int SHORTEST = 300;

    /** The most writes of the first lag. They exceed 1,000 entries, which is a common snapshot interval. */
    private static final int LONGEST_AT_FIRST = 1_200;
    /**
     * The writes of the lag that follows one that was too short. A store may keep thousands of entries behind its
     * snapshot, as etcd does.
     */
    private static final int LONGEST = 7_500;

    private static final int EARLY_CRASHES = 3;
    private static final long FSYNC_MILLIS = 100;

    /** The number of fsyncs that the crashes strike in turn. A lag is too costly to leave the moment to chance. */
    private static final int FSYNCS = 4;

    private static final String SLOW_TRANSFER = "60000B/s";
    private static final long TRANSFER_MILLIS = 3_000;

    private int writes;
    private boolean hasBegun;
    private int crashes;
    private boolean wasCrash;
    private boolean isEnough;
    private boolean isHopeless;

    /** True if a lag is running. Its result decides the next lag, so another job would only repeat it. */
    private boolean awaitsResult;

    @Override
    public String name() {
        return "lag";
    }

    @Override
    public double share(DrawContext context) {
        boolean suits = context.size() >= 3 && context.cluster().snapshotsOften();
        boolean mayWork = suits
                && context.repertoire().removal() != null
                && context.repertoire().promises().tolerates() != 0
                && (isEnough || (!isHopeless && !awaitsResult));
        boolean hasUntried = !isEnough || (crashes < EARLY_CRASHES && canCrash(context));
        double ease = context.profile().ease();
        // A store that restarts slowly gets few episodes, and the other strategies seldom make it send a snapshot.
        double first = context.profile().isHeavy() ? Share.WALK_OF_HEAVY_STORE : Share.LAG_GROWING;
        double early = writes == 0 ? first : isEnough ? Share.LAG_UNTRIED * (2 - ease) : Share.LAG_GROWING;
        return !mayWork ? 0 : hasUntried ? early : Share.LAG;
    }

    /**
     * Returns whether a longer lag should follow at once. It does if the last was too short to test a snapshot, and
     * writes are cheap.
     */
    @Override
    public boolean isUrgent(DrawContext context, int episodesOfCluster) {
        return hasBegun && !isEnough && !context.profile().isHeavy();
    }

    private static boolean canCrash(DrawContext context) {
        return !context.faults(FaultKind.SLOW_FSYNC).isEmpty()
                && !crashKinds(context).isEmpty();
    }

    private static List<FaultKind> crashKinds(DrawContext context) {
        return Stream.of(FaultKind.UNSYNC_DROP, FaultKind.KILL)
                .filter(kind -> !context.faults(kind).isEmpty())
                .toList();
    }

    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        return new ClusterRequirements(3, isEnough ? Set.of(Need.DISK) : null, Snapshots.FREQUENT);
    }

    @Override
    public Draft draw(DrawContext context) {
        // The first lag is longer if a second attempt would cost more.
        double first = SHORTEST / context.profile().ease();
        writes = writes > 0 ? writes : (int) Math.min(LONGEST_AT_FIRST, first);
        awaitsResult = true;
        String node = context.nodes().get(1);
        Fault away = context.aim(Objects.requireNonNull(context.repertoire().removal()), node);
        long longest = 2 * context.failover() + Math.min(40_000, 10L * writes);
        List<Plan.Step> steps =
                new ArrayList<>(List.of(When.then(0).inject(away, context.scale() / 2, writes, longest)));
        boolean canWatch = context.workloads().contains(WorkloadSource.WATCH);
        boolean isCrash = isEnough && canCrash(context) && !(canWatch && wasCrash);
        wasCrash = isCrash;
        if (isCrash) {
            // Slow fsyncs stretch the moments in which only some of the follower's files are new.
            long patience = longest + 2 * context.failover() + 15_000;
            // The kinds take turns, and shift after each round so that each meets every fsync.
            List<FaultKind> kinds = crashKinds(context);
            FaultKind kind = kinds.get((crashes + crashes / FSYNCS) % kinds.size());
            long after = (crashes++ % FSYNCS) * FSYNC_MILLIS + context.choices().between(10, FSYNC_MILLIS - 10);
            steps.add(When.with(0)
                    .inject(Fault.parse("slow-fsync " + node + " " + FSYNC_MILLIS + "ms"), patience + after));
            When installing = When.instead(0).on(Event.SNAPSHOT, "received", after, patience);
            steps.add(installing.inject(Fault.parse(kind.verb() + " it"), 100));
            return new Draft(TrafficProfile.FILLING, steps);
        }
        if (!context.faults(FaultKind.THROTTLE).isEmpty()) {
            steps.add(When.then(0).inject(Fault.parse("throttle all>" + node + " " + SLOW_TRANSFER), TRANSFER_MILLIS));
        }
        // A watch is the one request that lasts through an installation. Registers reveal more otherwise, so they go
        // first.
        boolean watches = hasBegun && canWatch;
        hasBegun = true;
        return new Draft(TrafficProfile.FILLING, steps, watches ? List.of(WorkloadSource.WATCH) : List.of());
    }

    @Override
    public void dropped(Draft own) {
        awaitsResult = false;
    }

    @Override
    public boolean ended(Outcome own) {
        awaitsResult = false;
        int lag = Objects.requireNonNull(own.draft().steps().get(0).until()).writes();
        List<RunEvents.Event> snapshots = own.events().events().stream()
                .filter(event -> event.kind().equals(Event.SNAPSHOT.text()))
                .toList();
        boolean hasReceived = own.events().strikes().stream()
                .anyMatch(away -> snapshots.stream()
                        .anyMatch(event -> event.isReceipt() && away.fault().endsWith(" " + event.node())));
        if (!isEnough) {
            isEnough = hasReceived;
            // Without a logged snapshot, nothing shows whether a lag is long enough.
            isHopeless |= snapshots.isEmpty() || lag == LONGEST;
            writes = isEnough ? lag : LONGEST;
        }
        // A lag that was too short is followed by a longer one, so it does not cost the strategy its share.
        return hasReceived || (!isEnough && !isHopeless);
    }
}
