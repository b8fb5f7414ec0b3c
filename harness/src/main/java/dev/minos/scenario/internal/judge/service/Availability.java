package dev.minos.scenario.internal.judge.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.history.History;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.promise.WatchPromise;
import dev.minos.scenario.internal.record.timeline.FaultPeriod;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import dev.minos.scenario.internal.record.timeline.Served;
import dev.minos.scenario.internal.record.timeline.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The share of time in which each mode of a run was served, as docs/design/measures.md defines it, and its latency.
 * Operations without a mode count as {@link Workload#WRITE}. Instances are immutable.
 */
public final class Availability {
    /** How long service must last after a fault to count as sustained. */
    public static final long SUSTAINED_NANOS = SustainedService.HOLD_NANOS;

    /** The availability of a run that was not measured. It has no modes. */
    public static final Availability NONE = new Availability(List.of(), List.of(), new Interval(0, 0));

    private final List<String> nodes;
    private final List<Period> faults;
    private final long begunNanos;
    private final long endNanos;
    /** The fault periods without the time that injection and healing took. */
    private final List<Period> certain;

    private final Map<String, Map<String, Service>> byModeAndNode = new TreeMap<>();
    private final Map<String, Histogram> latencyMicros = new HashMap<>();
    private long lastNanos;

    /** The times and nodes that a share covers. */
    public enum Scope {
        OVERALL("overall", "overall", "–"),
        FAULTS("duringFaults", "during faults", "no fault"),
        MAJORITY("majoritySide", "majority side", "no such side"),
        MINORITY("minoritySide", "minority side", "no such side");

        private final String field;
        private final String absent;
        public final String title;

        Scope(String field, String title, String absent) {
            this.field = field;
            this.title = title;
            this.absent = absent;
        }
    }

    /**
     * The served, observed and total time of a mode, each summed over nodes.
     *
     * @param observedNanos the part of {@code wholeNanos} in which the node had a client of the mode
     */
    public record Share(long servedNanos, long observedNanos, long wholeNanos) {
        public static final Share NONE = new Share(0, 0, 0);

        public Share plus(Share other) {
            return new Share(
                    servedNanos + other.servedNanos,
                    observedNanos + other.observedNanos,
                    wholeNanos + other.wholeNanos);
        }

        /**
         * Returns the served percentage of the observed time, or -1 if nothing was observed. It is rounded down to one
         * decimal, so that 100 means no outage.
         */
        public double percent() {
            return observedNanos == 0 ? -1 : Math.floor((double) servedNanos / observedNanos * 1000) / 10;
        }

        /** Returns the percentage as text, or the reason why there is none. */
        public String text(Scope scope) {
            return observedNanos > 0
                    ? (percent() + " %").replace(".0 ", " ")
                    : wholeNanos > 0 ? "no client" : scope.absent;
        }
    }

    /**
     * The service that the clients of one mode got at one node. Every share is computed from it.
     *
     * @param servedIn the faults during which a request was sent and then served
     * @param silentIn the faults that count as an outage from start to end
     */
    private record Service(Outages outages, Set<Period> servedIn, List<Period> silentIn) {
        long servedNanos(long from, long to) {
            long served = outages.servedNanos(from, to);
            for (Period period : silentIn) {
                if (period.time.fromNanos() < to && from < period.time.toNanos()) {
                    served -= outages.servedNanos(
                            Math.max(from, period.time.fromNanos()), Math.min(to, period.time.toNanos()));
                }
            }
            return served;
        }
    }

    private record Invocation(int row, String mode, String node, Service service, long nanos) {
        void failed() {
            service.outages.failed();
        }

        void succeeded(long completedNanos, String responder, List<Period> periods) {
            for (Period period : periods) {
                // A redirect across a partition counts as a failure, because only the testbed's clients can follow it.
                if (period.time.covers(completedNanos) && period.sides.separate(node, responder)) {
                    failed();
                    return;
                }
                if (period.time.covers(completedNanos) && period.time.covers(nanos)) {
                    service.servedIn.add(period);
                }
            }
            service.outages.succeeded(nanos, completedNanos);
        }
    }

    /** A time with at least one active fault, and the sides into which its faults divided the nodes. */
    private record Period(Interval time, Topology.Sides sides) {}

    private Availability(List<String> nodes, List<FaultSpan> spans, Interval clients) {
        this.nodes = nodes;
        this.begunNanos = clients.fromNanos();
        this.endNanos = clients.toNanos();
        // A partition has sides only while it is complete, but a node is still away while it restarts.
        this.faults = periods(spans, fault -> fault.impact().silencesLinks() ? fault.certain() : fault.possible());
        this.certain = periods(spans, FaultSpan::certain);
    }

    private List<Period> periods(List<FaultSpan> spans, Function<FaultSpan, Interval> time) {
        List<FaultSpan> timed =
                spans.stream().map(fault -> fault.during(time.apply(fault))).toList();
        return FaultPeriod.of(timed, new Interval(Long.MIN_VALUE, Interval.OPEN)).stream()
                .filter(period -> !period.active().isEmpty())
                .map(period -> new Period(period.time(), period.topology(nodes).sides()))
                .toList();
    }

    /**
     * Measures a run. A watcher moves on from a node that fails and never sees it recover, so watches do not count.
     *
     * @param clients the time in which the clients ran; the final reads come after it
     */
    public static Availability of(History history, List<String> nodes, List<FaultSpan> faults, Interval clients) {
        Availability run = new Availability(nodes, faults, clients);
        run.count(
                history,
                i -> Objects.requireNonNullElse(history.mode(i), Workload.WRITE),
                i -> history.invokedNanos(i) < clients.toNanos()
                        && !history.f(i).equals(WatchPromise.WATCH));
        return run;
    }

    /**
     * Measures a history without the files of a run. Each operation counts for the node that it was sent to, if the
     * history names one.
     */
    public static Availability of(History history, IntFunction<String> mode) {
        List<String> nodes = IntStream.range(0, history.size())
                .mapToObj(i -> String.valueOf(history.askedNode(i)))
                .distinct()
                .toList();
        Availability alone = new Availability(nodes, List.of(), new Interval(0, Interval.OPEN));
        alone.count(history, mode, i -> true);
        return alone;
    }

    private void count(History history, IntFunction<String> mode, IntPredicate counts) {
        List<Invocation> requests = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            lastNanos = Math.max(lastNanos, Math.max(history.invokedNanos(i), history.completedNanos(i)));
            if (counts.test(i)) {
                requests.add(invoke(i, mode.apply(i), String.valueOf(history.askedNode(i)), history.invokedNanos(i)));
            }
        }
        requests.sort(Comparator.comparingInt(request -> history.ended(request.row)));
        for (Invocation request : requests) {
            if (Served.is(history, request.row)) {
                long nanos = history.completedNanos(request.row);
                request.succeeded(nanos, String.valueOf(history.node(request.row)), certain);
                latencyMicros
                        .computeIfAbsent(request.mode, first -> new Histogram(2))
                        .recordValue(Math.max(0, nanos - request.nanos) / 1000);
            } else {
                request.failed();
            }
        }
        nodes.forEach(this::findSilence);
    }

    /**
     * Finds the fault periods that count as an outage of a mode throughout. Clients that wait in one mode send no
     * request in another, so at a node with any outage, each mode must show that it was served.
     */
    private void findSilence(String node) {
        List<Service> services = byModeAndNode.values().stream()
                .flatMap(byNode -> Stream.ofNullable(byNode.get(node)))
                .toList();
        for (Period period : certain) {
            long to = Math.min(period.time.toNanos(), endNanos);
            if (to - period.time.fromNanos() >= Outages.PATIENCE_NANOS
                    && services.stream().anyMatch(one -> one.outages.anyDuring(period.time.fromNanos(), to))) {
                services.stream()
                        .filter(one -> !one.servedIn.contains(period))
                        .forEach(one -> one.silentIn.add(period));
            }
        }
    }

    private Invocation invoke(int row, String mode, String node, long nanos) {
        Service service = byModeAndNode
                .computeIfAbsent(mode, first -> new HashMap<>())
                .computeIfAbsent(node, first -> new Service(new Outages(nanos), new HashSet<>(), new ArrayList<>()));
        return new Invocation(row, mode, node, service, nanos);
    }

    public Set<String> modes() {
        return byModeAndNode.keySet();
    }

    public Share share(String mode, Scope scope) {
        if (scope == Scope.OVERALL) {
            return between(mode, begunNanos, endNanos);
        }
        Share sum = Share.NONE;
        for (Period period : faults) {
            Collection<String> at = scope == Scope.FAULTS
                    ? nodes
                    : scope == Scope.MAJORITY ? period.sides.majority() : period.sides.minority();
            sum = sum.plus(share(mode, at, period.time.fromNanos(), period.time.toNanos()));
        }
        return sum;
    }

    /** Returns the share of a mode at all nodes, between two times of the run's clock. */
    public Share between(String mode, long fromNanos, long toNanos) {
        return share(mode, nodes, fromNanos, toNanos);
    }

    private Share share(String mode, Collection<String> at, long from, long until) {
        long to = Math.max(from, Math.min(until, Math.min(endNanos, lastNanos)));
        Share sum = new Share(0, 0, at.size() * (to - from));
        for (String node : at) {
            Service service = byModeAndNode.getOrDefault(mode, Map.of()).get(node);
            if (service != null) {
                long observed = service.outages.observedNanos(from, to);
                sum = sum.plus(new Share(service.servedNanos(from, to), observed, 0));
            }
        }
        return sum;
    }

    /**
     * Returns a latency percentile of the mode's successful requests in all these runs, accurate to 1 %, or -1 if there
     * are none.
     */
    public static double latencyMillis(List<Availability> runs, String mode, double percentile) {
        Histogram micros = new Histogram(2);
        runs.stream()
                .flatMap(run -> Stream.ofNullable(run.latencyMicros.get(mode)))
                .forEach(micros::add);
        return micros.getTotalCount() == 0 ? -1 : micros.getValueAtPercentile(percentile) / 1e3;
    }

    /** Adds the field {@code availability} to {@code verdict.json}. */
    public void write(ObjectNode verdict) {
        ObjectNode all = verdict.putObject("availability");
        for (String mode : modes()) {
            ObjectNode json = all.putObject(mode);
            for (Scope scope : Scope.values()) {
                Share share = share(mode, scope);
                json.putObject(scope.field)
                        .put("percent", orNull(share.percent()))
                        .put("observedMillis", share.observedNanos / 1_000_000)
                        .put("wholeMillis", share.wholeNanos / 1_000_000);
            }
            json.put("p50Millis", orNull(latencyMillis(List.of(this), mode, 50)))
                    .put("p99Millis", orNull(latencyMillis(List.of(this), mode, 99)));
        }
    }

    private static @Nullable Double orNull(double value) {
        return value < 0 ? null : value;
    }
}
