package dev.minos.report.internal.section;

import dev.minos.report.internal.data.OperationGroups;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.service.Availability;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The table that compares the read modes over one run or over all runs of a suite: consistency, latency, availability. */
public final class ModeComparison {
    private static final Comparator<ModeStatus> IMPORTANCE =
            Comparator.comparing(ModeStatus::kind).thenComparing(ModeStatus::label);

    private final List<RunOverview> runs;

    public ModeComparison(List<RunOverview> runs) {
        this.runs = List.copyOf(runs);
    }

    /** Returns a mode's figures for all runs together. */
    public ModeFigures figures(String mode) {
        return ModeFigures.merge(runs.stream()
                .flatMap(run -> Stream.ofNullable(run.figures().get(mode)))
                .toList());
    }

    /** Returns the table, or nothing if no mode has a verdict. */
    public Markup markup() {
        List<String> modes = RunOverview.modes(runs);
        if (modes.isEmpty()) {
            return Markup.NONE;
        }
        List<Markup> rows = new ArrayList<>();
        modes.forEach(mode ->
                rows.add(row(Markup.of("<code>{}</code>", Formats.visible(mode, 40)), observed(mode), mode)));
        ModeFigures writes = figures(OperationGroups.WRITE);
        if (writes.all().invoked() > 0 && !modes.contains(OperationGroups.WRITE)) {
            rows.add(row(Markup.of("writes"), Markup.of("–"), OperationGroups.WRITE));
        }
        return Markup.of("""
                <div class="scroll" tabindex="0" role="group" aria-label="Comparison of read modes"><table class="comparison">
                <thead><tr><th scope="col">mode</th><th scope="col">guarantee observed</th>{}</tr></thead>
                <tbody>{}</tbody></table></div>{}{}
                """, headings(), rows, legend(modes), SaturationNote.of(runs));
    }

    private boolean measuresStaleness() {
        return runs.stream().flatMap(run -> run.figures().values().stream()).anyMatch(one -> one.reads() > 0);
    }

    /** Returns the scopes of availability that occurred in some run. */
    private List<Availability.Scope> scopes() {
        return Stream.of(Availability.Scope.values())
                .filter(scope -> scope == Availability.Scope.OVERALL
                        || runs.stream()
                                .flatMap(run -> run.figures().values().stream())
                                .anyMatch(figures -> figures.availability(scope).wholeNanos() > 0))
                .toList();
    }

    private List<Markup> headings() {
        List<Markup> headings = new ArrayList<>();
        if (measuresStaleness()) {
            headings.add(Terms.STALE_READS);
            headings.add(Terms.AGE);
            headings.add(Terms.MAX_STALENESS);
        }
        headings.addAll(List.of(Terms.P50, Terms.P99));
        scopes().forEach(scope -> headings.add(
                Terms.AVAILABILITIES.get(List.of(Availability.Scope.values()).indexOf(scope))));
        return headings;
    }

    private Markup legend(List<String> modes) {
        boolean tolerated = runs.stream()
                .flatMap(run -> modes.stream().flatMap(mode -> run.finding(mode).stream()))
                .anyMatch(finding -> finding.kind().isTolerated());
        return Markup.of(
                "<p class=\"note\">{}Availability is the share of time in which a node served a mode, averaged over the nodes with clients: 66.6 % while one of three is away. A redirect across a partition counts as a failure.{}</p>",
                tolerated ? "◇ marks a violation that the scenario expects or allows; it is not a failure. " : "",
                modes.stream().map(this::boundSource).toList());
    }

