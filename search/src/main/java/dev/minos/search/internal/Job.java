package dev.minos.search.internal;

import dev.minos.fault.Cluster;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.internal.client.RunState;
import dev.minos.scenario.internal.generate.StoreProfile;
import dev.minos.scenario.internal.reuse.ForwardingSystems;
import dev.minos.scenario.internal.reuse.WarmCluster;
import dev.minos.scenario.internal.strategy.Measurements;
import dev.minos.scenario.internal.strategy.PlannedEpisode;
import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One of the search's threads and its cluster. The search's own thread uses only the volatile fields and {@link #watch}. */
final class Job extends ForwardingSystems {
    /** Faults end with their job or the search, but an episode has at least so long for them. */
    private static final Duration LEAST_BUDGET = Duration.ofSeconds(3);

    /** The load of one start is no overload to a store that may take so many times as long to recover. */
    private static final int STARTS_IN_A_LONG_WAIT = 10;

    /** Its place among the jobs that may run, from 0. */
    final int index;

    final ClusterUse use = new ClusterUse();
    final Path work;
    final WarmCluster warm;
    final Thread thread;

    /** The scenarios that have run on the cluster, the latest first. */
    final List<Scenario> latest = new ArrayList<>();

    private final Engine engine;
    private long madeNanos;
    private int checkSeconds;
    int failuresInARow;

    volatile boolean isUp;
    volatile @Nullable PlannedEpisode episode;
    volatile @Nullable SystemUnderTest cluster;

    /** Another job has its place, so it ends with its episode. */
    volatile boolean isReplaced;

    /** What a job needs of its search. */
    interface Engine {
        ScenarioRun.Setup setup(ScenarioRun.Systems systems);

        /** Runs the job's episodes, on its thread. */
        void work(Job job);

        /** @param start null if the cluster was not made for this episode */
        void started(ClusterUse use, Cluster cluster, StoreProfile.@Nullable Start start) throws IOException;
    }

    Job(int index, Path work, ScenarioRun.Systems systems, Engine engine) {
        super(systems);
        this.index = index;
        this.work = work;
        this.engine = engine;
        warm = new WarmCluster(engine.setup(this), work);
        thread = new Thread(() -> engine.work(this), "search-job-" + (index + 1));
    }

    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory run) throws IOException {
        madeNanos = System.nanoTime();
        latest.clear();
        return super.make(scenario, run);
    }

    @Override
    public void whenStarted(SystemUnderTest system, BooleanSupplier stopped) throws IOException {
        // The preflight is no part of a start.
        Duration took = Duration.ofNanos(System.nanoTime() - madeNanos);
        StoreProfile.Start start = madeNanos == 0 ? null : Measurements.start(system.cluster(), took);
        super.whenStarted(system, stopped);
        isUp = true;
        cluster = system;
        engine.started(use, system.cluster(), start);
        madeNanos = 0;
    }

    /**
     * A store may refuse all work after an I/O error, so the plan then goes on to its restart.
     *
     * @param isLate whether the job or the search is to end
     */
    boolean mustHeal(PlannedEpisode planned, Duration time, boolean isLate) {
        boolean mayBeCut = !planned.isRepeat() || planned.fitted().rounds() > 1;
        Duration budget = isLate && mayBeCut ? LEAST_BUDGET : planned.budget();
        SystemUnderTest running = cluster;
        boolean hasStalled = warm.running()
                .filter(state -> planned.hasStalled(state.writeGaps().current()))
                .isPresent();
        return (hasStalled || time.compareTo(budget) > 0)
                && (running == null || !Measurements.hasMetError(running.cluster()));
    }

    /**
     * Looks at the running episode once a second. Returns how long its final checks have taken so far, or zero if the start
     * of another cluster could cost it its verdict.
     */
    Duration watch(Episodes episodes) {
        PlannedEpisode running = episode;
        RunState checking = warm.running().filter(RunState::clientsShallStop).orElse(null);
        if (running == null || checking == null) {
            checkSeconds = 0;
            return Duration.ZERO;
        }
        checkSeconds++;
        if (running.isProbe()) {
            Duration length = Duration.ofMillis(checking.phaseMillis().getOrDefault("running", 0L));
            episodes.probed(checking.writeGaps().longest(), length);
        }
        long patience = running.fitted().timing().recoverWithin().toMillis();
        boolean bearsAStart = checking.hasFailed()
                || patience > STARTS_IN_A_LONG_WAIT * episodes.profile().start();
        return Duration.ofSeconds(bearsAStart ? checkSeconds : 0);
    }
}
