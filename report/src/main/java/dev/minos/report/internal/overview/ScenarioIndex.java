package dev.minos.report.internal.overview;

import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.section.RunOverview;
import dev.minos.report.internal.section.VerdictMarkup;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ways into the scenarios of a suite: the navigation bar, and the matrix of scenario × read mode. */
public record ScenarioIndex(List<RunOverview> runs) {
    public ScenarioIndex {
        runs = List.copyOf(runs);
    }

    public Markup navigation(TopCounterexample top) {
        List<Markup> links = runs.stream()
                .map(run -> Markup.of(
                        "<a href=\"#{}\">{}{}</a>",
                        run.anchor(),
                        run.isAsExpected() ? "" : Formats.mark(run.judgement().conclusion()) + " ",
                        run.name()))
                .toList();
        return Markup.of(
                "<nav class=\"pages\" aria-label=\"Sections\"><a href=\"#verdict\">Overview</a>{}<a href=\"#matrix\">Scenarios:</a>{}</nav>",
                Markup.when(top.exists(), Markup.of("<a href=\"#top_counterexample\">Counterexample</a>")),
                links);
    }

    public Markup matrix() {
        List<String> modes = RunOverview.modes(runs);
        return Markup.of(
                """
                <section id="matrix" aria-labelledby="matrix-heading">
                <h2 id="matrix-heading">Scenarios</h2>
                <div class="scroll" tabindex="0" role="group" aria-labelledby="matrix-heading"><table class="matrix">
                <thead><tr><th scope="col">scenario</th>{}<th scope="col">outcome</th></tr></thead>
                <tbody>{}</tbody></table></div>
                </section>
                """,
                modes.stream()
                        .map(mode -> Markup.of("<th scope=\"col\"><code>{}</code></th>", Formats.visible(mode, 40)))
                        .toList(),
                runs.stream().map(run -> row(run, modes)).toList());
    }

    private static Markup row(RunOverview run, List<String> modes) {
        Conclusion outcome = run.judgement().conclusion();
        long lost = run.judgement().lostWrites();
        return Markup.of(
                "<tr><th scope=\"row\"><a href=\"#{}\">{}</a></th>{}<td class=\"outcome nowrap outcome-{}\">{} {}{}</td></tr>",
                run.anchor(),
                run.name(),
                modes.stream()
                        .map(mode -> cell(run.judgement().mode(mode), run.judgement()))
                        .toList(),
                outcome.text(),
                Formats.mark(outcome),
                run.judgement().outcome(),
                Markup.when(lost > 0, Markup.of("<br><b>{}</b>", VerdictMarkup.lost(lost))));
    }

    private static Markup cell(@Nullable ModeResult mode, RunVerdict run) {
        if (mode == null) {
            // Without any mode, its files may be gone.
            String text = run.modes().isEmpty() ? "no result" : "not checked";
            return Markup.of("<td class=\"cell\"><small>{}</small></td>", text);
        }
        ModeStatus finding = run.status(mode);
        String note = finding.kind().note();
        boolean named =
                finding.kind() == ModeStatus.Kind.UNEXPECTED || !mode.subject().linearizability();
        String anomalies = VerdictMarkup.anomalies(mode);
        return Markup.of(
                "<td class=\"cell\" title=\"{}\">{}{}{}</td>",
                anomalies,
                VerdictMarkup.finding(finding),
                note.isEmpty() ? "" : " (" + note + ")",
                Markup.when(named && !anomalies.isEmpty(), Markup.of("<small>{}</small>", anomalies)));
    }
}
