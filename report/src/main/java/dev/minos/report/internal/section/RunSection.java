package dev.minos.report.internal.section;

import dev.minos.checker.measure.ReadStaleness;
import dev.minos.history.Operation;
import dev.minos.report.internal.anomaly.WhySection;
import dev.minos.report.internal.data.OperationGroups;
import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.data.Traffic;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.Page;
import dev.minos.report.internal.html.StoredText;
import dev.minos.report.internal.timeline.TimelineSection;
import dev.minos.report.internal.timeline.Witnesses;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.mode.Figures;
import dev.minos.scenario.internal.judge.rule.MissedClients;
import dev.minos.scenario.internal.judge.service.Availability;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.record.log.NodeLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** One run on the page: what was found, why, what it cost, what was done to the cluster, and the charts. */
public final class RunSection {
    /** The nodes' logs may take one of this many parts of a run's room. */
    private static final int LOGS_PART = 10;

    private final Run run;
    private final OperationGroups kinds;
    private final Traffic traffic;
    private final Availability availability;
    private final RunOverview overview;
    private final List<ReadStaleness> staleness;
    private final List<String> warnings;
    private final Markup story;

    public RunSection(Run run) throws IOException {
        warnings = run.warnings();
        story = StorySection.of(run);
        this.run = run;
        availability =
                run.recorded() == null ? Availability.NONE : run.recorded().availability();
        kinds = OperationGroups.of(run);
        staleness = StalenessSection.measure(run);
        traffic = Traffic.of(kinds, run.faults(), run.startNanos(), run.servedUntilNanos());
        overview = new RunOverview(
                run.anchor(),
                run.info(),
                run.judgement(),
                ModeFigures.of(traffic, staleness, availability),
                warning(run));
    }

    private static String warning(Run run) {
        long recorded = run.judgement().recorded().operations();
        if (run.history().size() < recorded) {
            return "The file history.jsonl is incomplete: it has "
                    + Formats.count(run.history().size()) + " of at least " + Formats.count(recorded, "operation")
                    + ". The charts and tables show only those, and may contradict the verdict.";
        }
        return run.judgement().conclusion() == Conclusion.EXPECTED
                ? MissedClients.warning(run.faults(), run.info().nodes(), run.history(), run.servedUntilNanos())
                : "";
    }

    public RunOverview overview() {
        return overview;
    }

    Traffic traffic() {
        return traffic;
    }

    public String chartData(int roomBytes) throws IOException {
        return ChartData.of(run, kinds, staleness, availability, logs(roomBytes / LOGS_PART), roomBytes);
    }

    /** Returns the logs in about so many bytes. Each keeps the lines around the drawn operations, and first around its own. */
    private List<NodeLog> logs(int bytes) throws IOException {
        RecordedRun recorded = run.recorded();
        List<Operation> cited = new WhySection(run).cited();
        List<NodeLog> logs = new ArrayList<>();
        for (String node : run.info().nodes()) {
            List<Long> moments = cited.stream()
                    .sorted(Comparator.comparing(op -> !node.equals(op.node())))
                    .flatMap(op -> Stream.of(op.invokedNanos(), op.completedNanos()))
                    .filter(nanos -> nanos >= 0)
                    .toList();
            if (recorded != null) {
                logs.add(recorded.log(node, moments)
                        .shortened(moments, bytes / run.info().nodes().size()));
            }
        }
        return logs;
    }

    public Markup timeline(int roomBytes) throws IOException {
        return new TimelineSection(run, kinds, Witnesses.of(run), staleness).markup(roomBytes);
    }

    /** Returns the section for a page of this run only, whose top has the verdict and the comparison of read modes. */
    public Markup alone(Markup timeline, Markup messages) {
        return Markup.of(
                "<article class=\"run\" id=\"{}\"><h2>Scenario {}</h2>{}{}</article>\n",
                run.anchor(),
                overview.name(),
                description(),
                body(timeline, messages));
    }

    /**
     * Returns a section that can be opened. It starts open if the run has a violation or a warning, or the testbed
     * failed.
     */
    public Markup inSuite(Markup timeline, Markup messages) throws IOException {
        Conclusion outcome = run.judgement().conclusion();
        return Markup.of(
                """
                <article class="run" id="{}"><details class="scenario"{}>
                <summary><h2>{}</h2> <span class="badge badge-{}"><span aria-hidden="true">{}</span> {}</span>{}</summary>
                {}{}<ul class="sentences">{}</ul>{}{}{}</details></article>
                """,
                run.anchor(),
                outcome == Conclusion.VIOLATED || outcome == Conclusion.FAILED || !warnings.isEmpty() ? " open" : "",
                overview.name(),
                outcome.text(),
                Formats.mark(outcome),
                Formats.outcome(outcome),
                description(),
                Markup.when(
                        !overview.isAsExpected(),
                        Markup.of(
                                "<p><bdi>{}</bdi></p>",
                                StoredText.sentence(run.judgement().sentence(), 600))),
                overview.basis(),
                VerdictMarkup.sentences(run.info(), run.judgement()),
                NodesSection.of(run),
                new ModeComparison(List.of(overview)).markup(),
                body(timeline, messages));
    }

