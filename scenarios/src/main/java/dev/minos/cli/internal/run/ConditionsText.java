package dev.minos.cli.internal.run;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Saturation;
import dev.minos.scenario.internal.result.Figures;
import java.util.ArrayList;
import java.util.List;

/** The terminal's lines about the figures of a run, and about its conditions where they matter for reading its result. */
final class ConditionsText {
    private ConditionsText() {}

    static List<String> of(RunResult result) {
        List<String> lines = new ArrayList<>(
                Figures.lines(Figures.of(result.modes(), result.conditions().figures())));
        Saturation saturation = result.conditions().saturation();
        if (saturation != null && saturation.saturated()) {
            lines.add("the machine was saturated (" + saturation.text()
                    + "): latencies reflect the machine, not the store");
        }
        List<String> earlier = result.conditions().earlierScenarios();
        if (!earlier.isEmpty() && result.conclusion() != Conclusion.EXPECTED) {
            lines.add("cluster reused from " + String.join(", ", earlier)
                    + "; --fresh-clusters starts a new one for each scenario");
        }
        return lines;
    }
}
