package dev.minos.scenario.internal.describe.file;

import dev.minos.fault.Plan;
import dev.minos.fault.internal.support.Durations;
import dev.minos.scenario.Condition;
import dev.minos.scenario.Load;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Step;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.Promises;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the top level of a scenario file, and checks that its parts fit together. */
public final class ScenarioReader {
    public static final List<String> KEYS = List.of(
            "name",
            "description",
            "generated",
            "nodes",
            "workload",
            "beside",
            "load",
            "warm-up",
            "writeback",
            "time",
            "quiet",
            "recover-within",
            "endless",
            "schedule",
            "plan",
            "rounds",
            "symptom",
            "until",
            "stop-at-violation",
            "expect",
            Expectations.MAX_STALENESS,
            "node-options",
            "evidence",
            "reach",
            "reach-within",
            "hold-to",
            "seed");

    private static final int MOST_ROUNDS = 10_000;

    private ScenarioReader() {}

    /** @param modes the read modes of the system; null accepts any name */
    public static Scenario read(YamlMap yaml, @Nullable List<ReadMode> modes) {
        return read(yaml, modes, false);
    }

    /** Returns the scenario of a run, whose flags may have left nodes or time out that its faults name or need. */
    public static Scenario readRecorded(YamlMap yaml) {
        return read(yaml, null, true);
    }

    private static Scenario read(YamlMap yaml, @Nullable List<ReadMode> modes, boolean recorded) {
        if (!yaml.has("workload") && Stream.of("command", "requests", "driver").anyMatch(yaml::has)) {
            throw yaml.mistake("name", "This is a system file, and no scenario. Name it with --system.");
        }
        Workload workload = WorkloadReader.read(yaml.allowing(KEYS).map("workload"), modes);
        ScheduleReader.requireForms(yaml);
        Timing timing = timing(yaml);
        int nodes = yaml.number("nodes", 1, 5);
        ScheduleReader.Check check = recorded ? FaultLineCheck::problem : line -> FaultLineCheck.problem(line, nodes);
        List<Step> schedule = ScheduleReader.schedule(yaml, check);
        Plan plan = ScheduleReader.plan(yaml, check);
        Duration once = schedule.stream().map(Step::length).reduce(plan.length(), Duration::plus);
        if (once.compareTo(timing.time()) > 0 && !recorded && yaml.has("time")) {
            throw yaml.mistake(
                    "time",
                    "'time' is " + Durations.text(timing.time()) + ", but the "
                            + (yaml.has("plan") ? "plan" : "schedule") + " takes " + Durations.text(once)
                            + " and would not finish.");
        }
        Expectations expected = Expectations.read(yaml, workload);
        onlyOfRegisters(yaml, workload);
        if (!workload.hasWriter() && !recorded) {
            throw yaml.map("workload")
                    .mistake(
                            "clients",
                            "No client writes a value, so the reads would test nothing. Add a writer to a 'mix'.");
        }
        return new Scenario(
                name(yaml),
                yaml.text("description"),
                nodes,
                new Workload(
                        workload.kind(),
                        workload.keys(),
                        workload.timeout(),
                        workload.groups(),
                        expected.levels(),
                        workload.systemModes(),
                        Expectations.bounds(yaml, workload)),
                timing,
                schedule,
                plan,
                until(yaml, workload),
                expected.stopAt(yaml),
                expected.byMode(),
                options(yaml, workload),
                yaml.has("evidence") ? yaml.texts("evidence") : List.of(),
                seed(yaml),
                ScheduleReader.conditions(yaml),
                yaml.has("reach-within") ? Fields.positive(yaml, "reach-within") : Condition.WITHIN,
                yaml.has("generated") ? yaml.truth("generated") : wasGenerated(yaml.text("description")),
                load(yaml),
                holdTo(yaml),
                rounds(yaml),
                yaml.textOrNull("symptom"),
                yaml.has("beside")
                        ? yaml.maps("beside").stream()
                                .map(other -> WorkloadReader.read(other, modes))
                                .toList()
                        : List.of());
    }

    private static int rounds(YamlMap yaml) {
        if (yaml.has("rounds") && (yaml.has("schedule") || yaml.truth("endless"))) {
            throw yaml.mistake(
                    "rounds", "'rounds' repeats a 'plan'. A 'schedule' and an endless run repeat by themselves.");
        }
        int rounds = yaml.number("rounds", 1, 1);
        if (rounds > MOST_ROUNDS) {
            throw yaml.mistake("rounds", "'rounds' is " + rounds + ", expected 1 to " + MOST_ROUNDS + ".");
        }
        return rounds;
    }

