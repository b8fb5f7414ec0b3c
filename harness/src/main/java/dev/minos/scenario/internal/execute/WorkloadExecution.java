package dev.minos.scenario.internal.execute;

import dev.minos.fault.FaultLog;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.history.Outcome;
import dev.minos.history.RecordedEvent;
import dev.minos.history.Recorder;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.execute.client.Clients;
import dev.minos.scenario.internal.execute.client.OtherReads;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.data.PaddedValues;
import dev.minos.scenario.internal.execute.finals.FinalChecks;
import dev.minos.scenario.internal.execute.finals.RunContext;
import dev.minos.scenario.internal.execute.reach.Conditions;
import dev.minos.scenario.internal.execute.reach.KeyOutages;
import dev.minos.scenario.internal.judge.service.ClusterFacts;
import dev.minos.scenario.internal.judge.service.FinalResults;
import dev.minos.scenario.internal.judge.service.Liveness;
import dev.minos.scenario.internal.judge.service.MachineLoad;
import dev.minos.scenario.internal.judge.service.Observed;
import dev.minos.scenario.internal.judge.service.RunningTally;
import dev.minos.scenario.internal.record.AtomicFiles;
import dev.minos.scenario.internal.record.baseline.Baseline;
import dev.minos.scenario.internal.record.baseline.LoadFit;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.system.internal.spi.ExactWorkloads;
import dev.minos.system.internal.spi.ForwardingSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the clients, the history and the final checks of one workload. It is started, stopped and checked in this order,
 * by one thread at a time.
 */
final class WorkloadExecution implements AutoCloseable {
    private static final Duration CLIENT_PATIENCE = Duration.ofSeconds(15);

    private final SystemUnderTest system;
    private final RunState state;
    private final AcknowledgedWrites writes;
    private final KeyOutages outages;
    private final Supervisor supervisor;
    private final List<String> troubles = new ArrayList<>();
    private RunFacts run;
    private Scenario scenario;
    private Baseline baseline = Baseline.NONE;
    private LoadFit fit;
    private @Nullable OnlineChecks checks;
    private @Nullable Recorder recorder;
    private @Nullable Recorder otherReads;
    private @Nullable RunContext context;
    private @Nullable WriteModeClients writers;
    private @Nullable Clients clients;
    private @Nullable FinalResults findings;
    private long begunNanos;
    private long endNanos;
    private boolean allStopped;
    private boolean isEndedByAnother;

    WorkloadExecution(RunPart part, Supervisor supervisor) {
        this.supervisor = supervisor;
        this.run = part.run();
        this.scenario = run.scenario();
        this.fit = LoadFit.unchanged(scenario, Baseline.NONE, 1);
        this.system = part.system();
        this.state = part.state();
        this.writes = new AcknowledgedWrites(scenario.workload().kind());
        this.outages =
                new KeyOutages(run.clock(), operation -> !scenario.timing().endless() && writes.isWrite(operation));
        reportTo((operation, node, reply, tookNanos) -> {});
    }

    void reportTo(RunState.Listener listener) {
        state.reportTo((operation, node, reply, tookNanos) -> {
            listener.completed(operation, node, reply, tookNanos);
            outages.completed(operation, node, reply);
            if (reply.outcome() == Outcome.OK) {
                long requestedNanos = System.nanoTime() - tookNanos;
                supervisor.logs().served(node, requestedNanos);
                if (writes.isWrite(operation)) {
                    supervisor.logs().wrote(node, requestedNanos);
                    state.acknowledgedWrite();
                }
            }
        });
    }

    AcknowledgedWrites writes() {
        return writes;
    }

    List<Liveness.KeyOutage> outages() {
        return outages.all();
    }

    RunContext context() {
        return Objects.requireNonNull(context);
    }

    Clients clients() {
        return Objects.requireNonNull(clients);
    }

    OnlineChecks checks() {
        return Objects.requireNonNull(checks);
    }

    /** Creates the history, which exists even if the cluster never starts. */
    void open(RunDisplays displays, Consumer<RecordedEvent> listener) throws IOException {
        checks = new OnlineChecks(run, state, displays.isWatched());
        Recorder.Memory memory = scenario.timing().endless() ? Recorder.Memory.FORGET : Recorder.Memory.KEEP;
        recorder =
                Recorder.create(run.directory().history(), run.clock(), memory, checks.after(writes.andThen(listener)));
    }

