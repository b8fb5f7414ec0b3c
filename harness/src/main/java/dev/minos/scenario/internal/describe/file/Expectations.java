package dev.minos.scenario.internal.describe.file;

import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The {@code expect} of a scenario file.
 *
 * @param levels by mode, the consistency level that must hold or, with {@code not LEVEL}, must be refuted
 */
record Expectations(Map<String, Expectation> byMode, Map<String, String> levels) {
    static final String STOP = "stop-at-violation";
    static final String MAX_STALENESS = "max-staleness";
    private static final String NOT = "not ";

    static Expectations read(YamlMap yaml, Workload workload) {
        Expectations all = new Expectations(new LinkedHashMap<>(), new LinkedHashMap<>());
        YamlMap expect = yaml.map("expect");
        if (workload.modes().isEmpty()) {
            throw yaml.mistake("workload", "No client reads, so there is nothing to check.");
        }
        for (String mode : expect.keys()) {
            if (!workload.modes().contains(mode)) {
                throw expect.mistake(
                        mode, "No client reads in mode '" + mode + "'." + Suggestion.of(mode, workload.modes()));
            }
            all.add(expect, mode, workload.kind());
        }
        for (String mode : workload.modes()) {
            if (!all.byMode.containsKey(mode)) {
                throw yaml.mistake("expect", "Give an expectation for '" + mode + "' ('any' for none).");
            }
        }
        return all;
    }

    /** Returns the staleness bounds, by read mode. */
    static Map<String, Duration> bounds(YamlMap yaml, Workload workload) {
        if (!yaml.has(MAX_STALENESS)) {
            return Map.of();
        }
        if (!workload.kind().isOfRegisters() || yaml.truth("endless")) {
            throw yaml.mistake(
                    MAX_STALENESS,
                    "'max-staleness' can be checked only with the workload 'registers', and not in an endless run.");
        }
        YamlMap given = yaml.map(MAX_STALENESS);
        Map<String, Duration> bounds = new LinkedHashMap<>();
        for (String mode : given.keys()) {
            if (!workload.readModes().contains(mode)) {
                throw given.mistake(
                        mode, "No client reads in mode '" + mode + "'." + Suggestion.of(mode, workload.readModes()));
            }
            bounds.put(mode, given.duration(mode));
        }
        return bounds;
    }

    private void add(YamlMap expect, String mode, WorkloadKind kind) {
        String word = expect.text(mode);
        Expectation good =
                kind.good(mode) == ModeResult.Word.LINEARIZABLE ? Expectation.LINEARIZABLE : Expectation.KEPT;
        String level = word.startsWith(NOT) ? word.substring(NOT.length()) : word;
        if (kind.levels().contains(level)) {
            levels.put(mode, level);
            byMode.put(mode, level.equals(word) ? good : Expectation.VIOLATION);
            return;
        }
        Expectation expectation = word.equals("valid") ? good : named(word);
        List<String> known = new ArrayList<>(List.of(good.text(), "violation", "any"));
        known.addAll(new TreeSet<>(kind.levels()));
        if (expectation == null) {
            throw expect.mistake(mode, "There is no expectation '" + word + "'." + Suggestion.of(level, known));
        }
        if (expectation.isStrict() && expectation != good) {
            throw expect.mistake(
                    mode, "This expectation does not apply to '" + mode + "': use " + String.join(", ", known) + ".");
        }
        byMode.put(mode, expectation);
    }

    private static @Nullable Expectation named(String word) {
        for (Expectation expectation : Expectation.values()) {
            if (expectation.text().equals(word)) {
                return expectation;
            }
        }
        return null;
    }

    /**
     * Returns the modes whose violation stops the run. The file names one mode or a list, or has {@code true} for the
     * modes of which anything is expected.
     */
    Set<String> stopAt(YamlMap yaml) {
        if (!yaml.has(STOP) && yaml.truth("endless")) {
            Set<String> strict = new TreeSet<>(byMode.keySet());
            strict.removeIf(mode -> !byMode.getOrDefault(mode, Expectation.ANY).isStrict());
            return strict;
        }
        if (!yaml.has(STOP)) {
            return Set.of();
        }
        List<String> given = yaml.texts(STOP);
        if (given.equals(List.of("false"))) {
            return Set.of();
        }
        Set<String> modes = new TreeSet<>(given);
        if (given.equals(List.of("true"))) {
            modes.clear();
            byMode.forEach((mode, expected) -> {
                if (expected != Expectation.ANY) {
                    modes.add(mode);
                }
            });
            if (modes.isEmpty()) {
                throw yaml.mistake(STOP, "There is no violation to stop at: every mode has the expectation 'any'.");
            }
        }
        for (String mode : modes) {
            if (!byMode.containsKey(mode)) {
                throw yaml.mistake(
                        STOP, "No client reads in mode '" + mode + "'." + Suggestion.of(mode, byMode.keySet()));
            }
        }
        return modes;
    }
}
