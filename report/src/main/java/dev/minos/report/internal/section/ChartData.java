package dev.minos.report.internal.section;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.checker.measure.ReadStaleness;
import dev.minos.fault.Link;
import dev.minos.report.internal.data.Neighbours;
import dev.minos.report.internal.data.OperationGroups;
import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.data.Selection;
import dev.minos.report.internal.data.Series;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.StalenessBound;
import dev.minos.scenario.internal.judge.service.Availability;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.record.log.NodeLog;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.NodeSpan;
import dev.minos.scenario.internal.record.timeline.NodeTrack;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What {@code report.js} draws the charts of one run from, as JSON. Times are seconds, latencies milliseconds. */
public final class ChartData {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int COMMITS_SHOWN = 400;
    private static final int STALE_SHOWN = 1_500;

    /** Single operations that a page carries at most; more of them are slow to look through. */
    private static final int MOST_ROWS = 40_000;

    private static final int MOST_SAMPLED = 4_000;

    private final Run run;
    private final OperationGroups kinds;
    private final Series series;
    private final List<ReadStaleness> staleness;
    private final List<List<Integer>> violations;
    private final Availability availability;

    private record Node(String name, List<List<Object>> spans, List<List<Object>> commits) {}

    /** @param boundMillis null for a mode without a staleness bound */
    private record ReadMode(
            int kind, String summary, @Nullable Double boundMillis, String bound) {}

    private record Links(double slice, List<Lane> lanes) {}

    private record Lane(String name, List<@Nullable Number> rates) {}

    /** How many lines of a node's log are left out, and those that the page carries: seconds and text. */
    private record Log(int left, List<List<Object>> lines) {}

    private ChartData(
            Run run, OperationGroups kinds, Series series, List<ReadStaleness> staleness, Availability availability) {
        this.run = run;
        this.kinds = kinds;
        this.series = series;
        this.staleness = staleness;
        this.availability = availability;
        violations = violations(run);
    }

    /** Returns the JSON of a run's charts, which takes at most about {@code room} bytes in the page. */
    public static String of(
            Run run,
            OperationGroups kinds,
            List<ReadStaleness> staleness,
            Availability availability,
            List<NodeLog> logs,
            int room) {
        int perRow = OperationRows.bytesPerRow(kinds, run.timing());
        int rows = Math.min(MOST_ROWS, Math.max(200, room / perRow));
        Series series = Series.of(kinds, run.startNanos(), run.endNanos(), Math.min(MOST_SAMPLED, rows / 8));
        ChartData data = new ChartData(run, kinds, series, staleness, availability);
        String rest = text(data.fields(logs));
        Neighbours neighbours = new Neighbours(kinds.history());
        String operations = "";
        for (rows = Math.min(rows, Math.max(200, (room - bytes(rest)) / perRow)); ; rows = rows * 4 / 5) {
            Selection selection = Selection.of(kinds.history(), neighbours, data.violations, series.sample, rows);
            operations = text(OperationRows.of(kinds, run.timing(), selection));
            if (rows <= 200 || bytes(operations) + bytes(rest) <= room) {
                break;
            }
        }
        return rest.substring(0, rest.length() - 1) + ",\"ops\":" + operations + "}";
    }

