package dev.minos.scenario.internal.record;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The conditions under which a scenario ran. They explain measurements.
 *
 * @param saturation null if no client ran, or the machine's load could not be measured
 * @param earlierScenarios the scenarios that ran on the same cluster before, in order; empty for a fresh cluster
 * @param figures what the system itself measured, such as its messages, by name
 * @param reached the situations that arose
 */
public record RunConditions(
        @Nullable Saturation saturation, List<String> earlierScenarios, Map<String, Number> figures, Reached reached) {
    public static final RunConditions NONE = new RunConditions(null, List.of(), Map.of(), Reached.NONE);

    public RunConditions {
        earlierScenarios = List.copyOf(earlierScenarios);
        figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
    }
}
