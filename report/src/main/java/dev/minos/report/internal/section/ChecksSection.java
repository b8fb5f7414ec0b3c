package dev.minos.report.internal.section;

import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.Check;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import java.util.List;

/** Every check of a run, and how it ended. */
record ChecksSection(RunVerdict verdict) {
    Markup markup() {
        List<Check> checks = verdict.checks();
        return Markup.when(
                !checks.isEmpty(), Markup.of("""
                <section class="checks"><h3>Checks</h3>
                <p class="hint">A check that was not made proves nothing.</p>
                <div class="scroll" tabindex="0" role="group" aria-label="Checks"><table>
                <thead><tr><th scope="col">check</th><th scope="col">result</th><th scope="col">reason</th></tr></thead>
                <tbody>{}</tbody></table></div></section>
                """, checks.stream().map(this::row).toList()));
    }

    private Markup row(Check check) {
        // No scenario allows the violation of a claim, and those have checks of their own.
        ModeResult mode = check.name().equals("consistency") ? verdict.mode(check.mode()) : null;
        boolean isTolerated = mode != null && verdict.status(mode).kind().isTolerated();
        Markup result = switch (check.status()) {
            case PASSED -> Markup.of("passed");
            case FAILED -> isTolerated ? Markup.of("◇ violated, not a failure") : Markup.of("<strong>failed</strong>");
            case NOT_MADE -> Markup.of("<span class=\"badge badge-unknown\">not made</span>");
        };
        return Markup.of(
                "<tr><th scope=\"row\">{}</th><td>{}</td><td>{}</td></tr>",
                Formats.visible(check.title(), 80),
                result,
                Formats.visible(check.reason(), 300));
    }
}
