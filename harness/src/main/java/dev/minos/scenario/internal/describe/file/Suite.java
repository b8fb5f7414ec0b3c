package dev.minos.scenario.internal.describe.file;

import dev.minos.scenario.Scenario;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Scenarios that are run one after the other and reported together.
 *
 * @param skipped the names of further scenarios that the system or the machine cannot run, each with the reason
 */
public record Suite(String name, String description, List<Scenario> scenarios, Map<String, String> skipped) {
    public Suite {
        scenarios = List.copyOf(scenarios);
        skipped = Collections.unmodifiableMap(new LinkedHashMap<>(skipped));
    }

    public Suite(String name, String description, List<Scenario> scenarios) {
        this(name, description, scenarios, Map.of());
    }
}
