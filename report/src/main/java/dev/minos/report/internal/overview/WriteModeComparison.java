package dev.minos.report.internal.overview;

import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.section.RunOverview;
import dev.minos.report.internal.section.VerdictMarkup;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import dev.minos.scenario.internal.record.WriteModeResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The lost writes of each scenario × write mode; nothing for a system without write modes. */
record WriteModeComparison(List<RunOverview> runs) {
    Markup markup() {
        Map<String, Markup> headings = new LinkedHashMap<>();
        runs.forEach(run -> modes(run).forEach(mode -> headings.putIfAbsent(mode.mode(), heading(mode))));
        List<Markup> rows = runs.stream()
                .filter(run -> !modes(run).isEmpty())
                .map(run -> Markup.of(
                        "<tr><th scope=\"row\">{}</th>{}</tr>",
                        run.name(),
                        headings.keySet().stream().map(name -> cell(run, name)).toList()))
                .toList();
        return Markup.when(!rows.isEmpty(), Markup.of("""
                <section id="write_modes"><h2>Write modes compared</h2>
                <p class="hint">Each mode wrote keys of its own, once each. An acknowledged write is lost if no node has it
                after all faults were healed. That fails the run only if the mode promises durability.</p>
                <div class="scroll" tabindex="0" role="group" aria-label="Write modes"><table class="matrix">
                <thead><tr><th scope="col">scenario</th>{}</tr></thead><tbody>{}</tbody></table></div></section>
                """, List.copyOf(headings.values()), rows));
    }

    private static List<WriteModeResult> modes(RunOverview run) {
        return run.judgement().recorded().lostWrites().modes();
    }

    private static Markup heading(WriteModeResult mode) {
        return Markup.of(
                "<th scope=\"col\"><code>{}</code> ({})</th>",
                Formats.visible(mode.mode(), 40),
                mode.durable() ? "durable" : "no guarantee");
    }

    private static Markup cell(RunOverview run, String name) {
        return modes(run).stream()
                .filter(mode -> mode.mode().equals(name))
                .findFirst()
                .map(mode -> Markup.of(
                        "<td class=\"cell\">{}{}</td>",
                        VerdictMarkup.finding(new ModeStatus(mode.text(), ModeStatus.Kind.of(mode))),
                        mode.keys().stream()
                                .limit(1)
                                .map(key -> Markup.of("<small>{}</small>", Formats.visible(key.sentence(), 400)))
                                .toList()))
                .orElse(Markup.of("<td class=\"cell\"><small>not checked</small></td>"));
    }
}
