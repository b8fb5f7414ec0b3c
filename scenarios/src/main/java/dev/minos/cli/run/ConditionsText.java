package dev.minos.cli.run;

import dev.minos.scenario.Check;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.mode.Figures;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Saturation;
import dev.minos.system.Guarantee;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the terminal's lines about the figures of a run, and about the conditions that affect how its result is read.
 */
final class ConditionsText {
    private ConditionsText() {}

    static List<String> of(RunResult result) {
        List<String> lines = new ArrayList<>(Figures.lines(
                Figures.of(result.modes(), result.verdict().conditions().figures())));
        // The table of modes shows only linearizability, so read-after-write gets a line here.
        result.verdict().checks().stream()
                .filter(check ->
                        check.status() == Check.Status.PASSED && check.name().equals(Guarantee.READ_AFTER_WRITE.text()))
                .forEach(check -> lines.add(AnomalyText.plain("read-after-write held for " + check.mode() + " reads")));
        Saturation saturation = result.verdict().conditions().saturation();
        if (saturation != null && saturation.saturated()) {
            lines.add("the machine was saturated (" + saturation.text()
                    + "): latencies reflect the machine, not the store");
        }
        List<String> earlier = result.verdict().conditions().earlierScenarios();
        if (!earlier.isEmpty() && result.conclusion() != Conclusion.EXPECTED) {
            lines.add("cluster reused from " + String.join(", ", earlier)
                    + "; --fresh-clusters starts a new one for each scenario");
        }
        return lines;
    }

    /** Returns the checks that a passed run has not made, with a line for each reason. */
    static List<String> notChecked(RunResult result) {
        Map<String, String> byReason = new LinkedHashMap<>();
        for (Check check : result.verdict().checks()) {
            if (result.conclusion() == Conclusion.EXPECTED
                    && check.status() == Check.Status.NOT_MADE
                    // A warning in the verdict names a staleness bound that was not checked.
                    && !check.name().equals(Checks.STALENESS_BOUND)) {
                byReason.merge(check.reason(), check.title(), (some, more) -> some + ", " + more);
            }
        }
        return byReason.entrySet().stream()
                .map(one -> AnomalyText.plain("not checked: " + one.getValue() + ", because " + one.getKey()))
                .toList();
    }
}
