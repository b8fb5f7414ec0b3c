package dev.minos.scenario.internal.describe.file;

import dev.minos.fault.internal.support.Durations;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Condition;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Step;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes a scenario as the file that {@link ScenarioFile} reads back to an equal one. */
public final class ScenarioYaml {
    private ScenarioYaml() {}

    public static String text(Scenario scenario) {
        List<String> lines = new ArrayList<>();
        lines.add("name: " + scenario.name());
        lines.add("description: " + quoted(scenario.description()));
        if (scenario.generated() || ScenarioReader.wasGenerated(scenario.description())) {
            lines.add("generated: " + scenario.generated());
        }
        if (scenario.symptom() != null) {
            lines.add("symptom: " + quoted(scenario.symptom()));
        }
        lines.add("nodes: " + scenario.nodes());
        if (!scenario.nodeOptions().isEmpty()) {
            lines.add("node-options:");
            scenario.nodeOptions().forEach((name, value) -> lines.add("  " + name + ": " + quoted(value)));
        }
        if (!scenario.evidence().isEmpty()) {
            lines.add("evidence:");
            scenario.evidence().forEach(words -> lines.add("  - " + quoted(words)));
        }
        if (!scenario.reach().isEmpty()) {
            lines.add(reach(scenario.reach()));
        }
        if (!scenario.reachWithin().equals(Condition.WITHIN)) {
            lines.add("reach-within: " + Durations.text(scenario.reachWithin()));
        }
        if (!scenario.holdTo().isEmpty()) {
            lines.add("hold-to: [" + String.join(", ", scenario.holdTo()) + "]");
        }
        if (scenario.seed() != null) {
            lines.add("seed: " + scenario.seed());
        }
        lines.add("workload:");
        workload(scenario.workload()).forEach(line -> lines.add("  " + line));
        if (!scenario.beside().isEmpty()) {
            lines.add("beside:");
        }
        for (Workload other : scenario.beside()) {
            lines.add("  - " + String.join("\n    ", workload(other)));
        }
        if (scenario.load() != null) {
            lines.add("load: " + scenario.load().text());
        }
        lines.add("warm-up: " + Durations.text(scenario.timing().warmUp()));
        if (scenario.timing().writeback()) {
            lines.add("writeback: true");
        }
        boolean endsWithPlan = scenario.timing().time().equals(Timing.AS_PLANNED)
                && !scenario.plan().steps().isEmpty();
        if (!scenario.timing().time().equals(Timing.ENDLESS) && !endsWithPlan) {
            lines.add("time: " + Durations.text(scenario.timing().time()));
        }
        lines.add("quiet: " + Durations.text(scenario.timing().quiet()));
        if (scenario.timing().statesRecovery()) {
            lines.add("recover-within: " + Durations.text(scenario.timing().recoverWithin()));
        }
        if (scenario.timing().endless()) {
            lines.add("endless: true");
        }
        if (scenario.until() != null) {
            lines.add("until: " + scenario.until());
        }
        if (scenario.timing().endless() && scenario.stopAt().isEmpty()) {
            lines.add("stop-at-violation: false");
        } else if (!scenario.stopAt().isEmpty()) {
            lines.add("stop-at-violation: [" + String.join(", ", scenario.stopAt()) + "]");
        }
        if (!scenario.schedule().isEmpty()) {
            lines.add("schedule:");
            scenario.schedule().forEach(step -> lines.add("  - " + step(step)));
        }
        if (scenario.rounds() > 1) {
            lines.add("rounds: " + scenario.rounds());
        }
        if (!scenario.plan().steps().isEmpty()) {
            lines.add("plan:");
            scenario.plan().lines().forEach(line -> lines.add("  - " + quoted(line)));
        }
        // A mode that the system lacks has lost its readers.
        Map<String, Duration> bounds = new TreeMap<>(scenario.workload().maxStaleness());
        bounds.keySet().retainAll(scenario.workload().readModes());
        if (!bounds.isEmpty()) {
            lines.add("max-staleness:");
            bounds.forEach((mode, bound) -> lines.add("  " + mode + ": " + Durations.text(bound)));
        }
        lines.add("expect:");
        scenario.expectations()
                .forEach((mode, expected) -> lines.add("  " + mode + ": " + expectation(scenario, mode)));
        return String.join("\n", lines) + "\n";
    }

    private static List<String> workload(Workload workload) {
        List<String> lines = new ArrayList<>();
        if (!workload.kind().word().equals(RegisterWorkload.KIND.word())) {
            lines.add("kind: " + workload.kind().word());
        }
        new TreeMap<>(workload.kind().settings()).forEach((name, value) -> lines.add(name + ": " + quoted(value)));
        lines.add("keys: " + workload.keys());
        lines.add("timeout: " + Durations.text(workload.timeout()));
        lines.add("clients:");
        workload.groups().forEach(group -> lines.add("  - " + group(group)));
        return lines;
    }

    private static String expectation(Scenario scenario, String mode) {
        Expectation expected = scenario.expected(mode);
        String level = scenario.workload().levels().get(mode);
        if (level == null || expected == Expectation.ANY) {
            return expected.text();
        }
        return expected == Expectation.VIOLATION ? "not " + level : level;
    }

    private static String group(ClientGroup group) {
        Map<String, Integer> mix = new TreeMap<>();
        group.mix().forEach((kind, weight) -> mix.put(kind.toString(), weight));
        String weights = mix.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining(", "));
        String rate = BigDecimal.valueOf(group.rate())
                .setScale(6, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
        return "{count: " + group.clients() + ", rate: " + rate + ", mix: {" + weights + "}}";
    }

    private static String step(Step step) {
        String before = "wait: " + Durations.text(step.before())
                + (step.on() == null ? "" : ", on: " + quoted(step.on().text()))
                + (step.reach().isEmpty() ? "" : ", " + reach(step.reach()));
        Step.Until until = step.until();
        String end = until == null
                ? "}"
                : ", until: {writes: " + until.writes() + ", within: " + Durations.text(until.within()) + "}}";
        if (step.faults().isEmpty()) {
            return "{" + before + end;
        }
        String faults = step.faults().stream().map(ScenarioYaml::quoted).collect(Collectors.joining(", "));
        Step.Drawn drawn = step.drawn();
        String pattern = drawn == null
                ? ""
                : ", pattern: " + drawn.pattern().text() + ", rest: "
                        + Durations.text(drawn.rhythm().quiet()) + ", hold: "
                        + Durations.text(drawn.rhythm().hold());
        return "{" + before + ", faults: [" + faults + "]" + pattern + ", for: " + Durations.text(step.hold()) + end;
    }

    private static String reach(List<Condition> conditions) {
        return conditions.stream().map(Condition::text).collect(Collectors.joining(", ", "reach: [", "]"));
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
