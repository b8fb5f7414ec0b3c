package dev.minos.drivers.launch;

import dev.minos.fault.internal.support.Durations;
import dev.minos.yaml.YamlMap;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts a scenario's {@code election-timeout} into the forms in which stores take it.
 *
 * @param usual the timeout where a scenario sets none; null if the file does not declare it
 * @param tick the unit of a store that counts in ticks
 */
public record ElectionTimeout(
        @Nullable Range usual, @Nullable Duration tick) {
    /** The key of a system file, and the node option of a scenario. */
    public static final String KEY = "election-timeout";

    private static final Range ANY = Range.parse("1s");
    private static final int HEARTBEATS = 10;

    /** The bounds of a random timeout. */
    public record Range(Duration min, Duration max) {
        /** Reads {@code MIN..MAX}, or {@code MIN} for a range up to twice as much. */
        static Range parse(String text) {
            String[] bounds = text.split("\\.\\.", 2);
            Duration min = YamlMap.parseDuration(bounds[0]);
            Duration max = min != null && bounds.length == 1
                    ? min.multipliedBy(2)
                    : YamlMap.parseDuration(bounds[bounds.length - 1]);
            if (min == null || max == null || min.toMillis() < 1 || max.compareTo(min) < 0) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not an election timeout such as 300ms..600ms or 1s.");
            }
            return new Range(min, max);
        }
    }

    public static ElectionTimeout read(YamlMap file) {
        if (!file.has(KEY)) {
            return new ElectionTimeout(null, null);
        }
        YamlMap yaml = file.map(KEY).allowing(List.of("default", "tick"));
        Duration tick = yaml.has("tick") ? yaml.duration("tick") : null;
        if (tick != null && tick.toMillis() < 1) {
            throw yaml.mistake("tick", "'tick' is " + Durations.text(tick) + ", expected at least 1ms.");
        }
        String usual = yaml.textOrNull("default");
        try {
            return new ElectionTimeout(usual == null ? null : Range.parse(usual), tick);
        } catch (IllegalArgumentException e) {
            throw yaml.mistake("default", String.valueOf(e.getMessage()));
        }
    }

    /** The placeholders of the forms. Those in ticks need {@link #tick}. */
    public List<String> names() {
        return List.copyOf(forms(ANY).keySet());
    }

    /**
     * The values of {@link #names}; none if there is neither an option nor a default.
     *
     * @throws IllegalArgumentException if the option is not a timeout
     */
    Map<String, String> values(@Nullable String option) {
        Range range = option == null ? usual : Range.parse(option);
        return range == null ? Map.of() : forms(range);
    }

    private Map<String, String> forms(Range range) {
        Map<String, String> forms = new TreeMap<>();
        long min = range.min().toMillis();
        long max = range.max().toMillis();
        forms.put("election-min-ms", Long.toString(min));
        forms.put("election-max-ms", Long.toString(max));
        forms.put("election-min-s", seconds(min));
        forms.put("election-max-s", seconds(max));
        forms.put("heartbeat-ms", Long.toString(Math.max(1, min / HEARTBEATS)));
        if (tick != null) {
            long least = (min - 1) / tick.toMillis() + 1;
            // Rounding must leave a range, or all nodes would stand for election at once.
            long most = Math.max((max - 1) / tick.toMillis() + 1, max > min ? least + 1 : least);
            forms.put("election-min-ticks", Long.toString(least));
            forms.put("election-max-ticks", Long.toString(most));
        }
        return forms;
    }

    private static String seconds(long millis) {
        return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
    }
}