    /** Adopts the baseline of the healthy cluster and fits the load to it. Call it before the clients start. */
    void adopt(Baseline measured, Function<Scenario, LoadFit> fitting) throws IOException {
        baseline = measured;
        fit = fitting.apply(scenario);
        if (!fit.workload().equals(scenario.workload())) {
            scenario = ScenarioBuilder.of(scenario, draft -> draft.workload = fit.workload());
            run = run.with(scenario);
            AtomicFiles.write(run.directory().scenario(), ScenarioYaml.text(scenario));
        }
    }

    Scenario scenario() {
        return scenario;
    }

    LoadFit fit() {
        return fit;
    }

    /** Returns the measured capacity, together with the responses that the clients saw before the first fault. */
    Baseline baseline() {
        return context == null ? baseline : new Baseline(context.healthy().services(), baseline.capacity());
    }

    /** Starts the scenario's time, and returns that moment on the run's clock. */
    long begin() throws IOException {
        state.begin();
        begunNanos = run.clock().getAsLong();
        RunDescription.write(run, system, state.pace(), begunNanos, 0, 0);
        return begunNanos;
    }

    void start(FaultLog faults) throws IOException, InterruptedException {
        Path file = run.directory().path().resolve(OtherReads.FILE);
        otherReads = Recorder.create(file, run.clock(), Recorder.Memory.FORGET, event -> {});
        context = new RunContext(
                scenario.workload(),
                PaddedValues.of(system, scenario),
                Objects.requireNonNull(recorder),
                state,
                scenario.needs(),
                BoundedLag.of(system, scenario.timing().settleWithin()),
                writeOnceInterval(),
                new OtherReads(otherReads, run.clock()));
        faults.onEntry(entry -> context().disturb());
        context.follow(run.policy(), supervisor.logs()::isDown, baseline);
        writers = new WriteModeClients(run, context);
        SplittableRandom random = new SplittableRandom(run.origin().seed());
        SplittableRandom unused = random.split(); // The first split seeds the faults.
        clients = Clients.start(context, random);
        writers.start();
    }

    private int writeOnceInterval() {
        boolean canShowLoss = !scenario.timing().endless()
                && (run.policy().alwaysSeeksLostWrites()
                        || ForwardingSystem.find(system, ExactWorkloads.class).isEmpty());
        return canShowLoss ? WriteOnceKeys.USUAL_INTERVAL : WriteOnceKeys.NEVER;
    }

    void stop() throws InterruptedException {
        state.enter("stopping clients");
        endNanos = run.clock().getAsLong();
        isEndedByAnother = state.isEndedByAnother();
        allStopped = clients().stop(CLIENT_PATIENCE);
        if (!allStopped) {
            troubles.add("a client did not stop within " + CLIENT_PATIENCE.toSeconds() + " s");
        }
        Objects.requireNonNull(writers).stop();
        troubles.addAll(writers.failures());
    }

    FinalChecks finalChecks(MachineLoad machine) {
        return new FinalChecks(
                run, context(), supervisor, Objects.requireNonNull(writers).checks(), machine);
    }

    /** @param obstacle why the cluster allows no final checks; null if it does */
    void check(FinalChecks last, FinalChecks.Recovery recovery, @Nullable String obstacle)
            throws IOException, InterruptedException {
        String why = obstacle != null || allStopped ? obstacle : "a client did not stop";
        findings = why == null ? last.run(clients(), recovery) : last.skip(why);
        troubles.addAll(0, clients().failures());
    }

    /** @param ofCluster the testbed's failures that concern every workload */
    Observed observed(
            ClusterFacts facts,
            Conditions conditions,
            List<String> ofCluster,
            long linkBytes,
            MachineLoad machine,
            @Nullable RunningTally tally)
            throws IOException, InterruptedException {
        boolean isCutShort = isEndedByAnother || (state.hasFailed() && state.isEndedByAnother());

        OnlineResult online = checks().finish(allStopped);
        return new Observed(
                system.voters(),
                context().history(),
                facts.outcomes().spans(),
                Stream.concat(facts.outcomes().attempts().stream(), conditions.excused().stream())
                        .toList(),
                facts,
                Stream.concat(troubles.stream(), ofCluster.stream()).toList(),
                isCutShort,
                online,
                begunNanos,
                endNanos,
                linkBytes,
                machine,
                tally,
                Objects.requireNonNull(findings),
                system.unexplained());
    }

    @Override
    public void close() throws IOException, InterruptedException {
        try (OnlineChecks online = checks;
                Recorder history = recorder;
                Recorder others = otherReads;
                WriteModeClients modes = writers;
                Clients running = clients) {
            state.stopClients();
        }
    }
}
