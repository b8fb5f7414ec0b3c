package dev.minos.scenario.internal.execute;

import dev.minos.fault.Disk;
import dev.minos.fault.Injector;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.execute.client.Clients;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.event.EventMonitor;
import dev.minos.scenario.internal.execute.reach.Conditions;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.record.log.FailureSource;
import dev.minos.scenario.internal.record.timeline.FaultOutcomes;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.system.internal.spi.Simulated;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Runs the phases in which the clients work: warm-up, faults and quiet time. It belongs to the thread of the run. */
record Phases(
        RunFacts run,
        RunState state,
        AcknowledgedWrites writes,
        Conditions conditions,
        NodeFailures failures,
        FaultOutcomes outcomes) {
    private static final Duration LONGEST_WARM_UP = Duration.ofSeconds(10);
    private static final int WARM_UP_WRITES = 10;

    void follow(Injector injector, Workloads workloads, EventMonitor events) throws IOException, InterruptedException {
        Scenario scenario = run.scenario();
        ClientContext context = workloads.first().context();
        state.enter("warm-up");
        LongSupplier acknowledged = writes.fromNow();
        List<LongSupplier> ofCompanions = workloads.companions().stream()
                .map(one -> one.writes().fromNow())
                .toList();
        pause(scenario.timing().warmUp(), () -> true);
        if (run.policy().waitsForFirstWrites()) {
            pause(
                    LONGEST_WARM_UP,
                    () -> acknowledged.getAsLong() < WARM_UP_WRITES
                            || ofCompanions.stream().anyMatch(count -> count.getAsLong() == 0));
        }
        if (scenario.timing().writeback()) {
            writeBack(context.system());
        }
        state.enter("running");
        String until = scenario.timing().endless() ? null : scenario.until();
        Nemesis nemesis = new Nemesis(
                injector,
                state.beginFaults(),
                writes,
                () -> context.system().cluster().leader(),
                () -> until == null
                        ? workloads.first().checks().endsRounds()
                        : Judge.isStale(context.recorder().snapshot(), until),
                conditions);

        try (StopMonitor monitor = monitor(context.system(), workloads.first().clients())) {
            outcomes.wereLate(nemesis.follow(scenario, run.origin().seed(), events));
        }
        injector.healAll();
        state.enter("quiet");
        pause(scenario.timing().quiet(), () -> true);
        Optional<Simulated> simulated = ForwardingSystem.find(context.system(), Simulated.class);
        pause(
                scenario.reachWithin(),
                () -> simulated.filter(Simulated::needsTraffic).isPresent());
        conditions.awaitRest();
    }

    private static void writeBack(SystemUnderTest system) throws IOException {
        for (String node : system.nodes()) {
            Disk disk = system.cluster().disk(node);
            if (disk != null) {
                disk.sync();
            }
        }
    }

    /** Starts a monitor that ends the run at a failure. Returns null if only a violation may end this run early. */
    private @Nullable StopMonitor monitor(SystemUnderTest system, Clients clients) {
        boolean isEndless = run.scenario().timing().endless();
        boolean endsAtCrash = run.policy().endsAtCrash();
        if (!isEndless
                && !endsAtCrash
                && ForwardingSystem.find(system, FailureSource.class).isEmpty()) {
            return null;
        }
        return StopMonitor.start(
                () -> failures.isReportedByTheSystem()
                        || (isEndless && failures.isReasonToEnd())
                        || (endsAtCrash && !system.crashes().isEmpty())
                        || !clients.failures().isEmpty(),
                state);
    }

    private void pause(Duration duration, BooleanSupplier goesOn) throws InterruptedException {
        long deadline = System.nanoTime() + duration.toNanos();
        while (!state.ending() && System.nanoTime() < deadline && goesOn.getAsBoolean()) {
            Thread.sleep(20);
        }
    }
}
