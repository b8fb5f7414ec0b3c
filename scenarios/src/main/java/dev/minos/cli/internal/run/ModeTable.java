package dev.minos.cli.internal.run;

import dev.minos.scenario.ModeResult;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.result.Availability;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The terminal's comparison of the read modes of one run: staleness, latency and availability. */
final class ModeTable {
    private static final String ROW = "%11s %13s %16s %9s %9s  %9s";

    private ModeTable() {}

    /** No lines if the run measured no read mode. */
    static List<String> of(RunResult result) {
        Availability availability = Availability.of(result);
        List<ModeResult> modes = result.modes().stream()
                .filter(mode -> result.scenario().workload().readModes().contains(mode.mode()))
                .filter(mode -> availability.modes().contains(mode.mode()))
                .toList();
        int width = modes.stream().mapToInt(mode -> mode.mode().length()).reduce("mode".length(), Math::max);
        List<Availability.Scope> scopes = Stream.of(Availability.Scope.values())
                .filter(scope -> scope == Availability.Scope.OVERALL
                        || modes.stream()
                                .anyMatch(mode ->
                                        availability.share(mode.mode(), scope).wholeNanos() > 0))
                .toList();
        String format = "  %-" + width + "s  " + ROW + " %13s".repeat(scopes.size() - 1);
        List<String> lines = new ArrayList<>();
        for (ModeResult mode : modes) {
            List<String> cells = new ArrayList<>(List.of(mode.mode(), stale(mode.staleness())));
            cells.add(greatest(mode.staleness()));
            cells.add(mode.bound() == null ? "-" : mode.bound().text());
            cells.add(millis(availability.latencyMillis(mode.mode(), 50)));
            cells.add(millis(availability.latencyMillis(mode.mode(), 99)));
            for (Availability.Scope scope : scopes) {
                cells.add(availability.share(mode.mode(), scope).text(scope));
            }
            lines.add(format.formatted(cells.toArray()));
        }
        if (!lines.isEmpty()) {
            List<String> head = new ArrayList<>(
                    List.of("mode", "stale reads", "max staleness", "bound", "p50", "p99", "available"));
            scopes.stream().skip(1).forEach(scope -> head.add(scope.title));
            lines.add(0, format.formatted(head.toArray()));
            long omitted = availability.shortPartitions();
            if (omitted > 0) {
                lines.add("  the sides of " + omitted + (omitted == 1 ? " partition" : " partitions")
                        + " are not compared: the election took most of the time");
            }
        }
        return lines;
    }

    private static String stale(ModeResult.@Nullable StaleReads reads) {
        if (reads == null || reads.reads() == 0) {
            return "-";
        }
        double percent = 100.0 * reads.stale() / reads.reads();
        return percent == 0 ? "0 %" : percent < 0.1 ? "< 0.1 %" : String.format(Locale.ROOT, "%.1f %%", percent);
    }

    private static String greatest(ModeResult.@Nullable StaleReads reads) {
        if (reads == null || reads.reads() == 0) {
            return "-";
        }
        double millis = reads.maxMillis();
        return reads.stale() == 0
                ? "0"
                : millis < 1000 ? millis(millis) : String.format(Locale.ROOT, "%.1f s", millis / 1000);
    }

    private static String millis(double value) {
        return value < 0 ? "-" : String.format(Locale.ROOT, value < 10 ? "%.1f ms" : "%.0f ms", value);
    }
}
