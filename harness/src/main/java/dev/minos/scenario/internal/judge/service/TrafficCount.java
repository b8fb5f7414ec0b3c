package dev.minos.scenario.internal.judge.service;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.record.Recovery;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Counts the clients' operations in a run and during each fault, and measures the recovery. It takes faults and
 * completions in the order of time, from a history ({@link #of}) or from a running cluster ({@link RunningTally}). It
 * belongs to one thread.
 */
public final class TrafficCount {
    private final List<String> nodes;
    private final TrafficKinds kinds;
    private final long endNanos;
    private final Map<String, Window.Counts> whole;
    private final Map<Integer, Counter> windows = new LinkedHashMap<>();
    /** For each kind of request, how many operations were served and how many completed before the first fault. */
    private final Map<String, long[]> baseline = new HashMap<>();

    private boolean hasSeenFault;
    private long acknowledgedNanos;

    /** @param endNanos when clients stopped; {@link Long#MAX_VALUE} if they still run */
    TrafficCount(List<String> nodes, TrafficKinds kinds, long endNanos) {
        this.nodes = List.copyOf(nodes);
        this.kinds = kinds;
        this.endNanos = endNanos;
        this.whole = noCounts();
    }

    /**
     * Counts the traffic of a history.
     *
     * @param endNanos when the clients stopped; later operations are final reads
     */
    public static Traffic of(
            History history, List<String> nodes, List<FaultSpan> faults, Workload workload, long endNanos) {
        record Event(long nanos, Runnable count) {}
        TrafficCount count = new TrafficCount(nodes, TrafficKinds.of(workload), endNanos);
        List<Event> events = new ArrayList<>();
        for (FaultSpan fault : faults) {
            events.add(new Event(fault.fromNanos(), () -> count.began(fault, fault.fromNanos())));
            events.add(new Event(fault.toNanos(), () -> count.healed(fault.id(), fault.toNanos())));
        }
        Completion.of(history, workload.kind(), endNanos)
                .forEach(one -> events.add(new Event(one.position(), () -> count.completed(one))));
        // The sort is stable: a fault precedes the completions of the same instant.
        events.sort(Comparator.comparingLong(Event::nanos));
        events.forEach(event -> event.count().run());
        return new Traffic(
                count.whole(),
                faults.stream()
                        .map(fault -> count.window(fault.id(), faults, endNanos))
                        .toList());
    }

    void began(FaultSpan fault, long nowNanos) {
        hasSeenFault = true;
        windows.values().forEach(window -> window.followed(nowNanos));
        windows.put(fault.id(), new Counter(fault));
    }

    void healed(int id, long nanos) {
        Counter window = windows.get(id);
        if (window == null || nanos >= endNanos) {
            return;
        }
        window.toNanos = nanos;
        if (windows.values().stream().anyMatch(Counter::isActive)) {
            window.followed(nanos);
            return;
        }
        for (String kind : kinds.all()) {
            long[] before = baseline.getOrDefault(kind, new long[2]);
            if (!kinds.nodeLocal().contains(kind)) {
                window.services.put(kind, new SustainedService(nanos, before[0], before[1]));
            }
        }
    }

    void completed(Completion operation) {
        if (!kinds.all().contains(operation.kind())) {
            return;
        }
        count(whole, operation, true);
        if (!hasSeenFault) {
            long[] before = baseline.computeIfAbsent(operation.kind(), kind -> new long[2]);
            before[0] += operation.isServed() ? 1 : 0;
            before[1]++;
        }
        boolean acknowledges = operation.isOk() && operation.isWrite();
        for (Counter window : windows.values()) {
            window.completed(operation, acknowledges);
        }
        if (acknowledges) {
            acknowledgedNanos = Math.min(operation.completedNanos(), endNanos);
        }
    }

    Map<String, Window.Counts> whole() {
        return new LinkedHashMap<>(whole);
    }

    /**
     * Returns the window of a fault, with the counts so far.
     *
     * @param faults all faults that may overlap it
     */
    Window window(int id, List<FaultSpan> faults, long nowNanos) {
        Counter window = Objects.requireNonNull(windows.get(id));
        Map<String, Long> recovered = new TreeMap<>();
        window.services.forEach((kind, service) -> recovered.put(kind, service.recoveryNanos(nowNanos)));
        recovered.values().removeIf(nanos -> nanos == SustainedService.NOT_YET);
        long from = window.fault.fromNanos();
        return new Window(
                id,
                window.fault.fault(),
                window.fault.hitsAService(),
                from,
                window.toNanos,
                new LinkedHashMap<>(window.counts),
                MajorityHealth.left(nodes, faults, from, window.toNanos),
                new Recovery(window.stallUntil(nowNanos), window.outageUntil(nowNanos), recovered),
                kinds.nodeLocal());
    }

    /** Stops counting for a fault. */
    void forget(int id) {
        windows.remove(id);
    }

    /** The counts for one fault. */
    private final class Counter {
        private final FaultSpan fault;
        private final Map<String, Window.Counts> counts = noCounts();
        private final Map<String, SustainedService> services = new HashMap<>();
        private long toNanos = endNanos;
        private long stallNanos;
        private long outageNanos;
        /**
         * When another fault took over. Until then, an outage counts for this fault, since a restarted node may do its
         * harm late.
         */
        private long followedNanos = Long.MAX_VALUE;

        Counter(FaultSpan fault) {
            this.fault = fault;
        }

        void completed(Completion operation, boolean acknowledges) {
            long invoked = operation.invokedNanos();
            long completed = operation.completedNanos();
            boolean beganWithin = invoked >= fault.fromNanos();
            if (invoked < toNanos && (beganWithin || completed > fault.fromNanos())) {
                // A store that responds only after the fault is healed has not served during it.
                count(counts, operation, beganWithin && (!operation.isOk() || completed <= toNanos));
            }
            SustainedService service = services.get(operation.kind());
            if (service != null && completed != Completion.NEVER) {
                service.completed(invoked, completed, operation.isServed());
            }
            if (acknowledges) {
                stallNanos = stallUntil(Math.min(completed, endNanos));
                outageNanos = outageUntil(Math.min(completed, endNanos));
            }
        }

        boolean isActive() {
            return toNanos == endNanos;
        }

        void followed(long nowNanos) {
            if (!isActive()) {
                followedNanos = Math.min(followedNanos, nowNanos);
                services.values().forEach(service -> service.interrupted(nowNanos));
            }
        }

        long stallUntil(long nowNanos) {
            return Math.max(stallNanos, Math.min(nowNanos, followedNanos) - silentSinceNanos());
        }

        long outageUntil(long nowNanos) {
            return silentSinceNanos() < followedNanos
                    ? Math.max(outageNanos, nowNanos - silentSinceNanos())
                    : outageNanos;
        }

        private long silentSinceNanos() {
            return Math.max(acknowledgedNanos, fault.fromNanos());
        }
    }

    private Map<String, Window.Counts> noCounts() {
        Map<String, Window.Counts> counts = new LinkedHashMap<>();
        kinds.all().forEach(kind -> counts.put(kind, new Window.Counts(0, 0, 0, 0)));
        return counts;
    }

    private static void count(Map<String, Window.Counts> counts, Completion operation, boolean withOutcome) {
        Outcome outcome = withOutcome ? operation.outcome() : null;
        counts.computeIfPresent(
                operation.kind(),
                (kind, sum) -> new Window.Counts(
                        sum.invocations() + 1,
                        sum.oks() + (outcome == Outcome.OK ? 1 : 0),
                        sum.fails() + (outcome == Outcome.FAIL ? 1 : 0),
                        sum.infos() + (outcome == Outcome.INFO ? 1 : 0)));
    }
}
