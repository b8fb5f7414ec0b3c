package dev.minos.scenario;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The conditions under which a scenario ran. They explain measurements and do not change a verdict.
 *
 * @param saturation null if no client ran, or the machine's load could not be measured
 * @param earlierScenarios the scenarios that ran on the same cluster before, in order; empty for a fresh cluster
 */
public record RunConditions(@Nullable Saturation saturation, List<String> earlierScenarios) {
    public static final RunConditions NONE = new RunConditions(null, List.of());

    public RunConditions {
        earlierScenarios = List.copyOf(earlierScenarios);
    }
}
