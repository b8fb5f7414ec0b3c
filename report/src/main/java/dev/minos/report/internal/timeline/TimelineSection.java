package dev.minos.report.internal.timeline;

import dev.minos.checker.internal.text.Excerpts;
import dev.minos.checker.measure.ReadStaleness;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.report.internal.anomaly.OperationText;
import dev.minos.report.internal.anomaly.TransactionSteps;
import dev.minos.report.internal.anomaly.WhySection;
import dev.minos.report.internal.data.OperationGroups;
import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.PackedJson;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The timeline of one history, with the data that {@code timeline-data.js} reads. Times are microseconds, or -1 if unknown. */
public final class TimelineSection {
    /** The size limit for all timelines of a page together. */
    public static final int ROOM_BYTES = 5_000_000;

    private static final int MAX_OPERATIONS = 200_000;
    private static final int LONG_TEXT = 160;
    private static final Set<String> WRITES = Set.of(Operation.WRITE, Operation.CAS, Operation.DELETE);

    private final Run run;
    private final History history;
    private final OperationGroups kinds;
    private final List<Witnesses> witnesses;
    /** For each anomaly, the roles of its operations by their index. */
    private final List<Map<Integer, String>> anomalies;

    private final List<ReadStaleness> staleness;
    /** The age of each stale read by its index; 0 if it is unknown. */
    private final Map<Integer, Long> ageMicros = new HashMap<>();

    private final Map<@Nullable Object, String> keyNames = new HashMap<>();
    private final Map<String, Integer> nameUses = new HashMap<>();

    private record Key(int id, @Nullable String name, int total, int before, int size) {}

    private record Mode(String name, boolean violated, Map<Integer, int[]> orders) {}

    private record Fault(long from, long to, String name) {}

    /** @param staleness the staleness of each mode for which it was measured */
    public TimelineSection(Run run, OperationGroups kinds, List<Witnesses> witnesses, List<ReadStaleness> staleness) {
        this.staleness = List.copyOf(staleness);
        for (ReadStaleness reads : staleness) {
            IntStream.range(0, reads.size())
                    .filter(read -> reads.versionsMissed(read) > 0)
                    .forEach(read -> ageMicros.put(reads.index(read), Math.max(0, reads.staleNanos(read) / 1000)));
        }
        this.run = run;
        this.kinds = kinds;
        this.witnesses = List.copyOf(witnesses);
        history = run.history();
        anomalies = run.verdicts().stream()
                .flatMap(mode -> Violation.of(mode).stream())
                .map(violation -> violation.operations().stream()
                        .distinct()
                        .collect(Collectors.toMap(
                                index -> index,
                                index -> text(violation.roleOf(index).text()))))
                .toList();
    }

    /** Returns the section, which is empty for a history without operations. */
    public Markup markup(int roomBytes) {
        Set<Integer> cited =
                anomalies.stream().flatMap(roles -> roles.keySet().stream()).collect(Collectors.toSet());
        int limit = Math.min(history.size(), MAX_OPERATIONS);
        while (limit > 0) {
            List<KeyExcerpt> keys = firstAnomalyFirst(KeyExcerpt.of(history, cited, limit));
            String data = PackedJson.of(data(keys));
            if (data.length() <= roomBytes) {
                return Markup.of(
                        """
                        <section class="timeline" id="{}_keys" data-of="{}"><h3>Timeline</h3><p class="hint">{} {}</p>
                        <div hidden data-packed="{}"></div></section>
                        """, run.anchor(), run.anchor(), extent(keys, roomBytes) + finalChecks(), scale(), data);
            }
            limit = (int) (0.9 * limit * roomBytes / data.length());
        }
        return Markup.when(
                history.size() > 0, Markup.of("<p class=\"hint\">The page has no room for this timeline.</p>"));
    }

