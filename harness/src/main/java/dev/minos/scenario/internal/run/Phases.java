package dev.minos.scenario.internal.run;

import dev.minos.fault.Disk;
import dev.minos.fault.Injector;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.fault.internal.kind.Impact;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.Clients;
import dev.minos.scenario.internal.client.RunState;
import dev.minos.scenario.internal.event.EventMonitor;
import dev.minos.scenario.internal.output.RunFacts;
import dev.minos.scenario.internal.reach.Conditions;
import dev.minos.scenario.internal.result.Judge;
import dev.minos.scenario.internal.status.FailureSource;
import dev.minos.scenario.internal.status.Supervisor;
import dev.minos.scenario.internal.verdict.FaultTimeline;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.system.internal.spi.Simulated;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The time in which the clients run: warm-up, faults, and quiet. Belongs to the thread of the run. */
record Phases(
        RunFacts run,
        RunState state,
        AcknowledgedWrites writes,
        Conditions conditions,
        Supervisor supervisor,
        NodeFailures complaints,
        FaultTimeline timeline) {
    private static final Duration LONGEST_WARM_UP = Duration.ofSeconds(10);
    private static final int WARM_UP_WRITES = 10;

    void follow(Injector injector, Workloads workloads, EventMonitor events) throws IOException, InterruptedException {
        Scenario scenario = run.scenario();
        ClientContext shift = workloads.first().context();
        state.enter("warm-up");
        LongSupplier acknowledged = writes.fromNow();
        List<LongSupplier> ofCompanions = workloads.companions().stream()
                .map(one -> one.writes().fromNow())
                .toList();
        pause(scenario.timing().warmUp(), () -> true);
        if (scenario.generated()) {
            // An episode can be over before its clients have started, if they are processes or the machine is busy.
            pause(
                    LONGEST_WARM_UP,
                    () -> acknowledged.getAsLong() < WARM_UP_WRITES
                            || ofCompanions.stream().anyMatch(count -> count.getAsLong() == 0));
        }
        if (scenario.timing().writeback()) {
            writeBack(shift.system());
        }
        state.enter("running");
        String until = scenario.timing().endless() ? null : scenario.until();
        Nemesis nemesis = new Nemesis(
                injector,
                state,
                writes,
                () -> keepUp(injector::touches),
                () -> shift.system().cluster().leader(),
                () -> until != null && Judge.isStale(shift.recorder().snapshot(), until),
                conditions);
        try (StopMonitor restarts = restarts(injector)) {
            try (StopMonitor lookout = lookout(shift.system(), workloads.first().clients())) {
                nemesis.follow(scenario, run.setup().seed(), events);
            }
            injector.healAll();
            state.enter("quiet");
            pause(scenario.timing().quiet(), () -> true);
            Optional<Simulated> simulated = ForwardingSystem.find(shift.system(), Simulated.class);
            pause(
                    scenario.reachWithin(),
                    () -> simulated.filter(Simulated::needsTraffic).isPresent());
            conditions.awaitRest();
        }
    }

    private static void writeBack(SystemUnderTest system) throws IOException {
        for (String node : system.nodes()) {
            Disk disk = system.cluster().disk(node);
            if (disk != null) {
                disk.sync();
            }
        }
    }

    /** Null for a run that nothing but a violation ends early. */
    private @Nullable StopMonitor lookout(SystemUnderTest system, Clients clients) {
        boolean isEndless = run.scenario().timing().endless();
        // After a crash, the triggers of an episode would wait in vain, one after the other.
        boolean endsAtCrash = run.scenario().generated();
        if (!isEndless
                && !endsAtCrash
                && ForwardingSystem.find(system, FailureSource.class).isEmpty()) {
            return null;
        }
        return StopMonitor.start(
                () -> complaints.isReportedByTheSystem()
                        || (isEndless && complaints.isReasonToEnd(timeline.verbs()))
                        || (endsAtCrash && !system.crashes().isEmpty())
                        || !clients.failures().isEmpty(),
                state);
    }

    /** A node may exit seconds after a disk error was healed, and must not then be blamed for staying down. */
    private @Nullable StopMonitor restarts(Injector injector) {
        if (run.scenario().faults().stream()
                .noneMatch(fault -> FaultKind.of(fault).impact() == Impact.MAY_END)) {
            return null;
        }
        return StopMonitor.start(
                () -> {
                    // Replacing a damaged node changes the members, which must not happen amid other faults.
                    keepUp(node -> isHeld(injector, node)
                            || supervisor.system().cluster().process(node).isDamaged());
                    return false;
                },
                state);
    }

    /** Whether a fault decides when the node starts. A fault of its links does not. */
    private static boolean isHeld(Injector injector, String node) {
        return !injector.atWork().isZero()
                || injector.open().stream()
                        .anyMatch(active -> active.nodes().contains(node)
                                && !Impact.of(active.fault()).isOnLinks());
    }

    /** A node that has exited unnoticed would count as up while the next fault removes another one. */
    private void keepUp(Predicate<String> isLeft) {
        try {
            boolean ignored = supervisor.startAgain(isLeft);
        } catch (IOException | IllegalStateException e) {
            // It is already running, or its start is tried again after healing, which reports any failure.
        }
    }

    private void pause(Duration duration, BooleanSupplier goesOn) throws InterruptedException {
        long deadline = System.nanoTime() + duration.toNanos();
        while (!state.ending() && System.nanoTime() < deadline && goesOn.getAsBoolean()) {
            Thread.sleep(20);
        }
    }
}
