package dev.minos.scenario.internal.execute.client;

import dev.minos.fault.Need;
import dev.minos.fault.internal.life.UsableTime;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.Recorder;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.RunPolicy;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.scenario.internal.describe.workload.BuiltInRun;
import dev.minos.scenario.internal.record.baseline.Baseline;
import dev.minos.scenario.internal.record.baseline.ServiceTally;
import dev.minos.scenario.internal.record.log.FailureSource;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.StoreTraits;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state that the clients of one run share, including the parts that only the harness uses. A subclass adds the
 * reads of the final checks.
 */
public abstract class ClientContext implements BuiltInRun {
    /**
     * The prefix of the keys with which the final checks test that writes are accepted. These keys are in no history.
     */
    public static final String PROBE_PREFIX = "final-";

    /** The least time that each final check may wait, so that a cluster which recovered just in time can pass it. */
    private static final Duration LEAST_PATIENCE = Duration.ofSeconds(5);

    /**
     * The time without a write or a change of faults after which backing off adds at most 5% to the measured outage.
     */
    private static final Duration LONG_OUTAGE = Duration.ofSeconds(3);

    private final Workload workload;
    private final SystemUnderTest system;
    private final Recorder recorder;
    private final RunState state;
    private final Set<Need> needs;
    private final Duration settleWithin;
    private final AtomicLong waitedNanos = new AtomicLong();
    private final int writeOnceInterval;
    private final ClientLog closingLog;
    private final OtherReads otherReads;
    private volatile boolean isOverdue;

    private volatile ServiceTally healthy;
    private volatile Baseline baseline = Baseline.NONE;
    private volatile long disturbedNanos = -1;
    private volatile long wroteNanos;

    private volatile UsableTime machine = UsableTime.ALL;
    private volatile RunPolicy policy = RunPolicy.WRITTEN;
    private volatile Predicate<String> isDown = node -> false;

    /** @param writeOnceInterval {@link WriteOnceKeys#NEVER} unless the run searches for lost writes */
    protected ClientContext(
            Workload workload,
            SystemUnderTest system,
            Recorder recorder,
            RunState state,
            Set<Need> needs,
            Duration settleWithin,
            int writeOnceInterval,
            OtherReads otherReads) {
        this.workload = workload.on(StoreTraits.of(system)
                .modesFor(system.readModes(), workload.kind().needs()));
        this.system = system;
        this.recorder = recorder;
        this.state = state;
        this.needs = Set.copyOf(needs);
        this.settleWithin = settleWithin;
        this.writeOnceInterval = writeOnceInterval;
        this.otherReads = otherReads;
        this.healthy = new ServiceTally(system, Baseline.NONE);
        // The set-up and the final reads have a process of their own, so there is one more process than there are
        // clients.
        this.closingLog = new ClientLog(recorder, state, workload.clients(), workload.clients() + 1);
    }

    public Recorder recorder() {
        return recorder;
    }

    /** Returns the operations so far. The history is empty in an endless run, which keeps none in memory. */
    public History history() {
        return state.isEndless() ? History.builder().build() : recorder.snapshot();
    }

    public RunState state() {
        return state;
    }

    /** Returns a log for client {@code number} of this run. */
    public ClientLog log(int number) {
        return new ClientLog(recorder, state, number, workload.clients() + 1);
    }

    /** Returns the log for the set-up and the final reads, when no client runs. It belongs to the thread of the run. */
    public ClientLog closingLog() {
        return closingLog;
    }

    public OtherReads otherReads() {
        return otherReads;
    }

    public Guarantee guarantee(String mode) {
        return workload.guarantee(mode);
    }

    /**
     * Returns the workload's read modes, the strongest first, or the system's strongest mode if the workload has none.
     */
    public List<String> modesByStrength() {
        List<ReadMode.Role> order = List.of(
                ReadMode.Role.STRONGEST, ReadMode.Role.LEADER_LOCAL, ReadMode.Role.OTHER, ReadMode.Role.NODE_LOCAL);
        List<String> modes = workload.modes().stream()
                .filter(workload.readModes()::contains)
                .sorted(Comparator.comparing((String mode) -> !guarantee(mode).impliesLinearizability())
                        .thenComparing(mode -> workload.role(mode) == ReadMode.Role.NODE_LOCAL)
                        .thenComparing(mode -> guarantee(mode) == Guarantee.NONE)
                        .thenComparing(mode -> order.indexOf(workload.role(mode))))
                .toList();
        return modes.isEmpty() ? List.of(workload.strongestMode()) : modes;
    }

    /** Sets the run's policy, the test for a node that is down, and the baseline. Call it before the clients start. */
    public void follow(RunPolicy other, Predicate<String> isNodeDown, Baseline measured) {
        policy = other;
        isDown = isNodeDown;
        healthy = new ServiceTally(system, measured);
        baseline = measured;
    }

