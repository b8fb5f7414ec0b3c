package dev.minos.scenario.internal.generate;

import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.Trigger.Event;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.internal.generate.ClusterSettings.Snapshots;
import dev.minos.scenario.internal.generate.ClusterSettings.Wish;
import dev.minos.scenario.internal.result.RunEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** A follower falls behind until it needs a snapshot. Once that has worked, it also crashes while it installs one. */
public final class Lag implements Strategy {
    /** The writes that it misses: more than the frequent snapshot intervals, with several in a log entry. */
    private static final int SHORTEST = 300;

    /** A store may keep thousands of entries behind its snapshot, so the lag grows until a node has received one. */
    private static final int GROWTH = 5;

    private static final int LONGEST = 10_000;
    private static final int EARLY_CRASHES = 3;
    private static final long FSYNC_MILLIS = 100;

    /** A lag is too costly to leave the moment to chance, so the crashes strike this many fsyncs in turn. */
    private static final int FSYNCS = 4;

    private int writes;
    private int crashes;
    private boolean isEnough;
    private boolean isHopeless;

    /** Another job would only repeat the lag whose result decides the next one. */
    private boolean awaitsResult;

    @Override
    public double share(Stage stage) {
        boolean suits = stage.cluster().nodes() >= 3 && stage.cluster().snapshotsOften();
        boolean mayWork = suits
                && stage.repertoire().removal() != null
                && stage.repertoire().promises().tolerates() != 0
                && (isEnough || (!isHopeless && !awaitsResult));
        // A heavy store gets so few episodes that a small share would leave snapshots untested for minutes.
        double early = stage.speed().isLight() ? 0.2 : 0.4;
        return !mayWork ? 0 : hasUntried(stage) ? early : 0.02;
    }

    boolean hasUntried(Stage stage) {
        return !isEnough || (crashes < EARLY_CRASHES && canCrash(stage));
    }

    private static boolean canCrash(Stage stage) {
        return !stage.faults(FaultKind.SLOW_FSYNC).isEmpty()
                && !stage.faults(FaultKind.KILL).isEmpty();
    }

    @Override
    public Wish wish(Stage usual) {
        return new Wish(3, isEnough ? Set.of(Need.DISK) : null, Snapshots.FREQUENT);
    }

    @Override
    public Draft draw(Stage stage) {
        writes = writes > 0 ? writes : stage.speed().isLight() ? SHORTEST : Combinations.FLOOD;
        awaitsResult = true;
        String node = stage.nodes().get(1);
        Fault away = stage.aim(Objects.requireNonNull(stage.repertoire().removal()), node);
        long longest = 2 * stage.failover() + Math.min(40_000, 10L * writes);
        List<Plan.Step> steps = new ArrayList<>(List.of(When.then(0).inject(away, stage.scale() / 2, writes, longest)));
        if (isEnough && canCrash(stage)) {
            // Slow fsyncs stretch the moments in which only some of its files are new.
            long patience = longest + 2 * stage.failover() + 15_000;
            long after = (crashes++ % FSYNCS) * FSYNC_MILLIS + stage.choices().between(10, FSYNC_MILLIS - 10);
            steps.add(When.with(0)
                    .inject(Fault.parse("slow-fsync " + node + " " + FSYNC_MILLIS + "ms"), patience + after));
            When installing = When.instead(0).on(Event.SNAPSHOT, "received", after, patience);
            steps.add(installing.inject(Fault.parse("kill it"), 100));
        }
        return new Draft(Flow.FILLING, steps);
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
            isHopeless |= snapshots.isEmpty() || GROWTH * lag > LONGEST;
            writes = isEnough ? lag : Math.max(writes, GROWTH * lag);
        }
        // A lag that was too short has shown how long the next must be, so it does not cost the strategy its share.
        return hasReceived || (!isEnough && !isHopeless);
    }
}
