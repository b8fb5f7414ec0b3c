package dev.minos.scenario.internal.execute.client;

import dev.minos.fault.internal.support.Waiting;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.Load;
import dev.minos.scenario.internal.judge.service.RunningTally;
import dev.minos.system.Reply;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The mutable state that the threads of a run share. It is thread-safe. */
public final class RunState {
    /** How long to wait for an interrupt, since a signal may end the nodes a moment before the testbed notices it. */
    private static final Duration SIGNAL_PATIENCE = Duration.ofMillis(500);

    private final LongAdder operations = new LongAdder();
    private final long createdNanos = System.nanoTime();
    private final Meter meter = new Meter();
    private final Shared shared;
    private final Map<String, Long> phaseMillis = new LinkedHashMap<>();
    private long enteredNanos = createdNanos;
    private volatile Predicate<Duration> isOverBudget = running -> false;
    private volatile LongSupplier clock = System::nanoTime;
    private volatile @Nullable RunningTally tally;
    private volatile boolean clientsShallStop;
    private volatile boolean enough;

    private volatile String phase = "starting";
    private volatile long begunNanos;
    private volatile long wroteNanos;
    private volatile long faultsBegunNanos = createdNanos;
    private volatile Listener listener = (operation, node, reply, tookNanos) -> {};

    /** The state that all workloads under the same faults share. */
    private static final class Shared {
        private volatile Pace pace = new Pace(null);
        private volatile boolean interrupted;
        private volatile boolean failed;
        private volatile boolean enough;
        private volatile @Nullable String difference;
        private volatile @Nullable String violation;
    }

    public RunState() {
        shared = new Shared();
    }

    /** Creates the state of a further workload, which has the pace of {@code other} and ends with it. */
    public RunState(RunState other) {
        shared = other.shared;
    }

    /** Receives each operation as it completes, on its client's thread. */
    public interface Listener {
        void completed(Invocation operation, String node, Reply reply, long tookNanos);
    }

    public void reportTo(Listener other) {
        listener = other;
    }

    Listener listener() {
        return listener;
    }

    /** Reports each later completion to {@code other}, timed by {@code clock}, until the clients stop. */
    public void tellOf(RunningTally other, LongSupplier clock) {
        this.clock = clock;
        tally = other;
    }

    /** Returns whether the run has no end, and so keeps no history in memory. */
    boolean isEndless() {
        return tally != null;
    }

    public void completed(String kind, Reply reply, long nanos) {
        operations.increment();
        RunningTally follower = tally;
        if (follower != null && !clientsShallStop) {
            long now = clock.getAsLong();
            follower.completed(kind, reply, now - nanos, now);
        }
        meter.completed(kind, reply.outcome(), reply.refusal() != null, nanos);
    }

    /** Sets the load at which the clients run. Call it before they start. */
    public void runAt(@Nullable Load load) {
        shared.pace = new Pace(load);
    }

    public Pace pace() {
        return shared.pace;
    }

    public Meter meter() {
        return meter;
    }

    public void acknowledgedWrite() {
        wroteNanos = System.nanoTime();
    }

    /** Returns the time since the clients' last acknowledged write, or since they began; zero before that. */
    public Duration withoutWrite() {
        return wroteNanos == 0 ? elapsed() : Duration.ofNanos(System.nanoTime() - wroteNanos);
    }

    /** Notes where the replicas differ while a workload's final reads wait for them to converge; null ends the wait. */
    public void awaitConvergence(@Nullable String where) {
        shared.difference = where;
    }

    public @Nullable String difference() {
        return shared.difference;
    }

    /** Notes a forbidden violation that the online check has found. */
    public void foundViolation(String what) {
        shared.violation = what;
    }

    public @Nullable String violation() {
        return shared.violation;
    }

    public long operations() {
        return operations.sum();
    }

    public boolean clientsShallStop() {
        return clientsShallStop;
    }

    public void stopClients() {
        clientsShallStop = true;
    }

    /** Ends the run at the user's request. The run heals its faults, stops, and judges what it has recorded. */
    public void interrupt() {
        RunningTally follower = tally;
        if (follower != null) {
            follower.interrupt(clock.getAsLong());
        }
        shared.interrupted = true;
    }

    public boolean interrupted() {
        return shared.interrupted;
    }

    /**
     * Ends the faults because the run has found what it was looking for. The run heals them, lets the cluster recover,
     * and is judged.
     */
    public void enough() {
        enough = true;
        shared.enough = true;
    }

    public boolean isEndedByAnother() {
        return shared.enough && !enough;
    }

    /** Notes that a workload's guarantee is violated, so that the final checks cannot change the outcome. */
    public void fail() {
        shared.failed = true;
    }

    public boolean hasFailed() {
        return shared.failed;
    }

    /** Returns whether the run is ending, and so must inject no more faults and end its waits. */
    public boolean ending() {
        return shared.interrupted || shared.enough;
    }

    /** Returns whether the run is interrupted now or within {@link #SIGNAL_PATIENCE}. */
    public boolean interruptedSoon() throws InterruptedException {
        if (!Waiting.until(() -> shared.interrupted, SIGNAL_PATIENCE) && Thread.interrupted()) {
            throw new InterruptedException();
        }
        return shared.interrupted;
    }

    /**
     * Returns the failures, or none if the run is interrupted: a signal that ends the testbed also ends its nodes,
     * which is not the store's fault.
     */
    public <T> List<T> unlessInterrupted(List<T> wrong) throws InterruptedException {
        return wrong.isEmpty() || !interruptedSoon() ? wrong : List.of();
    }

    public String phase() {
        return phase;
    }

    public synchronized void enter(String next) {
        phaseMillis.merge(phase, (System.nanoTime() - enteredNanos) / 1_000_000, Long::sum);
        enteredNanos = System.nanoTime();
        phase = next;
    }

    /** Returns the time of each phase so far, in their order. */
    public synchronized Map<String, Long> phaseMillis() {
        enter(phase);
        return new LinkedHashMap<>(phaseMillis);
    }

    /** Makes the faults end once the time since their first step meets the condition. The run then goes on as usual. */
    public void limitFaults(Predicate<Duration> isOver) {
        isOverBudget = isOver;
    }

    /** Begins the time of the faults, and returns the condition that ends them. */
    public BooleanSupplier beginFaults() {
        faultsBegunNanos = System.nanoTime();
        return () -> ending() || isOverBudget();
    }

    public boolean isOverBudget() {
        return isOverBudget.test(Duration.ofNanos(System.nanoTime() - faultsBegunNanos));
    }

    /** Starts the scenario's time. Call it when the cluster serves and the clients start. */
    public void begin() {
        begunNanos = System.nanoTime();
    }

    /**
     * Returns the time since the run was created, as its files and its report count it. It includes the start of the
     * cluster.
     */
    public Duration age() {
        return Duration.ofNanos(System.nanoTime() - createdNanos);
    }

    /** Returns the time since the clients started, or zero before that. */
    public Duration elapsed() {
        return begunNanos == 0 ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - begunNanos);
    }
}