    static String text(Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns how many bytes the JSON takes in a page. */
    static int bytes(String json) {
        return Markup.script(json).html().getBytes(StandardCharsets.UTF_8).length;
    }

    /** Returns, for each violation, the numbers of its operations in the history. */
    private static List<List<Integer>> violations(Run run) {
        Map<Integer, Integer> numbers = new HashMap<>();
        List<Violation> violations = run.judgement().modes().stream()
                .flatMap(mode -> Violation.of(mode).stream())
                .toList();
        violations.forEach(violation -> violation.operations().forEach(index -> numbers.put(index, -1)));
        for (int i = 0; i < run.history().size(); i++) {
            numbers.replace(run.history().index(i), i);
        }
        return violations.stream()
                .map(violation -> violation.operations().stream()
                        .map(index -> numbers.getOrDefault(index, -1))
                        .filter(i -> i >= 0)
                        .toList())
                .toList();
    }

    private Map<String, Object> fields(List<NodeLog> logs) {
        double perSecond = 1e9 / series.sliceNanos;
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("start", seconds(run.timing().shown(run.startNanos())));
        json.put("end", seconds(run.timing().shown(run.endNanos())));
        json.put("kinds", strings(kinds.labels()));
        json.put("slice", seconds(series.sliceNanos));
        json.put("slices", series.slices);
        json.put("offered", numbers(Arrays.stream(series.offered).mapToDouble(n -> rounded(n * perSecond))));
        json.put("answered", curves((kind, slice) -> rounded(series.answered[kind][slice] * perSecond)));
        json.put("unanswered", curves((kind, slice) -> rounded(series.unanswered[kind][slice] * perSecond)));
        json.put("availability", curves(this::served));
        json.put("median", curves((kind, slice) -> latency(series.median[kind][slice])));
        json.put("p99", curves((kind, slice) -> latency(series.p99[kind][slice])));
        json.put("stale", stale());
        json.put(
                "readModes",
                staleness.stream()
                        .filter(reads -> reads.mode() != null && kinds.names().contains(reads.mode()))
                        .map(this::readMode)
                        .toList());
        json.put(
                "faults",
                run.faults().stream()
                        .filter(FaultSpan::wasActive)
                        .map(ChartData::fault)
                        .toList());
        json.put("phases", run.phases().stream().map(ChartData::phase).toList());
        json.put("nodes", run.tracks().stream().map(ChartData::node).toList());
        json.put("links", links());
        json.put("logs", logs(logs));
        return json;
    }

    /** Returns one value for each kind and slice. */
    private List<List<@Nullable Number>> curves(ToDoubleBiFunction<Integer, Integer> value) {
        return IntStream.range(0, kinds.size())
                .mapToObj(kind -> numbers(
                        IntStream.range(0, series.slices).mapToDouble(slice -> value.applyAsDouble(kind, slice))))
                .toList();
    }

    private double served(int kind, int slice) {
        long from = run.startNanos() + slice * series.sliceNanos;
        return availability
                .between(kinds.names().get(kind), from, from + series.sliceNanos)
                .percent();
    }

    private static double latency(long nanos) {
        return nanos == 0 ? -1 : millis(nanos);
    }

    /**
     * Returns a row for each stale read: seconds, milliseconds, kind and versions missed. A mode gets no more rows than
     * are worth drawing.
     */
    private List<List<@Nullable Object>> stale() {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (ReadStaleness reads : staleness) {
            int kind = kinds.names().indexOf(String.valueOf(reads.mode()));
            int every = Math.max(1, reads.stale() / STALE_SHOWN);
            int worst = reads.worst();
            int seen = 0;
            for (int read = 0; read < reads.size() && kind >= 0; read++) {
                boolean shown = reads.versionsMissed(read) > 0 && (seen++ % every == 0 || read == worst);
                if (shown && reads.invokedNanos(read) >= 0) {
                    Number age = number(Math.max(0.001, millis(reads.staleNanos(read))));
                    rows.add(Arrays.asList(seconds(reads.invokedNanos(read)), age, kind, reads.versionsMissed(read)));
                }
            }
        }
        return rows;
    }

    private ReadMode readMode(ReadStaleness reads) {
        int kind = kinds.names().indexOf(reads.mode());
        ModeResult result = run.judgement().mode(kinds.names().get(kind));
        StalenessBound bound = result == null ? null : result.bound();
        String summary = (reads.stale() == 0 ? "none" : Formats.count(reads.stale())) + " of "
                + Formats.count(reads.size()) + " stale";
        if (bound == null) {
            return new ReadMode(kind, summary, null, reads.stale() == 0 ? "" : "no bound");
        }
        String status = bound.status() == StalenessBound.Status.HOLDS
                ? ""
                : " (" + bound.status().text() + ")";
        return new ReadMode(
                kind,
                summary,
                Math.max(0.001, millis(bound.limit().toNanos())),
                "bound " + RunInfo.seconds(bound.limit()) + status);
    }

    private static List<Object> fault(FaultSpan fault) {
        String name = Formats.visible(fault.fault(), 60);
        return List.of(
                seconds(fault.fromNanos()),
                seconds(fault.toNanos()),
                name,
                strings(fault.links().stream().map(Link::toString).toList()));
    }

    private static List<Object> phase(Run.Phase phase) {
        return List.of(seconds(phase.fromNanos()), seconds(phase.toNanos()), phase.name());
    }

    private static Node node(NodeTrack track) {
        List<NodeTrack.Commit> commits = track.commits();
        int every = Math.max(1, commits.size() / COMMITS_SHOWN);
        return new Node(
                Formats.visible(track.node(), 20),
                track.spans().stream().map(ChartData::span).toList(),
                IntStream.range(0, commits.size())
                        .filter(i -> i % every == 0 || i == commits.size() - 1)
                        .mapToObj(commits::get)
                        .map(commit -> List.<Object>of(seconds(commit.nanos()), commit.index()))
                        .toList());
    }

    private static List<Object> span(NodeSpan span) {
        List<Object> row = new ArrayList<>(List.of(
                seconds(span.fromNanos()),
                seconds(span.toNanos()),
                Formats.visible(span.role(), 20)
                        + (span.ready() || span.role().equals("candidate") ? "" : " (not ready)"),
                span.term()));
        if (span.leader() != null) {
            row.add(Formats.visible(span.leader(), 20));
        }
        return row;
    }

    private Links links() {
        List<Lane> lanes = new ArrayList<>();
        for (Map.Entry<String, long[]> lane : run.links().perSecond().entrySet()) {
            DoubleStream rates = Arrays.stream(lane.getValue()).asDoubleStream();
            lanes.add(new Lane(Formats.visible(lane.getKey(), 40), numbers(rates)));
        }
        return new Links(seconds(run.links().sliceNanos()), lanes);
    }

    private static Map<String, Log> logs(List<NodeLog> all) {
        Map<String, Log> logs = new LinkedHashMap<>();
        for (NodeLog log : all) {
            List<List<Object>> lines = log.lines().stream()
                    .map(line -> List.<Object>of(seconds(line.nanos()), StorySection.shown(line)))
                    .toList();
            logs.put(Formats.visible(log.node(), 20), new Log(log.left(), lines));
        }
        return logs;
    }

    static List<String> strings(Collection<String> strings) {
        return strings.stream()
                .map(text -> Formats.visible(text, Formats.VALUE_LENGTH))
                .toList();
    }

    private static List<@Nullable Number> numbers(DoubleStream values) {
        return values.<@Nullable Number>mapToObj(ChartData::number).toList();
    }

    /**
     * Returns a number in its shortest form, since numbers are most of the page. A whole number has no fraction, and a
     * missing value, which is negative, becomes null.
     */
    static @Nullable Number number(double value) {
        if (value < 0) {
            return null;
        }
        return value == Math.rint(value) ? (Number) (long) value : (Number) value;
    }

    private static double rounded(double value) {
        return Math.round(value * 10) / 10.0;
    }

    static double seconds(long nanos) {
        return Math.round(nanos / 1e5) / 1e4;
    }

    static double millis(long nanos) {
        return Math.round(nanos / 1e3) / 1e3;
    }
}
