package dev.minos.scenario.internal.execute;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.fault.internal.support.Trees;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.reuse.ClusterLease;
import dev.minos.scenario.internal.execute.reuse.Companion;
import dev.minos.scenario.internal.execute.reuse.ForwardingSystems;
import dev.minos.scenario.internal.execute.reuse.ReusePolicy;
import dev.minos.scenario.internal.execute.reuse.SharedCluster;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.judge.stored.ClusterAge;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.SystemUnderTest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs short scenarios, the episodes of a search or the trials of shrinking, on one cluster for as long as it stays
 * usable. Each episode has fresh keys, an ordinary run directory and an ordinary result, and ends by rereading keys of
 * earlier episodes. The class belongs to one thread, except for {@link #interrupt}.
 */
public final class WarmCluster implements AutoCloseable {
    /**
     * A cluster is replaced after so many episodes or log bytes, which bounds its data, its logs and Minos' records of
     * it.
     */
    private static final int MAX_EPISODES = 100;

    private static final long MAX_LOG_BYTES = 32L << 20;

    private final ScenarioRun.Setup setup;
    private final RunDirectory home;
    private @Nullable SharedCluster cluster;
    /** The faults whose needs, such as FUSE disks, the cluster was given at its start. */
    private List<Fault> equipment = List.of();

    private List<Fault> expected = List.of();
    private List<Scenario> earlier = List.of();
    private ClusterAge age = ClusterAge.FRESH;
    private int started;
    private boolean isSuspect;
    private Predicate<Duration> isOverBudget = running -> false;
    private Map<String, Long> phaseMillis = Map.of();
    private volatile boolean interrupted;
    private volatile @Nullable ScenarioRun current;

    /**
     * @param setup its seed applies to episodes without one
     * @param directory gets a directory {@code cluster} for the running nodes, which nothing else may use
     */
    public WarmCluster(ScenarioRun.Setup setup, Path directory) {
        this.setup = setup;
        this.home = new RunDirectory(directory.resolve("cluster"));
    }

    /**
     * Runs an episode, on a fresh cluster if the current one does not fit it. If it leaves the cluster in doubt, the nodes
     * are stopped and their data is moved into its directory. The caller may delete the directory once this has returned.
     *
     * @param runDirectory created if it is missing
     * @throws CannotInjectException if the system or this machine does not support one of its faults
     * @throws IOException if it could not be run, for example because the cluster did not start
     */
    public RunResult run(Scenario episode, Path runDirectory)
            throws IOException, InterruptedException, CannotInjectException {
        return run(episode, List.of(), runDirectory).get(0);
    }

    /**
     * Runs an episode with further workloads under the same faults. Each has its own keys, clients, final checks and
     * verdict, and a run directory beside the episode's. If one ends the run early, the others cannot pass. The nodes'
     * data goes to the first that leaves the cluster in doubt.
     *
     * @param companions the episode with other workloads and expectations; they get its seed
     * @return the episode's result, then those of the companions
     * @throws IllegalArgumentException if a companion has other faults, or {@link #canAccompany} rejects it or the episode
     */
    public List<RunResult> run(Scenario episode, List<Scenario> companions, Path runDirectory)
            throws IOException, InterruptedException, CannotInjectException {
        String obstacle = setup.systems().obstacle(episode.needs());
        if (obstacle != null) {
            throw new CannotInjectException(obstacle);
        }
        long seed = episode.seedOr(setup.seed());
        List<Companion> load =
                companions.isEmpty() ? Companion.ofLoad(episode.withSeed(seed), runDirectory) : List.of();
        List<Companion> beside = load.isEmpty() ? beside(episode.withSeed(seed), companions, runDirectory) : load;
        SharedCluster shared =
                clusterFor(episode, beside.stream().map(Companion::scenario).toList());
        shared.expect(beside);
        earlier = shared.scenarios();
        shared.passed(false);
        try (Closeable unlessPassed = () -> discardUnlessPassed(shared)) {
            ScenarioRun run = new ScenarioRun(
                    episode.withSeed(seed),
                    setup.on(shared, seed),
                    new RunDirectory(Files.createDirectories(runDirectory)));
            run.state().limitFaults(isOverBudget);
            current = run;
            if (interrupted) {
                run.interrupt();
            }
            List<RunResult> results = run.run(beside).subList(0, 1 + companions.size());
            ForEach.forEach(load, Companion::delete);
            phaseMillis = run.state().phaseMillis();
            shared.ended(results);
            ClusterAge before = age;
            for (RunResult result : results) {
                before.write(result.directory());
                age = age.after(new RecordedRun(result.directory()));
            }
            return results;
        } finally {
            current = null;
        }
    }

    /** Returns whether a scenario can run at the same time as others, as their episode or as a companion. */
    public static boolean canAccompany(Scenario companion) {
        return ReusePolicy.canAccompany(companion);
    }

    private static List<Companion> beside(Scenario episode, List<Scenario> scenarios, Path directory)
            throws IOException {
        List<Companion> companions = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            String workload = scenario.workload().kind().word();
            if (!canAccompany(episode)
                    || !canAccompany(scenario)
                    || scenario.nodes() != episode.nodes()
                    || !scenario.faults().equals(episode.faults())) {
                throw new IllegalArgumentException(
                        "the workload '" + workload + "' cannot accompany " + episode.name());
            }
            Path own =
                    directory.resolveSibling(directory.getFileName() + "-" + (companions.size() + 1) + "-" + workload);
            Trees.remove(own);
            companions.add(
                    new Companion(scenario.withSeed(episode.seed()), new RunDirectory(Files.createDirectories(own))));
        }
        return companions;
    }

    /**
     * Makes later episodes heal their faults and go on to the checks once the time since their first step meets the
     * condition.
     */
    public void limit(Predicate<Duration> isOver) {
        isOverBudget = isOver;
    }

    /** Returns the state of the episode that is running. Any thread may call it. */
    public Optional<RunState> running() {
        return Optional.ofNullable(current).map(ScenarioRun::state);
    }

    /** Returns the time of each phase of the latest episode. */
    public Map<String, Long> phaseMillis() {
        return phaseMillis;
    }

    /** Equips the next cluster that starts for these faults too, so that it need not be replaced for them. */
    public void prepareFor(List<Fault> faults) {
        expected = List.copyOf(faults);
    }

    private void discardUnlessPassed(SharedCluster shared) throws IOException {
        if (!shared.hasPassed()) {
            discard();
        }
    }

    private SharedCluster clusterFor(Scenario episode, List<Scenario> companions)
            throws IOException, InterruptedException {
        SharedCluster shared = cluster;
        SystemUnderTest system = shared == null ? null : shared.system();
        List<Fault> kept = expected;
        List<Scenario> all =
                Stream.concat(Stream.of(episode), companions.stream()).toList();
        boolean mustBeJudged = isSuspect;
        isSuspect = false;
        if (shared != null && mustBeJudged && episode.workload().kind().takesFreshKeys()) {
            return shared;
        }
        if (shared != null && system != null && isUsable(shared, system, all)) {
            List<Fault> unsupported = ReusePolicy.unsupported(system, equipment, episode);
            if (unsupported.isEmpty()) {
                return shared;
            }
            // Keep the old equipment, or episodes with disk faults and with clock faults would replace each other's
            // cluster forever. However, an unsupported fault that needs no equipment needs the other kind of network.
            kept = unsupported.stream().anyMatch(fault -> fault.needs().isEmpty()) ? List.of() : equipment;
        }
        discard();
        equipment = Stream.concat(kept.stream(), episode.faults().stream())
                .filter(fault -> !fault.needs().isEmpty())
                .toList();
        if (episode.needs().contains(Need.DISK)
                || equipment.stream().anyMatch(fault -> fault.needs().contains(Need.DISK))) {
            // Run the disk experiment now: it needs the cluster's place, which is still in use when an episode is
            // judged.
            String unused = setup.systems().diskDoubt(episode, home.path(), () -> interrupted);
        }
        started++;
        age = ClusterAge.FRESH;
        cluster = new SharedCluster(new Equipping(setup.systems(), kept), home);
        return cluster;
    }

    private static boolean isUsable(SharedCluster shared, SystemUnderTest system, List<Scenario> next) {
        List<Scenario> before = shared.scenarios();
        if (!next.stream().allMatch(one -> ReusePolicy.canFollow(before, one) && ReusePolicy.seesEvents(system, one))) {
            return false;
        }
        boolean isHealthy = before.size() < MAX_EPISODES
                && shared.logBytes() < MAX_LOG_BYTES
                && shared.problem() == null
                && (next.stream().noneMatch(ReusePolicy::watches)
                        || ClusterLease.currentCursor(system).isPresent());
        // A node that crashed after the last episode is a finding, which this episode reports.
        return isHealthy || shared.hasUnjudgedFailure();
    }

    /** Makes clusters that can also take these faults. */
    private static final class Equipping extends ForwardingSystems {
        private final List<Fault> faults;

        Equipping(Systems systems, List<Fault> faults) {
            super(systems);
            this.faults = faults;
        }

        @Override
        public SystemUnderTest make(Scenario scenario, RunDirectory directory) throws IOException {
            if (faults.isEmpty()) {
                return super.make(scenario, directory);
            }
            Plan all = new Plan(Stream.concat(faults.stream(), scenario.faults().stream())
                    .map(fault -> new Plan.Step(Duration.ZERO, Duration.ZERO, fault))
                    .toList());
            for (Trigger trigger : scenario.triggers()) {
                // A trigger may need a disk, too.
                all = all.and(Plan.of(
                        new Plan.Step(Duration.ZERO, Duration.ZERO, faults.get(0), Plan.Start.AT, trigger, null)));
            }
            return super.make(scenario.following(scenario.name(), all).withSeed(scenario.seed()), directory);
        }
    }

    /** Ends the running episode at once, and every later one. Any thread may call it. */
    public void interrupt() {
        interrupted = true;
        ScenarioRun running = current;
        if (running != null) {
            running.interrupt();
        }
    }

    /**
     * Returns whether a node has crashed since the last episode passed. Running that episode again reports the crash.
     */
    public boolean hasUnjudgedFailure() {
        return cluster != null && cluster.hasUnjudgedFailure();
    }

    /**
     * Makes the next episode run on the current cluster, even if its nodes do not serve. That episode must have run
     * there before.
     */
    public void judgeAgain() {
        isSuspect = true;
    }

    /** Stops the nodes, so that the next episode starts a fresh cluster. */
    public void discard() throws IOException {
        SharedCluster shared = cluster;
        cluster = null;
        if (shared != null) {
            shared.close();
        }
    }

    public int clustersStarted() {
        return started;
    }

    /**
     * Returns the episodes that ran before the latest one on its cluster, in order and with their seeds; also after a
     * failure.
     */
    public List<Scenario> earlier() {
        return earlier;
    }

    @Override
    public void close() throws IOException {
        discard();
    }
}
