package dev.minos.report.internal.overview;

import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.section.ModeFigures;
import dev.minos.report.internal.section.RunOverview;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The overview's chart of the age of stale reads, which {@code report.js} draws, and the scenarios that raise a bound. */
record AgeChart(List<RunOverview> runs) {
    /** Returns the chart of the run with the stalest read of the strongest mode, or nothing if no read was stale. */
    Markup markup() {
        List<String> modes = RunOverview.modes(runs);
        Optional<RunOverview> charted = modes.stream()
                .flatMap(mode -> runs.stream()
                        .filter(run -> !figures(run, mode).ageNanos().isEmpty())
                        .max(Comparator.comparingLong(run -> figures(run, mode).ageNanos(100)))
                        .stream())
                .findFirst();
        return charted.map(run -> Markup.of(
                        "<div class=\"ages\" data-run=\"{}\" data-scenario=\"{}\"></div>{}",
                        run.anchor(),
                        run.name(),
                        modes.stream().map(this::raisedBounds).toList()))
                .orElse(Markup.NONE);
    }

    private static ModeFigures figures(RunOverview run, String mode) {
        return run.figures().getOrDefault(mode, ModeFigures.merge(List.of()));
    }

    /**
     * Returns a remark for each run that raises the mode's staleness bound above the usual one. The usual bound is that
     * of most runs, or the lowest of several such.
     */
    private List<Markup> raisedBounds(String mode) {
        TreeMap<Duration, List<RunOverview>> byBound = new TreeMap<>();
        for (RunOverview run : runs) {
            Optional.ofNullable(run.judgement().mode(mode))
                    .map(ModeResult::bound)
                    .ifPresent(bound -> byBound.computeIfAbsent(bound.limit(), first -> new ArrayList<>())
                            .add(run));
        }
        List<Markup> remarks = new ArrayList<>();
        byBound.entrySet().stream()
                .max(Comparator.comparingInt(bound -> bound.getValue().size()))
                .ifPresent(usual -> byBound.tailMap(usual.getKey(), false)
                        .forEach((limit, raising) ->
                                raising.forEach(run -> remarks.add(remark(run, mode, limit, usual)))));
        return remarks;
    }

    private Markup remark(RunOverview run, String mode, Duration limit, Map.Entry<Duration, List<RunOverview>> usual) {
        long stale = runs.stream().mapToLong(one -> figures(one, mode).stale()).sum();
        return Markup.of(
                "<p class=\"raised\"><a href=\"#{}\">{}</a> raises the {} of <code>{}</code> reads to {}, from {} in {}{}.</p>",
                run.anchor(),
                run.name(),
                run.info().boundName(mode),
                Formats.visible(mode, 40),
                RunInfo.seconds(limit),
                RunInfo.seconds(usual.getKey()),
                Formats.count(usual.getValue().size(), "scenario"),
                stale == 0
                        ? ""
                        : ", and has %s of the %s of that mode"
                                .formatted(
                                        Formats.count(figures(run, mode).stale()), Formats.count(stale, "stale read")));
    }
}