    /** Returns the most important finding, then the others, each with the number of its scenarios. */
    private Markup observed(String mode) {
        Map<ModeStatus, List<String>> scenarios = new TreeMap<>(IMPORTANCE);
        for (RunOverview run : runs) {
            run.finding(mode)
                    .ifPresent(finding -> scenarios
                            .computeIfAbsent(finding, unused -> new ArrayList<>())
                            .add(run.name()));
        }
        List<Markup> lines = new ArrayList<>();
        scenarios.forEach((finding, names) -> {
            String note = finding.kind().note();
            String where = (scope(names) + (note.isEmpty() ? "" : " (" + note + ")")).strip();
            String title = Formats.visible(Formats.list(names), 400);
            lines.add(
                    lines.isEmpty()
                            ? Markup.of("<span title=\"{}\">{} {}</span>", title, VerdictMarkup.finding(finding), where)
                            : Markup.of("<small title=\"{}\">{} {}</small>", title, finding.label(), where));
        });
        return Markup.of("{}", lines);
    }

    private String scope(List<String> names) {
        if (runs.size() == 1) {
            return "";
        }
        return names.size() == runs.size() ? "in all " + runs.size() : "in " + names.size() + " of " + runs.size();
    }

    private Markup row(Markup name, Markup observed, String mode) {
        ModeFigures figures = figures(mode);
        List<Markup> cells = new ArrayList<>();
        if (measuresStaleness()) {
            cells.add(
                    figures.reads() == 0
                            ? cell("–", "")
                            : cell(
                                    Formats.percent(figures.stale(), figures.reads()),
                                    share(figures.stale(), figures.reads())));
            cells.add(figures.ageNanos().isEmpty() ? cell("–", "") : cell(Formats.duration(figures.ageNanos(50)), ""));
            String noAge = figures.reads() > 0 && figures.stale() == 0 ? "0" : "–";
            cells.add(
                    cell(figures.ageNanos().isEmpty() ? noAge : Formats.duration(figures.ageNanos(100)), bound(mode)));
        }
        cells.add(cell(figures.all().latency(50), ""));
        cells.add(cell(figures.all().latency(99), ""));
        for (Availability.Scope scope : scopes()) {
            Availability.Share share = figures.availability(scope);
            cells.add(share.percent() < 0 ? cell("", share.text(scope)) : cell(share.text(scope), ""));
        }
        return Markup.of("<tr><th scope=\"row\">{}</th><td class=\"observed\">{}</td>{}</tr>", name, observed, cells);
    }

    /**
     * Returns the result whose staleness bound is shown, since scenarios may have different bounds: a violated one, or
     * else that of the run with the stalest read.
     */
    private Optional<Map.Entry<RunOverview, ModeResult>> bounded(String mode) {
        return runs.stream()
                .flatMap(run -> Stream.ofNullable(run.judgement().mode(mode)).map(result -> Map.entry(run, result)))
                .max(Map.Entry.comparingByValue(Comparator.comparing(ModeResult::violatesBound)
                        .thenComparingDouble(result -> result.staleness() == null
                                ? -1
                                : result.staleness().maxMillis())));
    }

    private Markup boundSource(String mode) {
        return bounded(mode)
                .filter(shown -> measuresStaleness() && shown.getValue().bound() != null)
                .map(Map.Entry::getKey)
                .filter(run -> !run.info().system().isEmpty())
                .map(run -> Markup.of(
                        " The bound of <code>{}</code> is that of {}: {}.",
                        Formats.visible(mode, 40),
                        run.name(),
                        run.info().boundSource(mode)))
                .orElse(Markup.NONE);
    }

    private String bound(String mode) {
        return bounded(mode)
                .map(Map.Entry::getValue)
                .map(result -> result.bound() != null
                        ? "bound " + result.bound().text()
                        : figures(mode).stale() > 0 ? "no bound" : "")
                .orElse("");
    }

    private static String share(long part, long whole) {
        return Formats.count(part) + " of " + Formats.count(whole);
    }

    private static Markup cell(String value, String detail) {
        return Markup.of(
                "<td class=\"n\">{}{}</td>",
                value,
                Markup.when(!detail.isEmpty(), Markup.of("<small>{}</small>", detail)));
    }
}