    /** Moves the keys of the first anomaly to the front, because the timeline opens on the first key. */
    private List<KeyExcerpt> firstAnomalyFirst(List<KeyExcerpt> keys) {
        Set<Integer> cited =
                Set.copyOf(WhySection.first(run).map(Violation::operations).orElse(List.of()));
        Set<Integer> ofAnomaly = IntStream.range(0, history.size())
                .filter(i -> cited.contains(history.index(i)))
                .mapToObj(history::key)
                .collect(Collectors.toSet());
        return keys.stream()
                .sorted(Comparator.comparing(key -> !ofAnomaly.contains(key.key())))
                .toList();
    }

    private String finalChecks() {
        long stopped = run.info().endedNanos();
        long count = IntStream.range(0, history.size())
                .filter(i -> stopped > 0 && history.invokedNanos(i) >= stopped)
                .count();
        return count == 0
                ? ""
                : " That total includes " + Formats.count(count, "operation")
                        + " of the final checks, which the count in the terminal leaves out.";
    }

    private String scale() {
        if (!history.hasRealTime()) {
            return "This file orders only the operations of each process, so positions in different lanes cannot be compared.";
        }
        return run.timing().known()
                ? "In the lanes, order and overlap are exact, and distances are not to scale."
                : "It shows the order of events only.";
    }

    private String extent(List<KeyExcerpt> keys, int roomBytes) {
        int missing = history.size()
                - keys.stream().mapToInt(key -> key.operations().size()).sum();
        String all = Formats.count(history.size(), "operation");
        return missing == 0
                ? "The timeline has all " + all + ", one key at a time."
                : "The timeline is limited to %s operations and %s kB. It leaves out %s of %s: %s entirely and %s in part. The history file has them all."
                        .formatted(
                                Formats.count(MAX_OPERATIONS),
                                Formats.count(roomBytes / 1000),
                                Formats.count(missing),
                                all,
                                Formats.count(history.byKey().size() - keys.size(), "key"),
                                Formats.count(keys.stream()
                                        .filter(key -> !key.isWhole())
                                        .count()));
    }

    private Map<String, Object> data(List<KeyExcerpt> keys) {
        Set<Integer> whole =
                keys.stream().filter(KeyExcerpt::isWhole).map(KeyExcerpt::key).collect(Collectors.toSet());
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("keys", keys.stream().map(this::key).toList());
        data.put(
                "columns",
                columns(keys.stream().flatMap(key -> key.operations().stream()).toList()));
        data.put("kinds", kinds.labels().stream().map(TimelineSection::text).toList());
        data.put("modes", run.verdicts().stream().map(mode -> mode(mode, whole)).toList());
        data.put("anomalies", anomalies);
        data.put("marksStale", !staleness.isEmpty());
        data.put(
                "tolerated",
                run.verdicts().stream()
                        .filter(mode -> mode.verdict() == ModeResult.Word.VIOLATED)
                        .allMatch(mode -> WhySection.status(run, mode).isTolerated()));
        data.put("clients", run.info().clients());
        data.put("realTime", history.hasRealTime());
        data.put(
                "faults",
                run.faults().stream()
                        .filter(FaultSpan::wasActive)
                        .map(this::fault)
                        .toList());
        return data;
    }

    private Fault fault(FaultSpan fault) {
        return new Fault(micros(fault.fromNanos()), micros(fault.toNanos()), Formats.visible(fault.fault(), 60));
    }

    private Key key(KeyExcerpt key) {
        String name = key.key() == History.NONE ? null : name(history.keys().get(key.key()));
        return new Key(
                key.key(), name, key.total(), key.before(), key.operations().size());
    }

    /** Returns a unique name for a key. Different keys get different names, even {@code 1} and {@code "1"}. */
    private String name(@Nullable Object key) {
        return keyNames.computeIfAbsent(key, unnamed -> unique(Formats.key(unnamed)));
    }

    private String unique(String name) {
        int uses = nameUses.merge(name, 1, Integer::sum);
        return uses == 1 ? name : unique(name + " [" + uses + "]");
    }

