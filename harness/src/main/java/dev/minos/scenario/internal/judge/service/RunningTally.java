package dev.minos.scenario.internal.judge.service;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injector;
import dev.minos.history.History;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.judge.mode.Vacuity;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Sends;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Feeds {@link TrafficCount} and {@link Liveness} during an endless run, and bounds their memory: a fault is counted
 * until a minute after it was healed, and only the last {@value #MOST_WINDOWS} faults are kept individually. The class
 * is thread-safe.
 */
public final class RunningTally {
    private static final int MOST_WINDOWS = 200;
    /**
     * Gaps are not judged while the injector has been working on a fault for longer than this, since that fault is not
     * logged yet.
     */
    private static final Duration LONG_AT_WORK = Duration.ofSeconds(1);
    /** How long the effects of a fault are still counted after it was healed. */
    private static final long WATCH_NANOS = Duration.ofSeconds(60).toNanos();

    private final TrafficCount traffic;
    private final Liveness liveness;
    private final Liveness.Rule rule;
    /** The latest faults and attempts at faults, by id. */
    private final Map<Integer, FaultSpan> spans = new LinkedHashMap<>();
    /** The faults that {@link #traffic} still counts. */
    private final Map<Integer, FaultSpan> watched = new LinkedHashMap<>();

    private final Deque<Window> retired = new ArrayDeque<>();
    /** The read modes that have returned a value. */
    private final Set<String> sawValues = new TreeSet<>();

    private Stalls stalls = Stalls.NONE;
    private @Nullable MachineLoad machine;
    private @Nullable Injector injector;
    /** No forgotten fault has an effect after this time. */
    private long knownFromNanos;

    private long latestNanos;
    private long faults;
    private long idle;
    private long acknowledgedNanos;
    private long longestStallNanos;
    private long slowestRecoveryNanos;
    private long interruptedNanos = Long.MAX_VALUE;

    public RunningTally(List<String> nodes, TrafficKinds kinds, Liveness.Rule rule) {
        this.traffic = new TrafficCount(nodes, kinds, Long.MAX_VALUE);
        this.liveness = new Liveness(nodes, rule);
        this.rule = rule;
    }

    /** Notes that the clients start now. {@code machine} tells which delays an overloaded machine may have caused. */
    public synchronized void begin(long nanos, MachineLoad machine) {
        this.machine = machine;
        acknowledgedNanos = nanos;
        liveness.begin(nanos);
    }

    /**
     * Sets the injector to ask for faults in progress. The nodes that a slow fault has already taken away are known
     * only once it is logged.
     */
    public synchronized void follow(Injector faults) {
        injector = faults;
    }

    /** Notes when the run was interrupted. A fault that the interrupt cuts short need not have met any traffic. */
    public synchronized void interrupt(long nanos) {
        interruptedNanos = Math.min(interruptedNanos, nanos);
    }

    /** Takes the next entry of the fault log. */
    public synchronized void fault(FaultLog.Entry entry) {
        FaultSpan known = spans.get(entry.id());
        if (entry.phase() == FaultLog.Phase.INSTALLED) {
            FaultSpan span = FaultSpan.of(entry).asDisruption();
            faults++;
            spans.put(span.id(), span);
            watched.put(span.id(), span);
            traffic.began(span, entry.nanos());
        } else if (known != null) {
            spans.put(known.id(), known.until(entry.nanos()));
            watched.replace(known.id(), known.until(entry.nanos()));
            traffic.healed(known.id(), entry.nanos());
        } else if (entry.begunNanos() < entry.nanos()) {
            spans.put(entry.id(), FaultSpan.of(entry).asDisruption());
        }
        retire(entry.nanos());
    }

    /** Counts an operation whose client has got a response or has given up. */
    public synchronized void completed(String kind, Reply reply, long askedNanos, long nowNanos) {
        Completion operation = new Completion(
                kind,
                kind.equals(Workload.WRITE),
                reply.outcome(),
                reply.decided(),
                Sends.isWithheld(reply.outcome(), reply.error()),
                askedNanos,
                nowNanos,
                History.NONE);
        traffic.completed(operation);
        liveness.completed(operation, null);
        latestNanos = Math.max(latestNanos, nowNanos);
        longestStallNanos = Math.max(longestStallNanos, nowNanos - acknowledgedNanos);
        if (operation.isOk() && kind.equals(Workload.WRITE)) {
            acknowledgedNanos = nowNanos;
        }
        if (operation.isOk() && reply.value() != null) {
            sawValues.add(kind);
        }
        // A gap is judged soon, while the machine's load is still known, but not before the faults in it are logged.
        if (liveness.hasEndedGaps() && (injector == null || injector.atWork().compareTo(LONG_AT_WORK) <= 0)) {
            stalls = withStalls(liveness.takeEnded(spans(), knownFromNanos));
        }
    }

    private Stalls withStalls(List<LivenessViolation> more) {
        // The machine is null only if the clients never started.
        return machine == null ? stalls : stalls.and(more, rule, machine);
    }

    private void retire(long nowNanos) {
        for (FaultSpan span : List.copyOf(watched.values())) {
            if (span.toNanos() < nowNanos - WATCH_NANOS) {
                Window window = traffic.window(span.id(), spans(), latestNanos);
                slowestRecoveryNanos =
                        Math.max(slowestRecoveryNanos, window.recovery().slowestNanos());
                idle += isIdle(window) ? 1 : 0;
                retired.add(window);
                watched.remove(span.id());
                traffic.forget(span.id());
            }
        }
        while (!retired.isEmpty() && retired.size() + watched.size() > MOST_WINDOWS) {
            retired.remove();
        }
        for (FaultSpan span : spans()) {
            if (spans.size() > MOST_WINDOWS && span.toNanos() < nowNanos - WATCH_NANOS) {
                knownFromNanos = Math.max(knownFromNanos, span.toNanos() + MajorityHealth.STARTING_NANOS);
                spans.remove(span.id());
            }
        }
    }

    private List<FaultSpan> spans() {
        return List.copyOf(spans.values());
    }

    /** Returns the windows of the faults that are healed and still watched. */
    private List<Window> recent() {
        List<FaultSpan> all = spans();
        return watched.values().stream()
                .filter(span -> span.toNanos() != Long.MAX_VALUE)
                .map(span -> traffic.window(span.id(), all, latestNanos))
                .filter(window -> window.toNanos() < interruptedNanos || !isIdle(window))
                .toList();
    }

    private static boolean isIdle(Window window) {
        return window.traffic().values().stream().anyMatch(counts -> counts.invocations() == 0);
    }

    /** Returns the traffic so far, with the windows of the latest faults only. */
    public synchronized Traffic traffic() {
        return new Traffic(
                        traffic.whole(),
                        Stream.concat(retired.stream(), recent().stream()).toList())
                .stoppedAt(interruptedNanos);
    }

    /** Returns why the run so far proves nothing about this read mode, or null if it proves something. */
    public synchronized @Nullable String vacuity(String mode) {
        Window.Counts writes = traffic.whole().get(Workload.WRITE);
        return Vacuity.reason(mode, writes != null && writes.oks() > 0, sawValues.contains(mode));
    }

    /** Returns notes on the first stalls, in which the store owed service and gave none. */
    public synchronized Notes stalls() {
        stalls = withStalls(liveness.takeEnded(spans(), knownFromNanos));
        return withStalls(liveness.ongoing(spans(), knownFromNanos, latestNanos))
                .notes()
                .and(liveness.undecided(spans(), knownFromNanos, latestNanos));
    }

    /** Returns a short summary of the run so far. */
    public synchronized String text() {
        List<Window> recent = recent();
        long withoutTraffic =
                idle + recent.stream().filter(RunningTally::isIdle).count();
        long slowest = recent.stream()
                .mapToLong(window -> window.recovery().slowestNanos())
                .reduce(slowestRecoveryNanos, Math::max);
        return String.format(
                Locale.ROOT,
                "%d operations, %s%s, longest write outage %s%s",
                traffic.whole().values().stream()
                        .mapToLong(Window.Counts::invocations)
                        .sum(),
                Plural.count(faults, "fault"),
                withoutTraffic == 0 ? "" : " (" + withoutTraffic + " without traffic)",
                Phrases.seconds(longestStallNanos),
                slowest == 0 ? "" : ", recovered within " + Phrases.seconds(slowest));
    }
}