    private Markup description() {
        String text = run.info().description();
        return Markup.when(
                !text.isEmpty(), Markup.of("<span class=\"description\">{}</span>", Formats.visible(text, 1000)));
    }

    /** Returns the parts that have content, after links to them. */
    private Markup body(Markup timeline, Markup messages) {
        Markup findings = new FindingsSection(run.judgement(), warnings).markup();
        if (run.lacksFiles()) {
            return findings;
        }
        Map<String, Markup> parts = new LinkedHashMap<>();
        parts.put("Findings", findings);
        parts.put("Story", story);
        parts.put("Figures", figures());
        parts.put("Anomalies", new WhySection(run).markup());
        parts.put("Timeline", timeline);
        parts.put("Messages", messages);
        parts.put("Charts", charts());
        parts.put("Operations", new NumbersSection(traffic, availability, SaturationNote.of(run.judgement())).markup());
        parts.put("Staleness", new StalenessSection(staleness).markup());
        parts.put("Measures", new MeasuresSection(run).markup());
        parts.put(
                "Faults",
                new FaultsSection(run.faults(), run.judgement().recorded().windows()).markup());
        parts.put("Checks", new ChecksSection(run.judgement()).markup());
        parts.put("Details", facts());
        parts.values().removeIf(part -> part.html().isEmpty());
        List<Markup> links = new ArrayList<>();
        List<Markup> targets = new ArrayList<>();
        parts.forEach((name, part) -> {
            // An anchor has no underscore, so this is never the id of another scenario.
            String id = run.anchor() + "_" + name.toLowerCase(Locale.ROOT);
            links.add(Markup.of("<a href=\"#{}\">{}</a>", id, name));
            targets.add(Markup.of("<div id=\"{}\">{}</div>", id, part));
        });
        return Markup.of("<nav class=\"parts\" aria-label=\"Parts of {}\">{}</nav>{}", overview.name(), links, targets);
    }

    /**
     * Returns the figures of the run. The system's own figures come first, because limits such as that on messages per
     * operation judge them.
     */
    private Markup figures() {
        Map<String, String> rows = new LinkedHashMap<>();
        addFigures(rows, run.judgement().conditions().figures(), "");
        List<ModeResult> modes = run.judgement().modes().stream()
                .filter(mode -> !mode.figures().isEmpty())
                .toList();
        modes.forEach(mode -> addFigures(rows, mode.figures(), modes.size() > 1 ? " (" + mode.mode() + ")" : ""));
        return Markup.when(!rows.isEmpty(), Page.facts("Figures", rows));
    }

    private static void addFigures(Map<String, String> rows, Map<String, ? extends Number> figures, String suffix) {
        Figures.groups(figures)
                .forEach((name, values) -> rows.put(
                        Formats.visible(name.replace("msgs-per-op", "messages per operation") + suffix, 100),
                        String.join(", ", values)));
    }

    private Markup charts() {
        if (run.history().size() == 0) {
            return Markup.of("<p class=\"empty\">The history has no operations: there is nothing to chart.</p>");
        }
        return Markup.of("""
                <section class="charts-section"><h3>Charts</h3>
                <p class="hint">Shaded: a fault was active. Hatched: warm-up and final reads. Drag to zoom in, double-click to
                zoom out. Click a point in the latency chart to inspect that operation.</p>{}
                <div class="charts" data-run="{}"></div></section>
                """, SaturationNote.of(run.judgement()), run.anchor());
    }

    private Markup facts() {
        RunInfo info = run.info();
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("started", Formats.date(info.started()));
        facts.put("duration", info.millis() == 0 ? "" : Formats.duration(info.millis() * 1_000_000));
        facts.put("seed", info.seed());
        facts.put("system under test", info.system());
        facts.put("workload", info.workload());
        facts.put("nodes", String.join(", ", info.nodes()));
        facts.put(
                "earlier scenarios on this cluster",
                String.join(", ", run.judgement().recorded().conditions().earlierScenarios()));
        facts.put("clients", info.clients() == 0 ? "" : Formats.count(info.clients()));
        int load = info.json().path("loadPercent").asInt();
        facts.put("mean load", load == 0 ? "" : load + " % of the scenario's rates");
        facts.put("network", info.network());
        // Older releases did not record how many operations the clients began.
        facts.put(
                "operations",
                load == 0 ? "" : Formats.count(run.judgement().recorded().operations()));
        facts.put(
                "operations with the final checks", Formats.count(run.history().size()));
        facts.put("Minos", info.version());
        facts.put("Java", info.java());
        facts.put("command", info.command());
        return Page.facts("Run details", facts);
    }
}
