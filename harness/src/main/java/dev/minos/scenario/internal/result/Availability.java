package dev.minos.scenario.internal.result;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.Fault;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.promise.WatchPromise;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.verdict.SustainedService;
import dev.minos.system.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The share of time in which each mode of a run was served, as docs/design/measures.md defines it, and its latency.
 * Operations without a mode count as {@link Workload#WRITE}. Not modified once it is read.
 *
 * <p>It reads the lines of {@code history.jsonl} itself: a {@code History} keeps only the node that responded, and
 * not the one to which the client sent its request.
 */
public final class Availability {
    /** How long service must last after a fault to count as sustained. */
    public static final long SUSTAINED_NANOS = SustainedService.HOLD_NANOS;

    /** Of no run: it has no modes. */
    public static final Availability NONE = new Availability(List.of(), List.of(), 0, 0);

    /**
     * Lives as long as the result whose directory is its key, since the verdict, the table, the pages and the JSON of
     * a suite all ask for it. It is no component of {@link RunResult}, because a page is written from a directory alone.
     */
    private static final Map<Path, Kept> KEPT = Collections.synchronizedMap(new WeakHashMap<>());

    private final List<String> nodes;
    private final List<FaultPhase> faults;
    private final long begunNanos;
    private final long endNanos;
    /** The faults without the time of their injection and healing. */
    private final List<FaultPhase> certain = new ArrayList<>();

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
     * Times summed over nodes.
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

        /** Rounded down to one decimal, so that 100 means no outage; negative if nothing was observed. */
        public double percent() {
            return observedNanos == 0 ? -1 : Math.floor((double) servedNanos / observedNanos * 1000) / 10;
        }

        /** The percentage, or why there is none. */
        public String text(Scope scope) {
            return observedNanos > 0
                    ? (percent() + " %").replace(".0 ", " ")
                    : wholeNanos > 0 ? "no client" : scope.absent;
        }
    }

    /**
     * What the clients of one mode got at one node. Every share is a part of this one timeline.
     *
     * @param servedIn the faults during which a request was sent and then served
     * @param silentIn the faults that count as an outage from start to end
     */
    private record Service(Outages outages, Set<FaultPhase> servedIn, List<FaultPhase> silentIn) {
        long servedNanos(long from, long to) {
            long served = outages.servedNanos(from, to);
            for (FaultPhase phase : silentIn) {
                if (phase.fromNanos() < to && from < phase.toNanos()) {
                    served -= outages.servedNanos(Math.max(from, phase.fromNanos()), Math.min(to, phase.toNanos()));
                }
            }
            return served;
        }
    }

    private record Invocation(String mode, String node, Service service, long nanos) {
        void failed() {
            service.outages.failed();
        }

        void succeeded(long completedNanos, String responder, List<FaultPhase> phases) {
            for (FaultPhase phase : phases) {
                // Only the testbed's clients can follow a redirect across a partition.
                if (phase.covers(completedNanos) && phase.separates(node, responder)) {
                    failed();
                    return;
                }
                if (phase.covers(completedNanos) && phase.covers(nanos)) {
                    service.servedIn.add(phase);
                }
            }
            service.outages.succeeded(nanos, completedNanos);
        }
    }

    private record Kept(List<String> stamp, Availability availability) {}

    private Availability(List<String> nodes, List<FaultPhase> faults, long begunNanos, long endNanos) {
        this.nodes = nodes;
        this.faults = faults;
        this.begunNanos = begunNanos;
        this.endNanos = endNanos;
    }

    /** Of a run directory of any release. A file that is absent counts as empty. */
    public static Availability read(Path directory) throws IOException {
        RunDirectory files = new RunDirectory(directory);
        List<String> stamp = stamp(files);
        synchronized (KEPT) {
            for (Kept kept : KEPT.values()) {
                if (kept.stamp.equals(stamp)) {
                    return kept.availability;
                }
            }
        }
        RunInfo run = RunInfo.read(directory);
        List<FaultWindow> certain = FaultWindow.certain(files.faults());
        // A partition has sides only while it is complete, but a node is still away while it restarts.
        List<FaultWindow> active = Stream.concat(
                        certain.stream().filter(one -> Fault.cutsLinks(one.fault())),
                        FaultWindow.read(files.faults(), Long.MAX_VALUE).stream()
                                .filter(one -> !Fault.cutsLinks(one.fault())))
                .toList();
        List<FaultPhase> phases = FaultPhase.of(active, run.nodes());
        long ended = run.endedNanos() > 0 ? run.endedNanos() : Long.MAX_VALUE;
        Availability read = new Availability(run.nodes(), phases, run.begunNanos(), ended);
        read.certain.addAll(FaultPhase.of(certain, run.nodes()));
        Map<String, Invocation> pending = new HashMap<>();
        RunFiles.lines(files.history(), event -> read.add(event, pending));
        pending.values().forEach(Invocation::failed);
        read.nodes.forEach(read::findSilence);
        return read;
    }

    /** Clients that wait in one mode send no request of another, so a node with any outage must show that it serves. */
    private void findSilence(String node) {
        List<Service> services = byModeAndNode.values().stream()
                .flatMap(byNode -> Stream.ofNullable(byNode.get(node)))
                .toList();
        for (FaultPhase phase : certain) {
            long to = Math.min(phase.toNanos(), endNanos);
            if (to - phase.fromNanos() >= Outages.PATIENCE_NANOS
                    && services.stream().anyMatch(one -> one.outages.anyDuring(phase.fromNanos(), to))) {
                services.stream().filter(one -> !one.servedIn.contains(phase)).forEach(one -> one.silentIn.add(phase));
            }
        }
    }

    /**
     * Of a run that has just ended, whose verdict must neither wait nor fail: {@link #NONE} if it was endless, with a
     * history of any length, or if its files cannot be read.
     */
    public static Availability of(RunResult result) {
        if (result.scenario().timing().endless()) {
            return NONE;
        }
        try {
            Kept kept = new Kept(stamp(new RunDirectory(result.directory())), read(result.directory()));
            KEPT.put(result.directory(), kept);
            return kept.availability;
        } catch (IOException e) {
            return NONE;
        }
    }

    /** Changes when one of the files that are read does. */
    private static List<String> stamp(RunDirectory files) {
        return Stream.of(files.run(), files.faults(), files.history())
                .map(Path::toFile)
                .map(file -> file.getAbsolutePath() + " " + file.length() + " " + file.lastModified())
                .toList();
    }

    /** Of a history without the files of a run, whose operations count for the node that it names, if any. */
    public static Availability of(History history, IntFunction<String> mode) {
        List<Integer> all = IntStream.range(0, history.size()).boxed().toList();
        List<String> nodes = all.stream()
                .map(i -> String.valueOf(history.node(i)))
                .distinct()
                .toList();
        Availability of = new Availability(nodes, List.of(), 0, Long.MAX_VALUE);
        List<Invocation> requests = all.stream()
                .map(i -> of.invoke(mode.apply(i), String.valueOf(history.node(i)), history.invokedNanos(i)))
                .toList();
        for (int i :
                all.stream().sorted(Comparator.comparingInt(history::ended)).toList()) {
            boolean served =
                    history.outcome(i) == Outcome.OK || history.refused(i) || Reply.MISMATCH.equals(history.error(i));
            of.lastNanos = Math.max(of.lastNanos, history.completedNanos(i));
            if (served) {
                requests.get(i).succeeded(history.completedNanos(i), "", List.of());
            } else {
                requests.get(i).failed();
            }
        }
        return of;
    }

    private Invocation invoke(String mode, String node, long nanos) {
        Service service = byModeAndNode
                .computeIfAbsent(mode, first -> new HashMap<>())
                .computeIfAbsent(node, first -> new Service(new Outages(nanos), new HashSet<>(), new ArrayList<>()));
        return new Invocation(mode, node, service, nanos);
    }

    private void add(JsonNode event, Map<String, Invocation> pending) {
        long nanos = event.path("time").asLong();
        lastNanos = Math.max(lastNanos, nanos);
        String process = event.path("process").asText();
        String type = event.path("type").asText();
        // A watcher moves on from a node that fails, and so never sees it recover.
        if (type.equals("invoke")
                && nanos < endNanos
                && !event.path("f").asText().equals(WatchPromise.WATCH)) {
            String mode = event.path("mode").asText(Workload.WRITE);
            pending.put(process, invoke(mode, event.path("node").asText(), nanos));
            return;
        }
        Invocation request = pending.remove(process);
        if (request == null) {
            return;
        }
        if (type.equals("ok") || event.path("error").asText().equals(Reply.MISMATCH)) {
            request.succeeded(nanos, event.path("node").asText(), certain);
            latencyMicros
                    .computeIfAbsent(request.mode, first -> new Histogram(2))
                    .recordValue(Math.max(0, nanos - request.nanos) / 1000);
        } else {
            request.failed();
        }
    }

    public Set<String> modes() {
        return byModeAndNode.keySet();
    }

    public Share share(String mode, Scope scope) {
        if (scope == Scope.OVERALL) {
            return between(mode, begunNanos, endNanos);
        }
        Share sum = Share.NONE;
        for (FaultPhase phase : faults) {
            Collection<String> at =
                    scope == Scope.FAULTS ? nodes : scope == Scope.MAJORITY ? phase.majority() : phase.minority();
            sum = sum.plus(share(mode, at, phase.fromNanos(), phase.toNanos()));
        }
        return sum;
    }

    /** At all nodes, between two times of the run's clock. */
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

    /** Of the successful requests of all these runs, accurate to 1 %; negative if there is none. */
    public static double latencyMillis(List<Availability> runs, String mode, double percentile) {
        Histogram micros = new Histogram(2);
        runs.stream()
                .flatMap(run -> Stream.ofNullable(run.latencyMicros.get(mode)))
                .forEach(micros::add);
        return micros.getTotalCount() == 0 ? -1 : micros.getValueAtPercentile(percentile) / 1e3;
    }

    /** Adds the field {@code availability} of {@code verdict.json}. */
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
