package dev.minos.cli.bench.targets;

import java.util.List;
import java.util.Locale;

/** The values of one figure in several rounds. */
public record Spread(List<Double> values) {
    public Spread {
        values = values.stream().sorted().toList();
    }

    /** NaN of no values. */
    public double median() {
        int size = values.size();
        return size == 0 ? Double.NaN : (values.get((size - 1) / 2) + values.get(size / 2)) / 2;
    }

    /** The median, and of several values the range. */
    public String text(String format) {
        String median = text(format, median());
        return values.size() < 2
                ? median
                : median + " (" + text(format, values.get(0)) + " to " + text(format, values.get(values.size() - 1))
                        + ")";
    }

    private static String text(String format, double value) {
        if (Double.isNaN(value)) {
            return "not measured";
        }
        return Double.isInfinite(value) ? "not within the run" : String.format(Locale.ROOT, format, value);
    }
}
