package dev.minos.scenario.internal.judge.mode;

import dev.minos.scenario.ModeResult;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The named numbers of a check or of a run. */
public final class Figures {
    private static final Pattern IN_A_SERIES = Pattern.compile("(.+)-(min|p\\d+|max)-ms");
    private static final Pattern WITH_A_UNIT = Pattern.compile("(.+?)-(msg-count|msgs-per-op|count)");

    private Figures() {}

    /**
     * Returns the figures with one type for all numbers, so that a figure is printed the same before and after it is
     * stored.
     */
    public static Map<String, BigDecimal> decimal(Map<String, ? extends Number> figures) {
        Map<String, BigDecimal> decimal = new LinkedHashMap<>();
        figures.forEach((name, value) -> decimal.put(name, new BigDecimal(value.toString())));
        return decimal;
    }

    /** Returns the figures of the modes, and then those of the system. */
    public static Map<String, Number> of(List<ModeResult> modes, Map<String, Number> system) {
        Map<String, Number> all = new LinkedHashMap<>();
        modes.forEach(mode -> all.putAll(mode.figures()));
        all.putAll(system);
        return all;
    }

    /** Returns a line for each group, such as {@code stable-latency: min 0 ms, p50 3 ms}. */
    public static List<String> lines(Map<String, Number> figures) {
        return groups(figures).entrySet().stream()
                .map(group -> AnomalyText.plain(group.getKey() + ": " + String.join(", ", group.getValue())))
                .toList();
    }

    /** Returns the figures that differ only in their quantile, or in what they count, under their common name. */
    public static Map<String, List<String>> groups(Map<String, ? extends Number> figures) {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        figures.forEach((name, value) -> {
            Matcher series = IN_A_SERIES.matcher(name);
            Matcher unit = WITH_A_UNIT.matcher(name);
            List<String> parts = series.matches()
                    ? List.of(series.group(1), series.group(2) + " " + value + " ms")
                    : unit.matches()
                            ? List.of(unit.group(2), unit.group(1) + " " + value)
                            : List.of(name, value.toString());
            groups.computeIfAbsent(parts.get(0), unused -> new ArrayList<>()).add(parts.get(1));
        });
        return groups;
    }
}
