package dev.minos.report.internal.history;

import dev.minos.checker.measure.ModeConsistency;
import dev.minos.checker.measure.ReadStaleness;
import dev.minos.history.History;
import dev.minos.report.internal.anomaly.ViolationFigure;
import dev.minos.report.internal.anomaly.WhySection;
import dev.minos.report.internal.data.OperationGroups;
import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.history.HistoryReport.CheckedHistory;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.Page;
import dev.minos.report.internal.html.StoredText;
import dev.minos.report.internal.section.ChartData;
import dev.minos.report.internal.section.MeasuresSection;
import dev.minos.report.internal.section.VerdictMarkup;
import dev.minos.report.internal.timeline.TimelineSection;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.service.Availability;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One history on the page. It shows only what the file contains: no faults or nodes, and times only if it has them. */
final class HistorySection {
    /** Curves of fewer operations, or of a shorter time, would be noise. */
    private static final int MIN_CHARTED_OPERATIONS = 100;

    private static final long MIN_CHARTED_NANOS = 500_000_000;
    private static final int MAX_CHARTED_GROUPS = 16;

    private final CheckedHistory checked;
    private final History history;
    private final Run run;
    private final OperationGroups groups;

    HistorySection(String anchor, CheckedHistory checked) {
        this.checked = checked;
        history = checked.history();
        run = Run.of(anchor, history, checked.verdict());
        groups = OperationGroups.byFunction(history);
    }

    /** Returns the verdict of each mode, and the warnings. */
    Markup summary() {
        return Markup.of(
                "{}<ul class=\"sentences\">{}</ul>{}",
                Markup.when(
                        checked.isOfRun(),
                        Markup.of(
                                "<p><bdi>{}</bdi></p>",
                                StoredText.sentence(checked.verdict().sentence(), 900))),
                checked.verdict().modes().stream().map(this::verdict).toList(),
                checked.warnings().stream()
                        .map(text -> Markup.of("<p class=\"warning\">Warning: {}</p>", Formats.visible(text, 600)))
                        .toList());
    }

    private Markup verdict(ModeResult mode) {
        String subject = mode.mode().isEmpty() ? "The history" : "";
        return Markup.of(
                "<li>{}{} {}{}</li>",
                subject,
                Markup.when(subject.isEmpty(), Markup.of("<code>{}</code>", Formats.visible(mode.mode(), 40))),
                predicate(mode),
                VerdictMarkup.details(mode));
    }

    private String predicate(ModeResult mode) {
        String expected = checked.isOfRun() ? " Expected: " + mode.expectation().text() + "." : "";
        ModeResult.Size size = mode.size();
        String guarantee = Objects.requireNonNullElse(
                mode.subject().level(), mode.subject().linearizability() ? "linearizable" : "valid");
        if (mode.verdict() == ModeResult.Word.VIOLATED) {
            String keys = size.keys() > 1 && size.violatedKeys() > 0
                    ? " on " + Formats.count(size.violatedKeys()) + " of " + Formats.count(size.keys(), "key")
                    : "";
            return "is not " + guarantee + keys + ". Anomalies: " + VerdictMarkup.anomalies(mode) + "." + expected;
        }
        if (mode.verdict().isGood()) {
            return "is " + guarantee + " (" + Formats.count(size.operations(), "operation") + ")." + expected;
        }
        String reason = Formats.visible(Objects.requireNonNullElse(mode.reason(), ""), 900);
        return "has an unknown verdict: " + reason + (reason.endsWith(".") ? "" : ".") + expected;
    }

    boolean canBeCharted() {
        return run.timing().known()
                && history.size() >= MIN_CHARTED_OPERATIONS
                && run.endNanos() - run.startNanos() >= MIN_CHARTED_NANOS
                && groups.size() <= MAX_CHARTED_GROUPS;
    }

    String chartData(int roomBytes) {
        return ChartData.of(
                run,
                groups,
                List.of(),
                Availability.of(run.history(), i -> groups.names().get(groups.of(i))),
                List.of(),
                roomBytes);
    }

    Markup timeline(int roomBytes) {
        // Only the check knows whether the history is one of registers, and how it is to be read.
        List<ReadStaleness> staleness = run.verdicts().stream()
                .flatMap(mode -> Stream.ofNullable(mode.measures()))
                .map(ModeConsistency::staleness)
                .toList();
        return new TimelineSection(run, groups, checked.witnesses(), staleness).markup(roomBytes);
    }

    Markup withCharts(Markup timeline) {
        return markup(timeline, Markup.of("""
                <section class="charts-section"><h3>Throughput and latency</h3>
                <p class="hint">Drag to zoom in, double-click to zoom out. Click a point in the latency chart
                to inspect that operation. A failed compare-and-set counts as a success only if the history
                marks it as a mismatch.</p>
                <div class="charts" data-run="{}"></div></section>
                """, run.anchor()));
    }

    Markup withoutCharts(Markup timeline) {
        return markup(timeline, Markup.NONE);
    }

    /** Returns the first anomaly in words, for a page that has no room left. */
    Markup brief() {
        return Markup.of(
                "{}<p class=\"hint\">The page has reached its size limit. Check this file separately for details.</p>",
                checked.verdict().modes().stream()
                        .flatMap(mode -> Violation.of(mode).stream())
                        .limit(1)
                        .map(violation -> Markup.of("<p>{}</p>", ViolationFigure.caption(violation)))
                        .toList());
    }

    private Markup markup(Markup timeline, Markup charts) {
        return Markup.of(
                "{}{}{}{}{}{}{}{}",
                new WhySection(run).markup(),
                figures(),
                notes(),
                timeline,
                charts,
                new OutcomeTable(groups, run.timing()).markup(),
                new MeasuresSection(run).markup(),
                facts());
    }

    private Markup figures() {
        Map<String, String> figures = new LinkedHashMap<>();
        checked.figures().forEach((name, value) -> figures.put(Formats.visible(name, 100), value.toString()));
        return Markup.when(!figures.isEmpty(), Page.facts("Figures", figures));
    }

    private Markup notes() {
        List<Markup> notes = checked.notes().stream()
                .map(note -> Markup.of("<li><bdi>{}</bdi></li>", Formats.visible(note, 900)))
                .toList();
        return Markup.when(
                !notes.isEmpty(), Markup.of("<section class=\"notes\"><h3>Notes</h3><ul>{}</ul></section>", notes));
    }

    private Markup facts() {
        long keys = IntStream.range(0, history.size())
                .map(history::key)
                .filter(key -> key != History.NONE)
                .distinct()
                .count();
        long processes = IntStream.range(0, history.size())
                .map(history::process)
                .distinct()
                .count();
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("format", checked.format());
        facts.put("model", checked.model());
        facts.put("operations", Formats.count(history.size()));
        facts.put("processes", Formats.count(processes));
        facts.put("keys", keys > 0 ? Formats.count(keys) : "");
        if (run.timing().known()) {
            facts.put("duration", Formats.duration(run.endNanos() - run.startNanos()));
        }
        return Page.facts("History details", facts);
    }
}
