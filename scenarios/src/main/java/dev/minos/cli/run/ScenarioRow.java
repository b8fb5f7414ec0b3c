package dev.minos.cli.run;

import dev.minos.checker.Anomaly;
import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.Check;
import dev.minos.scenario.Condition;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Reached;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** What the terminal says of one scenario, beside its name and its outcome. */
final class ScenarioRow {
    /** The situations that nearly every run reaches. */
    private static final Set<String> ROUTINE = Set.of(Condition.Kind.WRITE.text(), Condition.Kind.RECOVERY.text());

    private ScenarioRow() {}

    /** Returns what a pass rests on, and what it lacks. */
    static String ofPass(RunResult result, boolean namesGuarantees) {
        List<String> parts = new ArrayList<>();
        result.modes().stream()
                .filter(mode -> namesGuarantees && mode.expectation().isStrict())
                .forEach(mode -> parts.add(
                        mode.mode() + ": " + result.verdict().status(mode).text()));
        parts.addAll(tolerated(result));
        Reached reached = result.verdict().conditions().reached();
        if (result.modes().stream().noneMatch(mode -> mode.expectation() == Expectation.VIOLATION)) {
            Map<String, Long> counts = new HashMap<>(reached.counts());
            counts.keySet().removeAll(ROUTINE);
            parts.add(new Reached(counts, 0, reached.notObserved()).text());
            result.windows().stream()
                    .mapToLong(window -> window.recovery().outageNanos())
                    .max()
                    .ifPresent(nanos -> parts.add("longest write outage " + Formats.duration(nanos)));
        }
        if (!result.lostWrites().isEmpty()) {
            parts.add(result.lostWrites().headline());
        }
        result.lostWrites().modes().forEach(mode -> parts.add(mode.mode() + " writes: " + mode.text()));
        for (ModeResult mode : result.modes()) {
            Stream.ofNullable(mode.details().get(Judge.KNOSSOS))
                    .forEach(counts -> parts.add(mode.mode() + ": Knossos " + String.join(", ", counts)));
        }
        List<String> unchecked = result.verdict().checks().stream()

                // A warning names a staleness bound that was claimed and not checked.
                .filter(check ->
                        check.status() == Check.Status.NOT_MADE && !check.name().equals(Checks.STALENESS_BOUND))
                .map(Check::title)
                .toList();
        parts.add(unchecked.isEmpty() ? "" : "not checked: " + String.join(", ", unchecked));
        parts.removeIf(String::isEmpty);
        return String.join("; ", parts);
    }

    /** Returns the violations that the scenario expects, and the allowed ones that the table of modes does not show. */
    private static List<String> tolerated(RunResult result) {
        List<String> parts = new ArrayList<>();
        for (ModeResult mode : result.modes()) {
            ModeResult.StaleReads stale = mode.staleness();
            boolean isStale = stale != null && stale.stale() > 0;
            if (mode.expectation() == Expectation.VIOLATION) {
                String what = stale != null && isStale
                        ? mode.mode() + " reads were stale by up to "
                                + Formats.duration(Math.round(stale.maxMillis() * 1e6))
                        : anomaly(mode);
                parts.add(what + ", as this scenario expects");
            } else if (mode.verdict() == ModeResult.Word.VIOLATED && !isStale) {
                parts.add(anomaly(mode) + ", which is allowed");
            }
        }
        return parts;
    }

    private static String anomaly(ModeResult mode) {
        return mode.mode() + " shows "
                + mode.anomalies().stream().map(Anomaly::name).findFirst().orElse("a violation");
    }

    /** Returns the first reason of a verdict that has no story. */
    static String firstReason(RunResult result) {
        return StringUtils.uncapitalize(result.sentence().split("; |\\.(\\s|$)", 2)[0]);
    }
}
