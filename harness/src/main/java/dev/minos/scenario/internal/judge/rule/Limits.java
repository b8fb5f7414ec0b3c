package dev.minos.scenario.internal.judge.rule;

import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the {@code Figures} of a Maelstrom run must stay under.
 *
 * @param bounds by name; latencies are in milliseconds
 */
public record Limits(Map<String, BigDecimal> bounds) {
    /** The workload's setting that holds their {@link #text}. */
    public static final String SETTING = "limits";

    public static final Limits NONE = new Limits(Map.of());

    private static final String MISSED = Note.OTHER_FAILURE + "limit missed";

    private static final Map<String, String> FIGURES = Map.of(
            "msgs-per-op", "servers-msgs-per-op",
            "median-latency", "stable-latency-p50-ms",
            "p95-latency", "stable-latency-p95-ms",
            "p99-latency", "stable-latency-p99-ms",
            "max-latency", "stable-latency-max-ms");

    /**
     * @param text such as {@code msgs-per-op=30,max-latency=600ms}, or {@code none}. Of two with one name the last counts
     * @throws IllegalArgumentException with a sentence
     */
    public static Limits parse(String text) {
        Map<String, BigDecimal> bounds = new LinkedHashMap<>();
        for (String limit : text.equals("none") ? new String[0] : text.split(",", -1)) {
            String[] parts = limit.strip().split("=", 2);
            if (!FIGURES.containsKey(parts[0])) {
                throw new IllegalArgumentException("There is no limit '" + parts[0] + "'."
                        + Suggestion.of(parts[0], List.copyOf(new TreeSet<>(FIGURES.keySet()))));
            }
            BigDecimal bound = parts.length < 2 ? null : bound(parts[0], parts[1]);
            if (bound == null || bound.signum() <= 0) {
                throw new IllegalArgumentException("The limit '" + limit + "' needs a positive value, as in " + parts[0]
                        + (isLatency(parts[0]) ? "=400ms." : "=30."));
            }
            bounds.put(parts[0], bound);
        }
        return new Limits(Collections.unmodifiableMap(bounds));
    }

    private static @Nullable BigDecimal bound(String name, String value) {
        if (!isLatency(name)) {
            return value.matches("\\d{1,9}(\\.\\d{1,9})?") ? new BigDecimal(value) : null;
        }
        Duration duration = YamlMap.parseDuration(value);
        return duration == null ? null : BigDecimal.valueOf(duration.toMillis());
    }

    private static boolean isLatency(String name) {
        return name.endsWith("-latency");
    }

    public boolean hasLatency() {
        return bounds.keySet().stream().anyMatch(Limits::isLatency);
    }

    /** Returns the limits in the form that {@link #parse} reads. */
    public String text() {
        return bounds.isEmpty()
                ? "none"
                : bounds.entrySet().stream()
                        .map(bound -> bound.getKey() + "=" + bound.getValue().toPlainString()
                                + (isLatency(bound.getKey()) ? "ms" : ""))
                        .collect(Collectors.joining(","));
    }

    /**
     * Compares the figures with the limits. A missed limit is a failure of the system, unless the machine may have
     * caused it.
     *
     * @param latencyWarning a sentence on why the latencies are those of the machine; null if they are not
     */
    public Notes judge(Map<String, Number> figures, @Nullable String latencyWarning) {
        List<String> met = new ArrayList<>();
        List<Note> missed = new ArrayList<>();
        List<String> undecided = new ArrayList<>();
        bounds.forEach((name, bound) -> {
            Number value = figures.get(Objects.requireNonNull(FIGURES.get(name)));
            String unit = isLatency(name) ? " ms" : "";
            String limit = "under " + bound.toPlainString() + unit;
            String figure = name + " is " + value + unit + ", ";
            if (value == null) {
                undecided.add(name + " was not measured");
            } else if (value.doubleValue() < bound.doubleValue()) {
                met.add(figure + limit);
            } else if (isLatency(name) && latencyWarning != null) {
                undecided.add(figure + "not " + limit + ", but the machine may be the cause");
            } else {
                missed.add(Effect.STORE_FAILED
                        .of("limit missed: " + figure + "not " + limit)
                        .withSymptom(MISSED));
            }
        });
        String remark = met.isEmpty() ? "" : "Limits met: " + String.join("; ", met) + ".";
        if (latencyWarning != null && figures.containsKey(FIGURES.get("max-latency"))) {
            remark += " " + latencyWarning;
        }
        return new Notes(missed).and(Effect.UNTESTED.ofAll(undecided)).and(Notes.remark(remark));
    }
}
