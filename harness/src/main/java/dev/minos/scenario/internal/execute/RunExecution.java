package dev.minos.scenario.internal.execute;

import dev.minos.fault.FaultLog;
import dev.minos.fault.Injector;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Grudges;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.history.History;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.event.EventMonitor;
import dev.minos.scenario.internal.execute.reach.Conditions;
import dev.minos.scenario.internal.execute.reach.Situations;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.judge.service.ClusterFacts;
import dev.minos.scenario.internal.judge.service.FinalResults;
import dev.minos.scenario.internal.judge.service.Liveness;
import dev.minos.scenario.internal.judge.service.MachineLoad;
import dev.minos.scenario.internal.judge.service.Observed;
import dev.minos.scenario.internal.judge.service.RunningTally;
import dev.minos.scenario.internal.record.MaskedText;
import dev.minos.scenario.internal.record.Reached;
import dev.minos.scenario.internal.record.Saturation;
import dev.minos.scenario.internal.record.baseline.Baseline;
import dev.minos.scenario.internal.record.baseline.LoadFit;
import dev.minos.scenario.internal.record.timeline.FaultOutcomes;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.MessageSource;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes the part of a run that needs a cluster. It starts the cluster, runs the clients, injects and heals the
 * faults, makes the final checks, and records all of that. One thread calls {@link #observe}, once.
 */
public final class RunExecution {
    private static final Duration START_PATIENCE = Duration.ofSeconds(60);

    private final RunFacts run;
    private final Scenario scenario;
    private final SystemUnderTest system;
    private final RunProcesses processes;

    private final Supervisor supervisor;
    private final RunState state;
    private final NodeFailures failures;
    private final FaultOutcomes outcomes;
    /**
     * Counts the operations of an endless run as they complete. It is null in other runs, whose history is counted
     * afterwards.
     */
    private final @Nullable RunningTally tally;

    private final AcknowledgedWrites writes;
    private final Systems systems;
    private final RunDisplays displays;
    private final Situations situations;
    private final Conditions conditions;
    private final Workloads workloads;
    private volatile @Nullable Injector activeInjector;
    private @Nullable Saturation saturation;
    private String silentLinks = "";

    /**
     * @param parts one for each workload; the first names the faults, and its directory gets the records of the cluster
     */
    public RunExecution(List<RunPart> parts, Systems systems, RunDisplays displays) {
        this.systems = systems;
        this.displays = displays;
        this.processes = new RunProcesses(parts.get(0).run(), parts.get(0).system());
        this.supervisor = processes.supervisor();
        this.workloads = new Workloads(parts.stream()
                .map(part -> new WorkloadExecution(part, supervisor))
                .toList());
        this.run = parts.get(0).run();
        this.scenario = run.scenario();
        this.writes = workloads.first().writes();
        this.system = parts.get(0).system();

        this.state = parts.get(0).state();
        this.situations = new Situations(system, run.clock(), writes::isWrite);
        this.conditions = new Conditions(
                scenario,
                system,
                situations,
                () -> state.ending() || !system.crashes().isEmpty());
        workloads.first().reportTo(situations::completed);
        this.failures = new NodeFailures(run, system, state, processes::events);
        this.outcomes = new FaultOutcomes(scenario.timing().endless());
        Liveness.Rule liveness = Liveness.Rule.of(scenario, system);
        this.tally = scenario.timing().endless()
                ? new RunningTally(system.voters(), TrafficKinds.of(scenario.workload()), liveness)
                : null;
    }

    /** Executes the run, and returns the observations of each workload, in order. */
    public List<Observed> observe(MachineLoad machine) throws IOException, InterruptedException {
        try (processes;
                FaultLog faults = FaultLog.create(
                        run.directory().faults(), run.clock(), new MaskedText(Secrets.of(system))::json);
                MessageSource.Recording messages =
                        MessageSource.recordingOf(system, run.directory().path(), run.clock());
                workloads;
                StatusSampler sampler = StatusSampler.start(
                        system, run.directory().status(), run.clock(), () -> outcomes.inForce() != null);
                LinkSampler links = LinkSampler.start(
                        system.cluster().network(),
                        system.nodes(),
                        run.directory().links(),
                        run.clock());
                Progress progress = open(messages, sampler)) {
            follow(faults, sampler);
            faults.onEntry(links.silent()::fault);
            displays.show(new LiveRun(
                    system.nodes(),
                    system.cluster().network(),
                    outcomes,
                    sampler::latest,
                    links::latest,
                    workloads.first().checks()::verdicts,
                    run.clock(),
                    this::heal));
            if (!started()) {
                return Collections.nCopies(
                        workloads.all().size(),
                        Observed.nothing(system.voters(), run.clock().getAsLong(), machine, tally));
            }
            long bytesBefore = linkBytes();
            begin(faults, machine);
            List<String> troubles;
            try (EventMonitor events = EventMonitor.start(
                    system, run, processes::logStart, writes::fromNow, sampler::expectChange, situations)) {
                sampler.reportTo(events, supervisor.logs());
                faults.onEntry(events::fault);
                troubles = drive(faults, events, machine);
            }
            processes.end(outcomes);
            ClusterFacts cluster =
                    new RunObservations(run, system, state, conditions, processes, failures, outcomes).collect();
            long bytes = bytesBefore == Observed.NOT_COUNTED ? bytesBefore : linkBytes() - bytesBefore;
            List<Observed> observed = new ArrayList<>();
            for (WorkloadExecution workload : workloads.all()) {
                observed.add(workload.observed(cluster, conditions, troubles, bytes, machine, tally));
            }
            silentLinks = links.silent().remark();
            return observed;
        }
    }

    /** Returns the machine's load while the clients ran, or null if they did not run or it could not be measured. */
    public @Nullable Saturation saturation() {
        return saturation;
    }

    public Reached reached(WorkloadKind kind, History history) {
        return conditions.reached(kind, history);
    }

    public List<Liveness.KeyOutage> outages(int part) {
        return workloads.all().get(part).outages();
    }

    /** Returns the scenario with the load that it ran under. */
    public Scenario fitted(int part) {
        return workloads.all().get(part).scenario();
    }

    public LoadFit fit(int part) {
        return workloads.all().get(part).fit();
    }

    public Baseline baseline(int part) {
        return workloads.all().get(part).baseline();
    }

    /** Returns a sentence on the links that carried nothing after they were healed, or an empty string. */
    public String silentLinks() {
        return silentLinks;
    }

    private void heal() {
        Injector injector = activeInjector;
        if (injector != null) {
            injector.healAll(FaultOutcomes.BY_HAND);
        }
    }

    private long linkBytes() {
        if (!system.networkKind().equals("proxy")) {
            return Observed.NOT_COUNTED;
        }
        Network network = system.cluster().network();
        return Grudges.links(system.nodes(), system.nodes()).stream()
                .mapToLong(link -> network.traffic(link).bytes())
                .sum();
    }

    /** Opens the histories, and then shows their progress. */
    private Progress open(MessageSource.Recording messages, StatusSampler sampler) throws IOException {
        workloads.first().open(displays, messages::follow);
        for (WorkloadExecution companion : workloads.companions()) {
            companion.open(displays, event -> {});
        }
        OnlineChecks checks = workloads.first().checks();
        return displays.progress(new RunDisplays.ProgressSources(
                sampler::leader, outcomes::inForce, () -> tally == null ? null : checks.progress(tally)));
    }

    private void follow(FaultLog faults, StatusSampler sampler) {
        RunningTally running = tally;
        if (running != null) {
            state.tellOf(running, run.clock());
        }
        faults.onEntry(entry -> {
            outcomes.add(entry);
            sampler.expectChange();
            if (system.isExternal() && entry.phase() == FaultLog.Phase.FAILED) {
                // An external cluster gets no further fault while its state is in doubt.
                state.enough();
            }
            if (supervisor.deadline().isMissed()) {
                // Another fault would only wait as long again, and might remove the evidence.
                state.enough();
            }
            if (running != null) {
                running.fault(entry);
            }
        });
    }

    /**
     * Starts the cluster and measures its baseline. Returns false if the start failed because the run was interrupted.
     */
    private boolean started() throws IOException, InterruptedException {
        try {
            long before = System.nanoTime();
            system.start(START_PATIENCE);
            processes.begin(Duration.ofNanos(System.nanoTime() - before));
            systems.whenStarted(system, state::interrupted);
            adopt(systems.baseline(system, scenario, state::interrupted));
            return true;
        } catch (IOException e) {
            if (state.interruptedSoon()) {
                return false;
            }
            throw DiskLimits.of(system).explain(e);
        }
    }

    private void adopt(Baseline measured) throws IOException {
        situations.follow(measured);
        int count = workloads.all().size();
        for (WorkloadExecution workload : workloads.all()) {
            workload.adopt(
                    measured,
                    one -> systems.choosesLoad(one)
                            ? LoadFit.of(one, measured, count)
                            : LoadFit.unchanged(one, measured, count));
        }
    }

    /**
     * Starts the workloads' clocks. Each starts just before its own set-up, so that another's set-up does not count as
     * its stall.
     */
    private void begin(FaultLog faults, MachineLoad machine) throws IOException, InterruptedException {
        for (WorkloadExecution companion : workloads.companions()) {
            companion.begin();
            companion.start(faults);
        }
        long begunNanos = workloads.first().begin();
        if (tally != null) {
            tally.begin(begunNanos, machine);
        }
    }

    /**
     * Runs the clients and the faults, heals everything, and makes the final checks. Returns the testbed's failures.
     */
    private List<String> drive(FaultLog faults, EventMonitor events, MachineLoad machine)
            throws IOException, InterruptedException {
        List<String> troubles = new ArrayList<>();
        boolean isBroken;
        workloads.first().start(faults);
        long seed = new SplittableRandom(run.origin().seed()).split().nextLong();
        try (Injector injector = new Injector(system.cluster(), faults, seed, supervisor);
                SaturationMeter load = SaturationMeter.start(state.pace(), writes.fromNow())) {
            activeInjector = injector;
            if (tally != null) {
                tally.follow(injector);
            }
            supervisor.deadline().limitFaults(state::isOverBudget);
            supervisor.deadline().allowFor(machine);
            new Phases(run, state, writes, conditions, failures, outcomes).follow(injector, workloads, events);
            saturation = load.read();
            workloads.concurrently(WorkloadExecution::stop);
            Stream.ofNullable(failures.shortage()).forEach(troubles::add);
            // A fault that could not be healed while the clients ran may be healable now.
            injector.healAll();
            isBroken = !injector.open().isEmpty();
        }
        if (isBroken && system.isExternal()) {
            outcomes.unshown().stream().distinct().forEach(troubles::add);
        } else if (isBroken && outcomes.unhealed().isEmpty()) {
            troubles.add("a fault could be healed only after the clients had stopped, so the final checks"
                    + " were skipped");
        }
        String loss = system.loss();
        if (loss != null) {
            throw new IOException(loss);
        }
        String obstacle = state.interrupted()
                ? FinalResults.INTERRUPTED
                : isBroken
                        ? "a fault could not be healed"
                        : failures.isReportedByTheSystem() ? "a node had failed" : null;
        workloads.check(machine, obstacle);
        return troubles;
    }
}