    /**
     * Returns the data of a mode. Only a linearizable mode has orders: the order found for a weaker guarantee, such as
     * bounded staleness, is not a linearization.
     */
    private Mode mode(ModeResult mode, Set<Integer> keys) {
        Map<Integer, int[]> orders = witnesses.stream()
                .filter(found -> mode.verdict() == ModeResult.Word.LINEARIZABLE
                        && found.mode().equals(mode.mode()))
                .findFirst()
                .map(found -> found.orders(keys))
                .orElse(Map.of());
        return new Mode(text(mode.mode()), mode.verdict() == ModeResult.Word.VIOLATED, orders);
    }

    /**
     * Returns an array for each field of the operations. Some hold differences, which compress better than positions
     * and times.
     */
    private Map<String, Object> columns(List<Integer> rows) {
        Map<Integer, Excerpts> excerpts = rows.stream()
                .collect(Collectors.groupingBy(
                        history::key,
                        Collectors.collectingAndThen(
                                Collectors.toList(),
                                ofKey -> Formats.excerpts(
                                        ofKey.stream().map(history::operation), Formats.VALUE_LENGTH))));
        Map<String, Function<Integer, Object>> fields = new LinkedHashMap<>();
        fields.put("invoked", history::invoked);
        fields.put("indexShift", i -> history.index(i) - history.invoked(i));
        fields.put("span", i -> history.ended(i) == History.NEVER ? -1 : history.ended(i) - history.invoked(i));
        fields.put("time", i -> micros(history.invokedNanos(i)));
        fields.put(
                "took",
                i -> micros(history.completedNanos(i)) < 0
                        ? -1
                        : (history.completedNanos(i) - history.invokedNanos(i)) / 1000);
        fields.put("process", history::process);
        fields.put("kind", kinds::of);
        fields.put(
                "outcome",
                i -> history.refused(i) ? "refused" : history.outcome(i).label());
        fields.put(
                "label",
                i -> label(Objects.requireNonNull(excerpts.get(history.key(i))).in(history.operation(i))));
        fields.put("hashes", i -> hashes(history.operation(i)));
        fields.put("age", i -> ageMicros.getOrDefault(history.index(i), -1L));
        fields.put("mode", i -> text(history.mode(i)));
        fields.put("node", i -> text(history.node(i)));
        fields.put("error", i -> history.refused(i) ? "" : text(history.error(i)));
        fields.put("writes", i -> WRITES.contains(history.f(i)));
        fields.put("value", this::value);
        fields.put(
                "touches",
                i -> history.key(i) == History.NONE
                        ? TransactionSteps.keys(history.operation(i), this::name)
                        : List.of());
        Map<String, Object> columns = new LinkedHashMap<>();
        fields.forEach(
                (name, field) -> columns.put(name, rows.stream().map(field).iterator()));
        return columns;
    }

    /** Returns the hash of each text that a label may abridge, so that a reader can search for it. */
    private static List<Integer> hashes(Operation op) {
        return Stream.of(op.argument(), op.expected(), op.result(), op.actual())
                .filter(value -> value instanceof String text && text.length() > Formats.VALUE_LENGTH / 2)
                .map(Objects::hashCode)
                .toList();
    }

    private static String label(Operation op) {
        int limit = op.f().equals("txn") ? LONG_TEXT : Formats.VALUE_LENGTH;
        return op.refused() ? OperationText.label(op) : OperationText.what(op, limit);
    }

    /**
     * Returns the number of the value that was read or may have been written, or -1. The page compares these numbers,
     * because labels are abridged.
     */
    private int value(int i) {
        if (WRITES.contains(history.f(i))) {
            int written = history.f(i).equals(Operation.DELETE) ? Values.NULL : history.argument(i);
            return history.outcome(i) == Outcome.FAIL ? -1 : written;
        }
        return history.f(i).equals(Operation.READ) && history.outcome(i) == Outcome.OK ? history.result(i) : -1;
    }

    private long micros(long nanos) {
        return Math.floorDiv(run.timing().shown(nanos), 1000);
    }

    private static String text(@Nullable String text) {
        return text == null ? "" : Formats.visible(text, LONG_TEXT);
    }
}