    private static Set<String> holdTo(YamlMap yaml) {
        List<String> words = yaml.has("hold-to") ? yaml.texts("hold-to") : List.of();
        for (String word : words) {
            if (!Promises.DEMANDS.contains(word)) {
                throw yaml.mistake(
                        "hold-to", "There is no promise '" + word + "'." + Suggestion.of(word, Promises.DEMANDS));
            }
        }
        return Set.copyOf(words);
    }

    private static @Nullable Load load(YamlMap yaml) {
        String text = yaml.textOrNull("load");
        try {
            return text == null ? null : Load.parse(text);
        } catch (IllegalArgumentException e) {
            throw yaml.mistake("load", "'load' is '" + text + "', " + e.getMessage() + ".");
        }
    }

    private static Timing timing(YamlMap yaml) {
        Duration open = yaml.truth("endless") ? Timing.ENDLESS : Timing.AS_PLANNED;
        boolean needsTime = !yaml.truth("endless")
                && (!yaml.has("plan") || yaml.texts("plan").isEmpty());
        return new Timing(
                yaml.duration("warm-up", Duration.ofSeconds(2)),
                needsTime || yaml.has("time") ? Fields.positive(yaml, "time") : open,
                yaml.duration("quiet", Duration.ofSeconds(2)),
                yaml.has("recover-within") ? Fields.positive(yaml, "recover-within") : Timing.RECOVER_WITHIN,
                yaml.truth("endless"),
                yaml.has("recover-within"),
                yaml.truth("writeback"));
    }

    private static @Nullable String until(YamlMap yaml, Workload workload) {
        String until = yaml.textOrNull("until");
        if (until != null && yaml.truth("endless")) {
            throw yaml.mistake(
                    "until",
                    "An endless run keeps no history to search for stale reads; use"
                            + " 'stop-at-violation' to end it.");
        }
        if (until != null && yaml.has("plan")) {
            throw yaml.mistake("until", "'until' applies only to a 'schedule'; a 'plan' always runs to its end.");
        }
        if (until != null && !workload.modes().contains(until)) {
            throw yaml.mistake(
                    "until", "No client reads in mode '" + until + "'." + Suggestion.of(until, workload.modes()));
        }
        return until;
    }

    /**
     * Refuses online checks and searches for stale reads unless the workload is one of registers, since they understand
     * only keys that hold values.
     */
    private static void onlyOfRegisters(YamlMap yaml, Workload workload) {
        if (workload.kind().isOfRegisters()) {
            return;
        }
        for (String key : List.of("until", "endless", Expectations.STOP)) {
            if (yaml.has(key) && !yaml.texts(key).equals(List.of("false"))) {
                throw yaml.mistake(
                        key,
                        "'" + key + "' applies only to the workload 'registers'; '"
                                + workload.kind().word() + "' is checked after the run.");
            }
        }
    }

    private static @Nullable Long seed(YamlMap yaml) {
        String text = yaml.textOrNull("seed");
        try {
            return text == null ? null : Long.valueOf(text);
        } catch (NumberFormatException e) {
            throw yaml.mistake("seed", "'seed' is '" + text + "', expected a whole number.");
        }
    }

    private static String name(YamlMap yaml) {
        String name = yaml.text("name");
        if (!name.matches("[a-z0-9][a-z0-9-]*")) {
            throw yaml.mistake(
                    "name", "'" + name + "' is not a valid name: use lower-case letters, digits and dashes.");
        }
        return name;
    }

    private static Map<String, String> options(YamlMap yaml, Workload workload) {
        Map<String, String> options = new LinkedHashMap<>();
        if (yaml.has("node-options")) {
            YamlMap map = yaml.map("node-options");
            if (workload.kind().needsOneLog() && map.has("groups")) {
                throw map.mistake(
                        "groups",
                        "The workload '" + workload.kind().word()
                                + (workload.kind().needs().contains(Capability.TRANSACTIONS)
                                        ? "' needs all its keys in one Raft group"
                                        : "' is checked against a single log of changes")
                                + ", but 'groups' creates several.");
            }
            map.keys().forEach(key -> options.put(key, map.text(key)));
        }
        return options;
    }

    /** Returns whether a scenario of an earlier release, without the key {@code generated}, was drawn by a search. */
    public static boolean wasGenerated(String description) {
        return description.equals("Random faults, clients and settings.");
    }
}
