package dev.minos.testbed.maelstrom;

import dev.minos.checker.txn.IsolationLevel;
import dev.minos.scenario.internal.judge.rule.Limits;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The settings of the workload {@code maelstrom}.
 *
 * @param rate requests a second, of all clients together; 0 for none
 * @param availability the share of requests that must be served
 * @param levels what transactions are checked against
 */
public record Settings(
        Task task,
        double rate,
        double availability,
        List<IsolationLevel> levels,
        int maxSteps,
        int writesPerKey,
        Topology topology,
        Limits limits,
        Ending ending) {
    public static final int MAX_STEPS = 100;
    public static final double MIN_RATE = 0.01;

    static final Settings DEFAULT = new Settings(
            Task.LIN_KV,
            5,
            0,
            List.of(IsolationLevel.STRICT_SERIALIZABLE),
            4,
            16,
            Topology.GRID,
            Limits.NONE,
            Ending.MAELSTROM);

    /**
     * How the run of a set or a counter ends.
     *
     * @param addFor after this time clients only read; zero if they add to the end
     * @param isEarly whether the final reads begin as soon as all nodes have converged. The reads that find this out change
     *     the figures, and can hide a stale read
     */
    public record Ending(Duration addFor, boolean isEarly) {
        public static final Ending MAELSTROM = new Ending(Duration.ZERO, false);
    }

    public Settings {
        levels = List.copyOf(levels);
    }

    Settings with(Ending other) {
        return new Settings(task, rate, availability, levels, maxSteps, writesPerKey, topology, limits, other);
    }

    /** @throws IllegalArgumentException with a sentence, if one of the comma-separated names is not a level */
    public static List<IsolationLevel> levels(String names) {
        return Arrays.stream(names.split(",", -1))
                .map(IsolationLevel::named)
                .distinct()
                .toList();
    }

    static Settings read(YamlMap yaml) {
        Task task = word(yaml, "task", DEFAULT.task, Task::text);
        int maxSteps = yaml.number("max-steps", 1, DEFAULT.maxSteps);
        if (maxSteps > MAX_STEPS) {
            throw yaml.mistake("max-steps", "'max-steps' must be at most " + MAX_STEPS + ".");
        }
        return new Settings(
                task,
                rate(yaml),
                yaml.has("availability") ? decimal(yaml, "availability", 0, 1) : DEFAULT.availability,
                levels(yaml),
                maxSteps,
                yaml.number("writes-per-key", 1, DEFAULT.writesPerKey),
                word(yaml, "topology", DEFAULT.topology, Topology::text),
                limits(yaml),
                new Ending(yaml.duration("add-for", Duration.ZERO), yaml.truth("end-early")));
    }

    private static Limits limits(YamlMap yaml) {
        try {
            return yaml.has(Limits.SETTING) ? Limits.parse(String.join(",", yaml.texts(Limits.SETTING))) : Limits.NONE;
        } catch (IllegalArgumentException e) {
            throw yaml.mistake(Limits.SETTING, String.valueOf(e.getMessage()));
        }
    }

    private static <T extends Enum<T>> T word(YamlMap yaml, String key, T usual, Function<T, String> text) {
        T[] values = usual.getDeclaringClass().getEnumConstants();
        List<String> known = Arrays.stream(values).map(text).toList();
        String word = yaml.has(key) ? yaml.text(key) : text.apply(usual);
        if (!known.contains(word)) {
            throw yaml.mistake(key, "There is no " + key + " '" + word + "'." + Suggestion.of(word, known));
        }
        return values[known.indexOf(word)];
    }

    private static double rate(YamlMap yaml) {
        if (!yaml.has("total-rate")) {
            return DEFAULT.rate;
        }
        return yaml.text("total-rate").equals("0") ? 0 : decimal(yaml, "total-rate", MIN_RATE, Integer.MAX_VALUE);
    }

    private static List<IsolationLevel> levels(YamlMap yaml) {
        try {
            return yaml.has("levels") ? levels(String.join(",", yaml.texts("levels"))) : DEFAULT.levels;
        } catch (IllegalArgumentException e) {
            throw yaml.mistake("levels", String.valueOf(e.getMessage()));
        }
    }

    private static double decimal(YamlMap yaml, String key, double least, double most) {
        String text = yaml.text(key);
        double number = text.matches("\\d+(\\.\\d+)?") ? Double.parseDouble(text) : -1;
        if (number < least || number > most) {
            throw yaml.mistake(
                    key, "'" + key + "' is '" + text + "', expected " + text(least) + " to " + text(most) + ".");
        }
        return number;
    }

    List<String> levelNames() {
        return levels.stream().map(IsolationLevel::text).toList();
    }

    /** Returns the settings in the form that {@link #read} reads. */
    Map<String, String> asText() {
        return Map.of(
                "task",
                task.text(),
                "total-rate",
                text(rate),
                "availability",
                text(availability),
                "levels",
                String.join(",", levelNames()),
                "max-steps",
                String.valueOf(maxSteps),
                "writes-per-key",
                String.valueOf(writesPerKey),
                "topology",
                topology.text(),
                Limits.SETTING,
                limits.text(),
                "end-early",
                String.valueOf(ending.isEarly()),
                "add-for",
                ending.addFor().toMillis() + "ms");
    }

    static String text(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
}
