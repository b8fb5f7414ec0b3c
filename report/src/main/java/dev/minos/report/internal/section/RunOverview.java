package dev.minos.report.internal.section;

import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The facts about one run that the top of a page needs. It does not hold on to the history.
 *
 * @param warning what a reader must know beside the verdict; empty if there is nothing
 */
public record RunOverview(
        String anchor, RunInfo info, RunVerdict judgement, Map<String, ModeFigures> figures, String warning) {
    public RunOverview {
        figures = Map.copyOf(figures);
    }

    /** Returns the modes that have a verdict in any of the runs, in the order in which the system declares them. */
    public static List<String> modes(List<RunOverview> runs) {
        return declaring(runs)
                .ordered(runs.stream()
                        .flatMap(run -> run.judgement.modes().stream())
                        .map(ModeResult::mode)
                        .toList());
    }

    /** Returns the first run that declares read modes, or else the first; a skipped scenario declares none. */
    public static RunInfo declaring(List<RunOverview> runs) {
        return runs.stream()
                .map(RunOverview::info)
                .filter(info -> !info.readModes().isEmpty())
                .findFirst()
                .orElse(runs.get(0).info);
    }

    public String name() {
        return Formats.visible(info.scenario(), 60);
    }

    public boolean isAsExpected() {
        return judgement.conclusion() == Conclusion.EXPECTED;
    }

    /**
     * Returns a note on the situations that a passed run covered. It is empty for other outcomes, and for releases that
     * did not record them.
     */
    public Markup basis() {
        String text = judgement.recorded().conditions().reached().text();
        return Markup.when(
                isAsExpected() && !text.isEmpty(),
                Markup.of("<p class=\"note\">The test covered {}.</p>", Formats.visible(text, 600)));
    }

    /** Returns the status of a mode, or empty if this run did not check it. */
    public Optional<ModeStatus> finding(String mode) {
        return Optional.ofNullable(judgement.mode(mode)).map(judgement::status);
    }
}
