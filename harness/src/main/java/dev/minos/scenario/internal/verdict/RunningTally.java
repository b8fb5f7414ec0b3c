package dev.minos.scenario.internal.verdict;

import dev.minos.fault.FaultLog;
import dev.minos.fault.Injector;
import dev.minos.history.Outcome;
import dev.minos.scenario.Recovery;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.system.Reply;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What clients did and how faults held them up, counted while a run goes on and in bounded memory, for runs that keep no
 * history there. What {@link TrafficCount} and {@link Liveness} read from a history, but for two things: an operation
 * counts where it completed, and only the last {@value #MOST_WINDOWS} faults are remembered one by one. Safe for use by
 * many threads.
 */
public final class RunningTally {
    private static final int MOST_WINDOWS = 200;
    private static final int MOST_STALLS = 5;
    /** So long a fault may be on its way before it is one. */
    private static final Duration LONG_AT_WORK = Duration.ofSeconds(1);
    /** How long after its end a fault is watched for what it has done. */
    private static final long WATCH_NANOS = Duration.ofSeconds(60).toNanos();

    private final List<String> nodes;
    private final Set<String> kinds;
    private final long boundNanos;
    private final Map<String, long[]> whole = new LinkedHashMap<>();
    private final Map<Integer, Open> open = new LinkedHashMap<>();
    private final Deque<Window> windows = new ArrayDeque<>();
    private Verdicts.Found stalls = Verdicts.Found.nothing();
    private @Nullable MachineLoad machine;
    private @Nullable Injector injector;
    /** By kind of request, before the first fault: how many were served, and how many completed. */
    private final Map<String, long[]> baseline = new TreeMap<>();
    /** The read modes that have returned a value. */
    private final Set<String> sawValues = new TreeSet<>();

    private long latestNanos;
    private long faults;
    private long idle;
    private long acknowledgedNanos;
    private long healthySinceNanos = Long.MAX_VALUE;
    /** By kind of request that is owed: when one was done last. */
    private final Map<String, Long> servedNanos = new TreeMap<>();

    private final Set<String> stalled = new TreeSet<>();
    private long longestStallNanos;
    private long slowestRecoveryNanos;
    private long interruptedNanos = Long.MAX_VALUE;

    /** A fault that is in force, or was a moment ago. */
    private static final class Open {
        private final FaultTimeline.Span begun;
        private final Map<String, long[]> counts = new LinkedHashMap<>();
        private final Map<String, SustainedService> services = new TreeMap<>();
        private boolean isWritten;
        private Window.Left left;
        private long healedNanos = Long.MAX_VALUE;
        private long stallNanos;

        private Open(FaultTimeline.Span begun, Window.Left left) {
            this.begun = begun;
            this.left = left;
        }

        private Window window(long nowNanos) {
            Map<String, Window.Counts> traffic = new LinkedHashMap<>();
            counts.forEach((kind, count) -> traffic.put(kind, counts(count)));
            Map<String, Long> afterNanos = new TreeMap<>();
            services.forEach((kind, service) -> afterNanos.put(kind, service.recoveryNanos(nowNanos)));
            afterNanos.values().removeIf(nanos -> nanos == SustainedService.NOT_YET);
            Recovery recovery = new Recovery(stallNanos, afterNanos);
            return new Window(begun.id(), begun.fault(), begun.fromNanos(), healedNanos, traffic, left, recovery);
        }
    }

    /** @param owed the kinds of request that are to be served while a majority is there */
    public RunningTally(List<String> nodes, Set<String> kinds, Set<String> owed, Duration bound) {
        owed.forEach(kind -> servedNanos.put(kind, 0L));
        this.nodes = List.copyOf(nodes);
        this.kinds = Set.copyOf(kinds);
        this.boundNanos = bound.toNanos();
        kinds.forEach(kind -> whole.put(kind, new long[4]));
    }

    /** Clients start now; {@code machine} knows whom not to blame for being late. */
    public synchronized void begin(long nanos, MachineLoad machine) {
        this.machine = machine;
        acknowledgedNanos = nanos;
        servedNanos.replaceAll((kind, never) -> nanos);
        healthySinceNanos = nanos;
    }

    /** Faults come from there; what one that takes long has taken away already is known only when it is logged. */
    public synchronized void follow(Injector faults) {
        injector = faults;
    }

    /** Somebody stops the run: a fault that is cut short by that need not have met anybody. */
    public synchronized void interrupt(long nanos) {
        interruptedNanos = Math.min(interruptedNanos, nanos);
    }

    /** The next entry of the log of faults. */
    public synchronized void fault(FaultLog.Entry entry) {
        if (entry.phase() == FaultLog.Phase.INSTALLED) {
            FaultTimeline.Span span = FaultTimeline.Span.of(entry);
            faults++;
            open.values().forEach(one -> one.services.values().forEach(service -> service.interrupted(entry.nanos())));
            Open opened = new Open(span, Window.Left.NO_MAJORITY);
            kinds.forEach(kind -> opened.counts.put(kind, new long[4]));
            open.put(entry.id(), opened);
        } else {
            Open healed = open.get(entry.id());
            if (healed != null) {
                healed.healedNanos = entry.nanos();
                for (String kind : kinds) {
                    long[] before = baseline.getOrDefault(kind, new long[2]);
                    if (!kind.equals(Workload.OWN_STATE)) {
                        healed.services.put(kind, new SustainedService(entry.nanos(), before[0], before[1]));
                    }
                }
            }
        }
        note(entry.nanos());
        List<FaultTimeline.Span> inForce = open.values().stream()
                .filter(one -> one.healedNanos == Long.MAX_VALUE)
                .map(one -> one.begun)
                .toList();
        MajorityHealth.Health health = MajorityHealth.during(nodes, inForce);
        if (health != MajorityHealth.Health.LOST) {
            open.values().stream()
                    .filter(one -> one.healedNanos == Long.MAX_VALUE && one.left == Window.Left.NO_MAJORITY)
                    .forEach(one -> one.left = Window.Left.A_MAJORITY);
        }
        if (health != MajorityHealth.Health.HEALTHY) {
            healthySinceNanos = Long.MAX_VALUE;
        } else if (healthySinceNanos == Long.MAX_VALUE) {
            boolean starts = entry.phase() != FaultLog.Phase.INSTALLED && MajorityHealth.isStart(entry.fault());
            healthySinceNanos = entry.nanos() + (starts ? MajorityHealth.STARTING_NANOS : 0);
            stalled.clear();
        }
    }

    /** A client has its answer, or has given up. */
    public synchronized void completed(String kind, Reply reply, long askedNanos, long nowNanos) {
        Outcome outcome = reply.outcome();
        long[] all = whole.get(kind);
        if (all == null) {
            return;
        }
        count(all, outcome);
        note(nowNanos);
        boolean ok = outcome == Outcome.OK;
        if (ok && reply.value() != null) {
            sawValues.add(kind);
        }
        if (faults == 0) {
            long[] before = baseline.computeIfAbsent(kind, unused -> new long[2]);
            before[0] += reply.decided() ? 1 : 0;
            before[1]++;
        }
        for (Open fault : open.values()) {
            if (fault.healedNanos == Long.MAX_VALUE) {
                count(fault.counts.getOrDefault(kind, new long[4]), outcome);
            }
            SustainedService service = fault.services.get(kind);
            if (service != null) {
                service.completed(askedNanos, nowNanos, reply.decided());
                fault.isWritten |= ok && askedNanos >= fault.healedNanos && kind.equals(Workload.WRITE);
            }
        }
        if (ok && kind.equals(Workload.WRITE)) {
            acknowledgedNanos = nowNanos;
        }
        if (ok && servedNanos.containsKey(kind)) {
            servedNanos.put(kind, nowNanos);
            stalled.remove(kind);
        }
        open.values().removeIf(fault -> isOver(fault, nowNanos) && close(fault));
    }

    private static void count(long[] counts, Outcome outcome) {
        counts[0]++;
        counts[1 + outcome.ordinal()]++;
    }

    /** Time has passed without an acknowledgement. */
    private void note(long nowNanos) {
        latestNanos = nowNanos;
        long without = nowNanos - acknowledgedNanos;
        for (Open fault : open.values()) {
            if (!fault.isWritten) {
                fault.stallNanos =
                        Math.max(fault.stallNanos, nowNanos - Math.max(acknowledgedNanos, fault.begun.fromNanos()));
            }
        }
        longestStallNanos = Math.max(longestStallNanos, without);
        if (injector != null && injector.atWork().compareTo(LONG_AT_WORK) > 0) {
            healthySinceNanos = Long.MAX_VALUE;
        }
        if (healthySinceNanos == Long.MAX_VALUE) {
            return;
        }
        for (Open fault : open.values()) {
            long healthy = nowNanos - Math.max(healthySinceNanos, fault.begun.fromNanos());
            if (fault.healedNanos == Long.MAX_VALUE && healthy >= MajorityHealth.SERVING_NANOS) {
                fault.left = Window.Left.A_SERVING_MAJORITY;
            }
        }
        servedNanos.forEach((kind, last) -> {
            long since = Math.max(last, healthySinceNanos);
            if (nowNanos - since > boundNanos && stalled.add(kind)) {
                tellStall(kind, since, nowNanos);
            }
        });
    }

    private void tellStall(String kind, long sinceNanos, long nowNanos) {
        String sentence = String.format(
                Locale.ROOT,
                "%s for more than %s s until %.1f s, although a majority was up and connected all the time",
                Liveness.without(kind),
                boundNanos / 1e9,
                nowNanos / 1e9);
        // At once: how busy the machine was is forgotten in the end.
        LivenessViolation late = new LivenessViolation(sentence, sinceNanos, nowNanos);
        Verdicts.Found more = stalls.and(List.of(late), Objects.requireNonNull(machine));
        if (more.faulty().size() <= MOST_STALLS && more.untested().size() <= MOST_STALLS) {
            stalls = more;
        }
    }

    private boolean isOver(Open fault, long nowNanos) {
        if (fault.healedNanos == Long.MAX_VALUE) {
            return false;
        }
        boolean served = fault.services.values().stream().allMatch(SustainedService::isSettled);
        return served || nowNanos - fault.healedNanos > WATCH_NANOS;
    }

    private boolean close(Open fault) {
        Window window = fault.window(latestNanos);
        slowestRecoveryNanos = Math.max(slowestRecoveryNanos, window.recovery().slowestNanos());
        idle += isIdle(window) ? 1 : 0;
        windows.add(window);
        if (windows.size() > MOST_WINDOWS) {
            windows.remove();
        }
        return true;
    }

    private static boolean isIdle(Window window) {
        return window.traffic().values().stream().anyMatch(counts -> counts.invocations() == 0);
    }

    private static Window.Counts counts(long[] count) {
        return new Window.Counts(count[0], count[1], count[2], count[3]);
    }

    /** What there is to say of the traffic; the windows are the last ones. */
    public synchronized Traffic traffic() {
        Map<String, Window.Counts> all = new LinkedHashMap<>();
        whole.forEach((kind, count) -> all.put(kind, counts(count)));
        Stream<Window> recovering = open.values().stream()
                .filter(fault -> fault.healedNanos != Long.MAX_VALUE)
                .map(fault -> fault.window(latestNanos));
        return new Traffic(
                all,
                Stream.concat(windows.stream(), recovering)
                        .filter(window -> window.toNanos() < interruptedNanos || !isIdle(window))
                        .map(window -> window.stoppedAt(interruptedNanos))
                        .toList());
    }

    /** Why the run so far says nothing about this read mode; null if it does. */
    public synchronized @Nullable String vacuity(String mode) {
        long writes = counts(whole.getOrDefault(Workload.WRITE, new long[4])).oks();
        return Vacuity.reason(mode, writes > 0, sawValues.contains(mode));
    }

    /** Where nothing went on although it should have; the first of them. */
    public synchronized Verdicts.Found stalls() {
        return stalls;
    }

    /** So far, in a few words. */
    public synchronized String text() {
        long operations = whole.values().stream().mapToLong(count -> count[0]).sum();
        return String.format(
                Locale.ROOT,
                "%d operations, %d %s%s, never longer than %.1f s without a write%s",
                operations,
                faults,
                faults == 1 ? "fault" : "faults",
                idle == 0 ? "" : " (" + idle + " without traffic)",
                longestStallNanos / 1e9,
                slowestRecoveryNanos == 0
                        ? ""
                        : String.format(Locale.ROOT, ", recovered within %.1f s", slowestRecoveryNanos / 1e9));
    }
}
