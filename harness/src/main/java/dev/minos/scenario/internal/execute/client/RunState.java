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

/** What the threads of a run tell each other. Safe for use by many threads. */
public final class RunState {
    /** When a signal ends the testbed its nodes may be gone a moment before it knows why. */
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

    /** What the workloads that run under the same faults have in common. */
    private static final class Shared {
        private volatile Pace pace = new Pace(null);
        private volatile boolean interrupted;
        private volatile boolean failed;
        private volatile boolean enough;
        private volatile @Nullable String difference;
    }

    public RunState() {
        shared = new Shared();
    }

    /** The state of a workload that has the pace of another, and ends with it. */
    public RunState(RunState other) {
        shared = other.shared;
    }

    /** Gets each operation as it completes, on its client's thread. */
    public interface Listener {
        void completed(Invocation operation, String node, Reply reply, long tookNanos);
    }

    public void reportTo(Listener other) {
        listener = other;
    }

    Listener listener() {
        return listener;
    }

    /** From now on {@code other} hears of every answer, by the clock {@code clock}, until the clients stop. */
    public void tellOf(RunningTally other, LongSupplier clock) {
        this.clock = clock;
        tally = other;
    }

    /** Whether the run has no end, and so keeps no history in memory. */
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

    /** To be called before the clients start. */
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

    /** The final reads of one of the workloads are waiting for replicas that differ here, or for none. */
    public void awaitConvergence(@Nullable String where) {
        shared.difference = where;
    }

    public @Nullable String difference() {
        return shared.difference;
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

    /** Somebody wants the run to end now: heal, stop, judge what there is. */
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

    /** What the run was to find has been seen: heal, let the cluster recover, judge. */
    public void enough() {
        enough = true;
        shared.enough = true;
    }

    public boolean isEndedByAnother() {
        return shared.enough && !enough;
    }

    /** A guarantee of one of the workloads is violated: nothing that the final checks find can change the outcome. */
    public void fail() {
        shared.failed = true;
    }

    public boolean hasFailed() {
        return shared.failed;
    }

    /** Whether nothing more is to be broken, nor anything waited for. */
    public boolean ending() {
        return shared.interrupted || shared.enough;
    }

    /** Whether somebody wants the run to end, or says so in a moment. */
    public boolean interruptedSoon() throws InterruptedException {
        if (!Waiting.until(() -> shared.interrupted, SIGNAL_PATIENCE) && Thread.interrupted()) {
            throw new InterruptedException();
        }
        return shared.interrupted;
    }

    /** A signal that ends the testbed ends its nodes, too: what is wrong then is nobody's fault. */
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

    /** The time of each phase so far, in their order. */
    public synchronized Map<String, Long> phaseMillis() {
        enter(phase);
        return new LinkedHashMap<>(phaseMillis);
    }

    /** The faults end once the time since their first step meets the condition. The run then goes on as usual. */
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

    /** The cluster serves and clients start: from now on the scenario's times count. */
    public void begin() {
        begunNanos = System.nanoTime();
    }

    /** The time that the run's files and its report give to this moment; it includes the start of the cluster. */
    public Duration age() {
        return Duration.ofNanos(System.nanoTime() - createdNanos);
    }

    /** How long the scenario has been going on; nothing before it began. */
    public Duration elapsed() {
        return begunNanos == 0 ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - begunNanos);
    }
}