    public Baseline baseline() {
        return baseline;
    }

    /** Returns how the nodes responded before the first fault. */
    public ServiceTally healthy() {
        return healthy;
    }

    @Override
    public RunPolicy policy() {
        return policy;
    }

    boolean backsOffFrom(String node) {
        boolean isLongOutage =
                disturbedNanos >= 0 && otherReads.now() - Math.max(wroteNanos, disturbedNanos) > LONG_OUTAGE.toNanos();
        return policy.adaptsTraffic() && (isLongOutage || isDown.test(node));
    }

    /**
     * Notes that a fault has begun or ended. The responses before the first call show how the healthy cluster behaves.
     */
    public void disturb() {
        disturbedNanos = otherReads.now();
    }

    @Override
    public long disturbedNanos() {
        return disturbedNanos;
    }

    void responded(String node, Request request, Reply reply) {
        // In a run without faults, a refused final read must not count as healthy behaviour, or it would excuse itself.
        // A node that takes no writes may still acknowledge the copy of one.
        boolean mayBeCopy = request instanceof Request.Once && reply.outcome() == Outcome.OK;
        if (disturbedNanos < 0 && !isStopping() && !mayBeCopy) {
            healthy.responded(node, request, reply);
        }
        if (reply.outcome() == Outcome.OK && request.changes()) {
            wroteNanos = otherReads.now();
        }
    }

    @Override
    public Workload workload() {
        return workload;
    }

    @Override
    public SystemUnderTest system() {
        return system;
    }

    @Override
    public Set<Need> needs() {
        return needs;
    }

    @Override
    public boolean isStopping() {
        return state.clientsShallStop();
    }

    @Override
    public boolean isInterrupted() {
        return state.interrupted();
    }

    @Override
    public long operations() {
        return state.operations();
    }

    @Override
    public boolean checksForLostWrites() {
        return writeOnceInterval != WriteOnceKeys.NEVER;
    }

    @Override
    public Duration settleWithin() {
        return settleWithin;
    }

    @Override
    public @Nullable String settle(Supplier<@Nullable String> check) throws InterruptedException {
        long sinceNanos = System.nanoTime();
        Duration patience = timeLeft();
        String found = check.get();
        long failedNanos = System.nanoTime();
        while (found != null && !isOver(sinceNanos, patience) && !state.interrupted() && !isDecided()) {
            Thread.sleep(100);
            found = check.get();
        }
        if (state.clientsShallStop()) {
            waitedSince(failedNanos);
        }
        return found;
    }

    /** Makes later waits compensate for the time that an overloaded machine loses. */
    public void allowFor(UsableTime load) {
        machine = load;
    }

    @Override
    public boolean isOver(long sinceNanos, Duration patience) {
        return machine.left(Duration.ofNanos(System.nanoTime() - sinceNanos), patience)
                        .compareTo(Duration.ZERO)
                <= 0;
    }

    /** Charges the usable part of a wait that began at this {@link System#nanoTime} to the cluster's recovery time. */
    public void waitedSince(long nanos) {
        waited(machine.ofLast(Duration.ofNanos(System.nanoTime() - nanos)));
    }

    /** Charges a wait to the time that the cluster has to recover. */
    public void waited(Duration time) {
        waitedNanos.addAndGet(time.toNanos());
    }

    /** Returns the part of {@link #settleWithin} that healing and the earlier final checks have left. */
    public Duration timeLeft() {
        Duration least = Collections.min(List.of(LEAST_PATIENCE, settleWithin));
        return Collections.max(List.of(least, settleWithin.minusNanos(waitedNanos.get())));
    }

    /**
     * Returns whether further waiting cannot change the outcome. A workload's set-up keeps its full time even after a
     * crash, or its failure would count against the testbed.
     */
    public boolean isDecided() {
        return isOverdue || (state.clientsShallStop() && hasFailed());
    }

    /** Notes that a final check has missed its deadline. Later checks then make only one attempt, for the history. */
    public void stopWaiting() {
        isOverdue = true;
    }

    /** Returns whether the run has failed, whatever the final checks find. */
    public boolean hasFailed() {
        return state.hasFailed() || hasCrashed();
    }

    /** Returns whether a node has exited by itself, or the system reports a failure of its own. */
    public boolean hasCrashed() {
        return !system.crashes().isEmpty() || !FailureSource.failuresOf(system).isEmpty();
    }

    /**
     * Returns the node-local modes through which replicas are compared. Modes that the clients use come first, since
     * they are known to work.
     */
    public List<String> replicaModes() {
        Stream<String> declared =
                workload.systemModes().stream().map(ReadMode::name).filter(mode -> system.showsReplicas());
        return Stream.concat(workload.readModes().stream(), declared)
                .filter(mode -> workload.role(mode) == ReadMode.Role.NODE_LOCAL)
                .distinct()
                .toList();
    }
}
