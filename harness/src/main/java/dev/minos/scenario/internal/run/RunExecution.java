package dev.minos.scenario.internal.run;

import dev.minos.fault.FaultLog;
import dev.minos.fault.Grudges;
import dev.minos.fault.Injector;
import dev.minos.fault.Network;
import dev.minos.history.History;
import dev.minos.history.Recorder;
import dev.minos.scenario.Observations;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.Progress;
import dev.minos.scenario.Reached;
import dev.minos.scenario.Saturation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.client.Clients;
import dev.minos.scenario.internal.client.OtherReads;
import dev.minos.scenario.internal.client.RunState;
import dev.minos.scenario.internal.event.EventMonitor;
import dev.minos.scenario.internal.finals.FinalChecks;
import dev.minos.scenario.internal.finals.RunContext;
import dev.minos.scenario.internal.output.RunFacts;
import dev.minos.scenario.internal.output.RunJson;
import dev.minos.scenario.internal.reach.Conditions;
import dev.minos.scenario.internal.reach.KeyOutages;
import dev.minos.scenario.internal.reach.Situations;
import dev.minos.scenario.internal.reuse.ClusterLease;
import dev.minos.scenario.internal.reuse.PaddedValues;
import dev.minos.scenario.internal.status.Supervisor;
import dev.minos.scenario.internal.verdict.FaultTimeline;
import dev.minos.scenario.internal.verdict.Liveness;
import dev.minos.scenario.internal.verdict.MachineLoad;
import dev.minos.scenario.internal.verdict.Observed;
import dev.minos.scenario.internal.verdict.RunningTally;
import dev.minos.scenario.internal.verdict.TrafficKinds;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.system.internal.spi.ExactWorkloads;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.system.internal.spi.MessageSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run in which there is a cluster: it is started, driven by clients, broken, healed, and asked at the end,
 * and all of it is recorded. {@link #observe} belongs to one thread and is called once.
 */
public final class RunExecution {
    private static final Duration START_PATIENCE = Duration.ofSeconds(60);
    private static final Duration CLIENT_PATIENCE = Duration.ofSeconds(15);

    private final RunFacts run;
    private final Scenario scenario;
    private final SystemUnderTest system;
    /** Null if the run has a cluster of its own. */
    private final @Nullable ClusterLease lease;

    private final Supervisor supervisor;
    private final RunState state;
    private final NodeFailures complaints;
    private final FaultTimeline timeline;
    /** What counts while a run without end goes on; null in others, whose history is counted afterwards. */
    private final @Nullable RunningTally tally;

    private final AcknowledgedWrites writes;
    private final RunDisplays displays;
    private final Situations situations;
    private final Conditions conditions;
    private final KeyOutages outages;
    private volatile @Nullable Injector activeInjector;
    private @Nullable Saturation saturation;
    private String silentLinks = "";
    private long begunNanos;

    public RunExecution(RunFacts run, SystemUnderTest system, RunState state, RunDisplays displays) {
        this.displays = displays;
        this.run = run;
        this.scenario = run.scenario();
        this.writes = new AcknowledgedWrites(scenario.workload().kind());
        this.system = system;
        this.lease = ClusterLease.of(system).orElse(null);
        // A node may exit long after the fault of an earlier scenario.
        boolean hasFaults =
                scenario.breaks() || (lease != null && lease.earlier().stream().anyMatch(Scenario::breaks));
        this.supervisor = new Supervisor(system, hasFaults && !system.isExternal());
        this.state = state;
        this.situations = new Situations(system, run.clock(), writes::isWrite);
        this.conditions = new Conditions(
                scenario,
                system,
                situations,
                () -> state.ending() || !system.crashes().isEmpty());
        this.outages =
                new KeyOutages(run.clock(), operation -> !scenario.timing().endless() && writes.isWrite(operation));
        state.reportTo((operation, node, reply, tookNanos) -> {
            situations.completed(operation, node, reply, tookNanos);
            outages.completed(operation, node, reply);
        });
        this.complaints = new NodeFailures(run, system, state);
        this.timeline = new FaultTimeline(scenario.timing().endless());
        Liveness.Rule liveness = Liveness.Rule.of(scenario, system);
        this.tally = scenario.timing().endless()
                ? new RunningTally(system.voters(), TrafficKinds.of(scenario.workload()), liveness)
                : null;
    }

    /** How it went when the clients had stopped. */
    private record End(List<String> troubles, FinalChecks.Findings findings, long nanos, boolean allStopped) {}

    public Observed observe(MachineLoad machine) throws IOException, InterruptedException {
        try (FaultLog faults = FaultLog.create(run.directory().faults(), run.clock());
                OnlineChecks checks = new OnlineChecks(run, state, displays.isWatched());
                MessageSource.Recording messages =
                        MessageSource.recordingOf(system, run.directory().path(), run.clock());
                Recorder recorder = recorder(checks, messages);
                StatusSampler sampler = StatusSampler.start(
                        system, run.directory().status(), run.clock(), () -> timeline.inForce() != null);
                LinkSampler links = LinkSampler.start(
                        system.cluster().network(),
                        system.nodes(),
                        run.directory().links(),
                        run.clock());
                Progress progress = displays.progress(new RunDisplays.ProgressSources(
                        sampler::leader, timeline::inForce, () -> tally == null ? null : checks.progress(tally)))) {
            follow(faults, sampler);
            faults.onEntry(links.silent()::fault);
            displays.show(new LiveRun(
                    system.nodes(),
                    system.cluster().network(),
                    timeline,
                    sampler::latest,
                    links::latest,
                    checks::verdicts,
                    run.clock(),
                    this::heal));
            if (!started()) {
                return Observed.nothing(system.voters(), run.clock().getAsLong(), machine, tally);
            }
            long bytesBefore = linkBytes();
            begin(machine);
            End end;
            try (EventMonitor events = EventMonitor.start(
                    system,
                    run,
                    node -> lease == null ? 0 : lease.logStart(node),
                    writes::fromNow,
                    sampler::expectChange,
                    situations)) {
                sampler.reportTo(events);
                faults.onEntry(events::fault);
                end = drive(faults, recorder, events, machine);
            }
            Observations found = new RunObservations(run, system, state, conditions, supervisor, complaints, timeline)
                    .collect(end.troubles(), end.findings().observations());
            silentLinks = links.silent().remark();
            OnlineResult online = checks.finish(end.allStopped());
            History history =
                    tally == null ? recorder.snapshot() : History.builder().build();
            return new Observed(
                    system.voters(),
                    history,
                    timeline.spans(),
                    Stream.concat(timeline.attempts().stream(), conditions.excused().stream())
                            .toList(),
                    found,
                    online,
                    begunNanos,
                    end.nanos(),
                    bytesBefore == Observed.NOT_COUNTED ? bytesBefore : linkBytes() - bytesBefore,
                    machine,
                    tally,
                    end.findings().lost(),
                    system.unexplained());
        }
    }

    /** The machine's load while the clients ran; null if they did not, or it could not be measured. */
    public @Nullable Saturation saturation() {
        return saturation;
    }

    public Reached reached(History history) {
        return conditions.reached(history);
    }

    public List<Liveness.KeyOutage> outages() {
        return outages.all();
    }

    /** A sentence on the links that carried nothing after they were healed; may be empty. */
    public String silentLinks() {
        return silentLinks;
    }

    private void heal() {
        Injector injector = activeInjector;
        if (injector != null) {
            injector.healAll();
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

    private Recorder recorder(OnlineChecks checks, MessageSource.Recording messages) throws IOException {
        Recorder.Memory memory = scenario.timing().endless() ? Recorder.Memory.FORGET : Recorder.Memory.KEEP;
        return Recorder.create(
                run.directory().history(), run.clock(), memory, checks.after(writes.andThen(messages::follow)));
    }

    private void follow(FaultLog faults, StatusSampler sampler) {
        RunningTally running = tally;
        if (running != null) {
            state.tellOf(running, run.clock());
        }
        faults.onEntry(entry -> {
            timeline.add(entry);
            sampler.expectChange();
            if (system.isExternal() && entry.phase() == FaultLog.Phase.FAILED) {
                // Somebody's cluster gets no further fault while its state is in doubt.
                state.enough();
            }
            if (running != null) {
                running.fault(entry);
            }
        });
    }

    /** Whether the cluster serves; it need not when somebody stops the run meanwhile. */
    private boolean started() throws IOException, InterruptedException {
        try {
            system.start(START_PATIENCE);
            run.setup().systems().whenStarted(system, state::interrupted);
            return true;
        } catch (IOException e) {
            if (state.interruptedSoon()) {
                return false;
            }
            throw e;
        }
    }

    private void begin(MachineLoad machine) throws IOException {
        state.begin();
        begunNanos = run.clock().getAsLong();
        if (tally != null) {
            tally.begin(begunNanos, machine);
        }
        RunJson.describe(run, system, state.pace(), begunNanos, 0, 0);
    }

    /** Clients and faults, then everything healed, then the last questions. */
    private End drive(FaultLog faults, Recorder recorder, EventMonitor events, MachineLoad machine)
            throws IOException, InterruptedException {
        Path file = run.directory().path().resolve(OtherReads.FILE);
        try (Recorder others = Recorder.create(file, run.clock(), Recorder.Memory.FORGET, event -> {})) {
            RunContext shift = new RunContext(
                    scenario.workload(),
                    PaddedValues.of(system, scenario),
                    recorder,
                    state,
                    scenario.needs(),
                    BoundedLag.of(system, scenario.timing().settleWithin()),
                    writeOnceInterval(),
                    new OtherReads(others, run.clock()));
            faults.onEntry(entry -> shift.disturb());
            try (WriteModeClients writers = new WriteModeClients(run, shift)) {
                return drive(faults, shift, writers, events, machine);
            }
        }
    }

    private End drive(
            FaultLog faults, RunContext shift, WriteModeClients writers, EventMonitor events, MachineLoad machine)
            throws IOException, InterruptedException {
        SplittableRandom random = new SplittableRandom(run.setup().seed());
        Clients stopped;
        List<String> troubles = new ArrayList<>();
        long endNanos;
        boolean allStopped;
        boolean isBroken;
        try (Injector injector =
                        new Injector(system.cluster(), faults, random.split().nextLong());
                Clients clients = Clients.start(shift, random);
                SaturationMeter load = SaturationMeter.start(state.pace(), writes.fromNow())) {
            activeInjector = injector;
            if (tally != null) {
                tally.follow(injector);
            }
            writers.start();
            new Phases(run, state, writes, conditions, supervisor, complaints, timeline)
                    .follow(injector, shift, clients, events);
            saturation = load.read();
            state.enter("stopping clients");
            endNanos = run.clock().getAsLong();
            allStopped = clients.stop(CLIENT_PATIENCE);
            if (!allStopped) {
                troubles.add("a client did not stop within " + CLIENT_PATIENCE.toSeconds() + " s");
            }
            stopped = clients;
            writers.stop();
            troubles.addAll(writers.failures());
            Stream.ofNullable(complaints.shortage()).forEach(troubles::add);
            // What could not be undone while the clients ran may be undone now.
            injector.healAll();
            isBroken = !injector.open().isEmpty();
        }
        if (isBroken && system.isExternal()) {
            timeline.unshown().stream().distinct().forEach(troubles::add);
        } else if (isBroken && timeline.unhealed().isEmpty()) {
            troubles.add("a fault could be healed only after the clients had stopped, so the final checks"
                    + " were skipped");
        }
        String loss = system.loss();
        if (loss != null) {
            throw new IOException(loss);
        }
        String obstacle = state.interrupted()
                ? FinalChecks.INTERRUPTED
                : isBroken
                        ? "a fault could not be healed"
                        : !allStopped
                                ? "a client did not stop"
                                : complaints.isReportedByTheSystem() ? "a node had failed" : null;
        FinalChecks checks = new FinalChecks(run, shift, supervisor, writers.checks(), machine);
        FinalChecks.Findings findings = obstacle == null ? checks.run(stopped) : checks.skip(obstacle);
        troubles.addAll(0, stopped.failures());
        return new End(troubles, findings, endNanos, allStopped);
    }

    private int writeOnceInterval() {
        boolean canShowLoss = (scenario.breaks() || !system.isExternal())
                && tally == null
                && (run.setup().drawn()
                        || scenario.generated()
                        || ForwardingSystem.find(system, ExactWorkloads.class).isEmpty());
        return canShowLoss ? WriteOnceKeys.USUAL_INTERVAL : WriteOnceKeys.NEVER;
    }
}
