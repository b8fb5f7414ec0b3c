package dev.minos.search;

import dev.minos.fault.Cluster;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.WarmCluster;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.reuse.ForwardingSystems;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.strategy.Measurements;
import dev.minos.search.strategy.PlannedEpisode;
import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One of the search's threads and its cluster. The search's own thread uses only the volatile fields and the methods that look at its episode. */
final class Job extends ForwardingSystems {
    /** Faults end with the search, but an episode has at least so long for them. */
    private static final Duration LEAST_TIME = Duration.ofSeconds(3);
    /** A store is suspected after so many failover times, beyond the usual time of the final checks and of a start. */
    private static final int FAILOVERS_OF_A_SUSPICION = 3;

    /** The job's place among the jobs that may run, from 0. */
    final int index;

    final ClusterUse use = new ClusterUse();
    final Path work;
    final WarmCluster warm;
    final Thread thread;

    /** The scenarios that have run on the cluster, the latest first. */
    final List<Scenario> latest = new ArrayList<>();

    private final Engine engine;
    private long madeNanos;

    int failuresInARow;

    volatile boolean isUp;
    volatile @Nullable PlannedEpisode episode;
    volatile @Nullable SystemUnderTest cluster;

    volatile boolean isReplaying;

    /** What the job does while no episode runs. */
    volatile String between = "starting a cluster";
    /** Another job has its place, so it ends with its episode. */
    volatile boolean isReplaced;

    /** What a job needs of its search. */
    interface Engine {
        ScenarioRun.Setup setup(Systems systems);

        /** Runs the job's episodes, on its thread. */
        void work(Job job);

        /** @param start null if the cluster was not made for this episode */
        void started(ClusterUse use, Cluster cluster, StoreProfile.@Nullable Start start) throws IOException;
    }

    Job(int index, Path work, Systems systems, Engine engine) {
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
     * Returns whether the episode's faults must end now. The faults end with the search, or once the store has stopped
     * serving. A store may refuse all work after an I/O error, though, so the plan then goes on to its restart.
     */
    boolean mustHeal(PlannedEpisode planned, Duration time, boolean isLate) {
        boolean mayBeCut = !planned.isRepeat() || planned.fitted().rounds() > 1;
        SystemUnderTest running = cluster;
        boolean hasStalled = warm.running()
                .filter(state -> planned.hasStalled(state.withoutWrite()))
                .isPresent();
        return mayBeCut
                && (hasStalled || (isLate && time.compareTo(LEAST_TIME) > 0))
                && (running == null || !Measurements.hasMetError(running.cluster()));
    }

    /** Returns the state of the running episode if that has long been waiting for the store, to serve or to converge. */
    Optional<RunState> waiting(StoreProfile profile) {
        long usual = Math.max(profile.check(), profile.start()) + FAILOVERS_OF_A_SUSPICION * profile.failover();
        // An episode that is still amid its faults mostly goes on soon, and would then compete with the new job.
        long amidFaults = Math.max(usual, Timing.RECOVER_WITHIN.toMillis());
        return warm.running()
                .filter(state -> state.withoutWrite().toMillis() > (state.clientsShallStop() ? usual : amidFaults));
    }

    /** Returns a few words on what it is doing. */
    String activity() {
        if (isReplaying) {
            return "replaying a finding";
        }
        PlannedEpisode running = episode;
        return running == null
                ? between
                : warm.running()
                        .map(state -> "episode " + running.number() + ": " + state.phase())
                        .orElse(between);
    }

    /** Returns what is known to be wrong in an episode whose verdict waits for the store. */
    Optional<String> suspicion(StoreProfile profile) {
        PlannedEpisode running = episode;
        Optional<String> violation =
                warm.running().filter(state -> state.difference() != null).map(RunState::violation);
        Optional<String> difference =
                waiting(profile).map(RunState::difference).map(where -> "the replicas still differ");
        return running == null
                ? Optional.empty()
                : violation
                        .or(() -> waiting(profile).map(RunState::violation))
                        .or(() -> difference)
                        .map(what -> "episode " + running.number() + ": " + what + "; its final checks may wait for "
                                + running.fitted().timing().settleWithin().toSeconds() + " s");
    }
}
