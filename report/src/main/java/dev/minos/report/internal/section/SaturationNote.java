package dev.minos.report.internal.section;

import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.Saturation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The warning next to latencies that were measured on a saturated machine; empty for other runs. */
public final class SaturationNote {
    private SaturationNote() {}

    /** @param run the run in the sentence, such as "this run" */
    public static Markup of(RunVerdict judgement, String run) {
        Saturation load = ifSaturated(judgement);
        if (load == null) {
            return Markup.NONE;
        }
        List<String> figures = new ArrayList<>();
        if (load.cpuUtilization() >= 0) {
            figures.add("CPU " + Math.round(100 * load.cpuUtilization()) + " % busy");
        }
        if (load.schedulingDelayMillis() >= 0) {
            figures.add("scheduling delay " + Formats.duration(Math.round(load.schedulingDelayMillis() * 1e6)));
        }
        return Markup.of(
                "<p class=\"warning\">The machine was saturated during {}{}. These latencies partly measure the machine.</p>",
                run,
                figures.isEmpty() ? "" : " (" + String.join(", ", figures) + ")");
    }

    private static @Nullable Saturation ifSaturated(RunVerdict judgement) {
        return judgement.recorded().conditions().saturation();
    }

    /** Returns the warning for latencies that are merged from these runs. */
    static Markup of(List<RunOverview> runs) {
        if (runs.size() == 1) {
            return of(runs.get(0).judgement());
        }
        List<String> saturated = runs.stream()
                .filter(run -> ifSaturated(run.judgement()) != null)
                .map(RunOverview::name)
                .toList();
        return Markup.when(
                !saturated.isEmpty(),
                Markup.of(
                        "<p class=\"warning\">The machine was saturated during {} of {} scenarios ({}). These latencies partly measure the machine.</p>",
                        saturated.size(),
                        runs.size(),
                        Formats.visible(String.join(", ", saturated), 200)));
    }

    static Markup of(RunVerdict judgement) {
        return of(judgement, "this run");
    }
}
