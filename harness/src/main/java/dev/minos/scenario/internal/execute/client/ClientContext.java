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

/** What the clients of one run share, with the parts that only the harness uses. The final checks add their reads. */
public abstract class ClientContext implements BuiltInRun {
    /** Of the keys with which the final checks test that writes are accepted. They are in no history. */
    public static final String PROBE_PREFIX = "final-";

    /** Each final check may wait so long, so that a cluster which recovered just in time can pass it. */
    private static final Duration LEAST_PATIENCE = Duration.ofSeconds(5);

    /** After this time without a write or a change of faults, backing off adds at most 5% to the measured outage. */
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
        // One number more than there are clients: set-up and final reads have a process of their own.
        this.closingLog = new ClientLog(recorder, state, workload.clients(), workload.clients() + 1);
    }

    public Recorder recorder() {
        return recorder;
    }

    /** The operations so far; none in an endless run, which keeps no history in memory. */
    public History history() {
        return state.isEndless() ? History.builder().build() : recorder.snapshot();
    }

    public RunState state() {
        return state;
    }

    /** A log for client {@code number} of this run. */
    public ClientLog log(int number) {
        return new ClientLog(recorder, state, number, workload.clients() + 1);
    }

    /** The log of what is done while no client runs. Belongs to the thread of the run. */
    public ClientLog closingLog() {
        return closingLog;
    }

    public OtherReads otherReads() {
        return otherReads;
    }

    public Guarantee guarantee(String mode) {
        return workload.guarantee(mode);
    }

    /** The workload's read modes, the strongest first. If it has none, the system's strongest. */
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

    /** To be called before the clients start. */
    public void follow(RunPolicy other, Predicate<String> isNodeDown, Baseline measured) {
        policy = other;
        isDown = isNodeDown;
        healthy = new ServiceTally(system, measured);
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

    /** What the nodes do until this is called shows how the healthy cluster behaves. */
    public void disturb() {
        disturbedNanos = otherReads.now();
    }

    @Override
    public long disturbedNanos() {
        return disturbedNanos;
    }

    void responded(String node, Request request, Reply reply) {
        // In a run without faults, a refusal of a final read must not excuse itself.
        if (disturbedNanos < 0 && !isStopping()) {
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

    /** From now on, waits make up for the time that this machine loses. */
    public void allowFor(UsableTime load) {
        machine = load;
    }

    @Override
    public boolean isOver(long sinceNanos, Duration patience) {
        return machine.left(Duration.ofNanos(System.nanoTime() - sinceNanos), patience)
                        .compareTo(Duration.ZERO)
                <= 0;
    }

    /** Charges the usable part of a wait that began at this {@link System#nanoTime}. */
    public void waitedSince(long nanos) {
        waited(machine.ofLast(Duration.ofNanos(System.nanoTime() - nanos)));
    }

    /** Charges a wait to the time that the cluster has to recover. */
    public void waited(Duration time) {
        waitedNanos.addAndGet(time.toNanos());
    }

    /** The part of {@link #settleWithin} that healing and the earlier final checks have left. */
    public Duration timeLeft() {
        Duration least = Collections.min(List.of(LEAST_PATIENCE, settleWithin));
        return Collections.max(List.of(least, settleWithin.minusNanos(waitedNanos.get())));
    }

    /** A workload's set-up has its full time even after a crash, or its failure would count against the testbed. */
    public boolean isDecided() {
        return isOverdue || (state.clientsShallStop() && hasFailed());
    }

    /** A final check has missed its deadline, so later ones are made only once, for the history. */
    public void stopWaiting() {
        isOverdue = true;
    }

    /** Whether the run has failed, whatever the final checks find. */
    public boolean hasFailed() {
        return state.hasFailed() || hasCrashed();
    }

    /** Whether a node has exited by itself, or the system reports a failure of its own. */
    public boolean hasCrashed() {
        return !system.crashes().isEmpty() || !FailureSource.failuresOf(system).isEmpty();
    }

    /** The node-local modes through which replicas are compared. One that the clients have used is known to work. */
    public List<String> replicaModes() {
        Stream<String> declared =
                workload.systemModes().stream().map(ReadMode::name).filter(mode -> system.showsReplicas());
        return Stream.concat(workload.readModes().stream(), declared)
                .filter(mode -> workload.role(mode) == ReadMode.Role.NODE_LOCAL)
                .distinct()
                .toList();
    }
}
