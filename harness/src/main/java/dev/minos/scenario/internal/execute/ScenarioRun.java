package dev.minos.scenario.internal.execute;

import dev.minos.checker.Engine;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.history.History;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.execute.RunDisplays.ProgressSources;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.reuse.ClusterLease;
import dev.minos.scenario.internal.execute.reuse.Companion;
import dev.minos.scenario.internal.execute.reuse.SharedCluster;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.judge.rule.FinishedRun;
import dev.minos.scenario.internal.judge.rule.MissedClients;
import dev.minos.scenario.internal.judge.rule.RunRules;
import dev.minos.scenario.internal.judge.service.Liveness;
import dev.minos.scenario.internal.judge.service.MachineLoad;
import dev.minos.scenario.internal.judge.service.Observed;
import dev.minos.scenario.internal.judge.service.RunningTally;
import dev.minos.scenario.internal.judge.service.Traffic;
import dev.minos.scenario.internal.judge.stored.RunJson;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.judge.verdict.Verdicts;
import dev.minos.scenario.internal.record.AtomicFiles;
import dev.minos.scenario.internal.record.MaskedText;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.RunConditions;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.RunOrigin;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.FigureSource;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.system.internal.spi.StoreTraits;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One scenario from the start of its cluster to its verdict: {@link RunExecution} executes it, and this class checks
 * what was recorded. {@link #run} belongs to one thread; {@link #interrupt} may come from any, and makes the run heal,
 * stop and check what it has recorded.
 */
public final class ScenarioRun {
    private Setup setup;
    private RunFacts facts;
    private final RunState state;
    private final Progress progress;
    private @Nullable IOException unwritten;
    private DiskLimits disks = new DiskLimits(Map.of());
    private MaskedText masked = new MaskedText(Secrets.NONE);
    private Engine engine = Engine.AUTO;

    /** The settings of a run besides its scenario. */
    public record Setup(
            long seed,
            @Nullable String suite,
            String command,
            Systems systems,
            Console display,
            Consumer<RunView> watcher,
            boolean drawn) {
        private static final Consumer<RunView> NOBODY = view -> {};

        public Setup(long seed, @Nullable String suite, String command, Systems systems, Console display) {
            this(seed, suite, command, systems, display, NOBODY, false);
        }

        /** Returns a copy with a listener that gets each run just before its cluster starts. */
        public Setup watchedBy(Consumer<RunView> other) {
            return new Setup(seed, suite, command, systems, display, other, drawn);
        }

        /** Returns a copy for randomly generated faults. A fault that finds no target, such as a leader, is skipped. */
        public Setup withDrawnFaults() {
            return new Setup(seed, suite, command, systems, display, watcher, true);
        }

        boolean isWatched() {
            return watcher != NOBODY;
        }

        /** Returns a copy for one scenario, with its seed and its cluster. */
        public Setup on(Systems cluster, long ofScenario) {
            return new Setup(ofScenario, suite, command, cluster, display, watcher, drawn);
        }
    }

    public ScenarioRun(Scenario scenario, Setup setup, RunDirectory directory) {
        long originNanos = System.nanoTime();
        LongSupplier clock = () -> System.nanoTime() - originNanos;
        RunOrigin origin = new RunOrigin(setup.seed(), setup.suite(), setup.command(), setup.drawn());
        this.setup = setup;
        this.facts = new RunFacts(scenario, origin, directory, Instant.now(), clock);
        this.state = new RunState();
        state.runAt(scenario.load());
        this.progress = new Progress(scenario, state, setup.display());
    }

    private ScenarioRun(Companion companion, ScenarioRun episode) {
        RunFacts shared = episode.facts;
        this.setup = episode.setup;
        this.facts = new RunFacts(
                companion.scenario(), shared.origin(), companion.directory(), shared.started(), shared.clock());
        this.state = new RunState(episode.state);
        this.progress = episode.progress;
    }

    void checkWith(Engine other) {
        engine = other;
    }

    /** Returns the state of the run. This method is not API. */
    public RunState state() {
        return state;
    }

    public void interrupt() {
        state.interrupt();
    }

    /**
     * Runs the scenario and returns its verdict, which is also in the run's directory. An exception means that nothing
     * could be run at all, or that the cluster, which has not been started then, cannot support the scenario.
     */
    public RunResult run() throws IOException, InterruptedException, CannotInjectException {
        List<Companion> load =
                Companion.ofLoad(facts.scenario(), facts.directory().path());
        if (load.isEmpty()) {
            return run(load).get(0);
        }
        try (SharedCluster shared = new SharedCluster(setup.systems())) {
            shared.expect(load);
            setup = setup.on(shared, setup.seed());
            RunResult result = run(load).get(0);
            shared.ended(result);
            ForEach.forEach(load, Companion::delete);
            return result;
        }
    }

    /**
     * Runs the scenario on a leased cluster that expects these companions. Their results follow this scenario's. This
     * method is not API.
     */
    public List<RunResult> run(List<Companion> companions)
            throws IOException, InterruptedException, CannotInjectException {
        setup.display().show(progress);
        if (facts.policy().endsBySignal() && facts.scenario().needs().contains(Need.DISK)) {
            // No cluster can start after the signal.
            String unused = diskDoubt();
        }
        List<ScenarioRun> runs = new ArrayList<>(List.of(this));
        companions.forEach(companion -> runs.add(new ScenarioRun(companion, this)));
        List<Observed> observed;
        List<FinishedRun.Circumstances> circumstances = new ArrayList<>();
        Optional<ClusterLease> lease;
        try (SystemUnderTest system = setup.systems().make(facts.scenario(), facts.directory())) {
            lease = ClusterLease.of(system);
            masked = new MaskedText(Secrets.of(system));
            List<RunPart> parts = new ArrayList<>();
            for (int i = 0; i < runs.size(); i++) {
                ScenarioRun run = runs.get(i);
                List<Workload> others = runs.stream()
                        .filter(other -> !other.equals(run))
                        .map(other -> other.facts.scenario().workload())
                        .toList();
                parts.add(run.prepare(
                        i == 0 ? system : lease.orElseThrow().companions().get(i - 1), others));
            }
            RunExecution execution = new RunExecution(parts, setup.systems(), new Displays());
            try (MachineLoad machine = MachineLoad.of(system, facts.clock())) {
                observed = execution.observe(machine);
            }
            for (int i = 0; i < runs.size(); i++) {
                circumstances.add(runs.get(i).describe(parts.get(i).system(), execution, observed.get(i), i));
            }
        }
        state.enter("judging");
        companions.forEach(companion -> written(() -> companion.copyClusterFiles(facts.directory())));
        List<RunResult> results = new ArrayList<>();
        for (ScenarioRun run : runs) {
            Observed own = observed.get(results.size());
            RunVerdict verdict = run.judge(own, circumstances.get(results.size()));
            Duration took = Duration.ofNanos(run.facts.clock().getAsLong());
            RunResult result = new RunResult(
                    run.facts.scenario(), run.facts.directory().path(), took, verdict, own.availability());
            // The keys of findings are read from this file, so every run must have them in the same form.
            written(() -> AtomicFiles.write(run.facts.directory().verdict(), masked.json(RunJson.verdict(result))));
            results.add(result);
        }
        if (results.get(0).conclusion() == Conclusion.EXPECTED && lease.isEmpty()) {
            facts.directory().forgetData();
        }
        return results;
    }

    /** @param others the workloads that run beside this one, which its recorded scenario must have for a replay */
    private RunPart prepare(SystemUnderTest system, List<Workload> others) throws IOException, CannotInjectException {
        facts = facts.on(system);
        AtomicFiles.write(
                facts.directory().scenario(),
                ScenarioYaml.text(ScenarioBuilder.of(facts.scenario(), draft -> draft.beside = others)));
        if (facts.policy().refusesUnfitFaults()) {
            requireBearable(system.cluster());
        }
        RunDescription.write(facts, system, state.pace(), 0, 0, 0);
        return new RunPart(facts, system, state);
    }

    /** Notes the conditions of the run while its cluster still exists. */
    private FinishedRun.Circumstances describe(
            SystemUnderTest system, RunExecution execution, Observed observed, int part) {
        facts = facts.with(execution.fitted(part));
        written(() -> AtomicFiles.write(
                facts.directory().baseline(),
                masked.json(execution.baseline(part).json())));
        List<String> earlier = ClusterLease.of(system).map(ClusterLease::earlier).orElse(List.of()).stream()
                .map(Scenario::name)
                .toList();
        // The figures of a reused cluster include earlier scenarios.
        Optional<FigureSource> source =
                ForwardingSystem.find(system, FigureSource.class).filter(one -> earlier.isEmpty());
        History history = observed.history();

        disks = DiskLimits.of(system, observed.faults());
        RunConditions conditions = new RunConditions(
                execution.saturation(),
                earlier,
                source.map(one -> one.figures(history)).orElse(Map.of()),
                execution.reached(facts.scenario().workload().kind(), history));
        written(() -> RunDescription.write(
                facts,
                system,
                state.pace(),
                observed.begunNanos(),
                observed.endNanos(),
                facts.clock().getAsLong() / 1_000_000));
        return new FinishedRun.Circumstances(
                Liveness.Rule.of(facts.scenario(), system),
                StoreTraits.of(system).promises(),
                conditions,
                execution.outages(part),
                source.map(FigureSource::latencyWarning).orElse(null),
                execution.silentLinks(),
                disks.met(),
                execution.fit(part));
    }

    private final class Displays implements RunDisplays {
        @Override
        public Progress progress(ProgressSources sources) {
            return progress.following(sources);
        }

        @Override
        public boolean isWatched() {
            return setup.isWatched();
        }

        @Override
        public void show(LiveRun run) {
            setup.watcher().accept(new RunView(facts.scenario(), state, run));
        }
    }

    private interface Writing {
        void write() throws IOException;
    }

    /**
     * Writes a file, and keeps a failure for {@link #unwritten}. A disk that is full by now must not hide what has been
     * found.
     */
    private void written(Writing file) {
        try {
            file.write();
        } catch (IOException e) {
            unwritten = e;
        }
    }

    /** Returns why some results could not be written, or null if all were. */
    @Nullable
    IOException unwritten() {
        return unwritten;
    }

    private void requireBearable(Cluster cluster) throws CannotInjectException {
        for (Fault fault : facts.scenario().faults()) {
            String obstacle = fault.obstacle(cluster);
            if (obstacle != null) {
                throw new CannotInjectException("'" + fault.line() + "' cannot be injected here: " + obstacle);
            }
        }
    }

    /** Returns the verdict of the run. Its last remark depends on the outcome, and does not change it. */
    private RunVerdict judge(Observed observed, FinishedRun.Circumstances circumstances)
            throws IOException, InterruptedException {
        Scenario scenario = facts.scenario();
        List<ModeResult> modes = modes(observed);
        Traffic traffic = FinishedRun.traffic(scenario.workload(), observed);
        FinishedRun run = new FinishedRun(
                scenario, facts.policy(), observed, circumstances, modes, traffic, state.interrupted(), null, null);
        RunVerdict verdict = Verdicts.of(modes, run.record(RunRules.judge(run)));
        if (observed.voters().size() > 1 && verdict.notes().all().stream().anyMatch(run::isStallBehindProxies)) {
            state.enter("repeating the stall in namespaces");
            run = run.withStallDoubt(setup.systems().stallDoubt(facts.directory(), state::interrupted));
            verdict = Verdicts.of(modes, run.record(RunRules.judge(run)));
        }
        if (verdict.conclusion() == Conclusion.EXPECTED && observed.cluster().hadDiskFault()) {
            // Only a pass needs the experiment, which may start a cluster.
            state.enter("looking for files outside {data}");
            run = run.withDiskDoubt(diskDoubt());
            verdict = Verdicts.of(modes, run.record(RunRules.judge(run)));
        }
        String remark = verdict.conclusion() == Conclusion.EXPECTED
                ? MissedClients.warning(observed.faults(), observed.voters(), observed.history(), observed.endNanos())
                : disks.remark(verdict.sentence());
        return Verdicts.of(verdict.modes(), verdict.recorded().with(Notes.remark(remark)));
    }

    private @Nullable String diskDoubt() throws IOException, InterruptedException {
        return setup.systems().diskDoubt(facts.scenario(), facts.directory().path(), state::interrupted);
    }

    /**
     * Returns the results of the modes. An endless run keeps no history in memory, so its modes have the results of the
     * online check.
     */
    private List<ModeResult> modes(Observed observed) {
        RunningTally tally = observed.tally();
        return tally == null
                ? Judge.all(observed.history(), facts.scenario(), engine)
                : observed.online().asModes(facts.scenario(), tally::vacuity);
    }
}
