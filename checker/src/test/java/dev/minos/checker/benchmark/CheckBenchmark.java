package dev.minos.checker.benchmark;

import static dev.minos.checker.benchmark.Measurement.VALID;
import static dev.minos.checker.benchmark.Measurement.VIOLATED;

import dev.minos.checker.benchmark.Simulation.Event;
import dev.minos.checker.benchmark.Simulation.Shape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/**
 * Times {@code minos check} on every built-in model in every format, valid and violated. The checker's README lists the
 * options. The exit code is 1 if a cell has another verdict than the expected one, or grows too fast.
 */
public final class CheckBenchmark {
    private static final Map<String, String> DEFAULTS = Map.of(
            "--launcher", "./minos",
            "--cells", "",
            "--sizes", "10000,100000",
            "--seed", "1",
            "--indeterminate", "0",
            "--runs", "1",
            "--limit", "60",
            "--keep", "");

    /** Ten times the operations may take twelve times as long. */
    private static final double GROWTH_ALLOWANCE = 1.2;

    private static final Cell BASELINE = new Cell(Workload.BASELINE, Layout.JSONL, VALID);

    private record Cell(Workload workload, Layout layout, String expected) {
        String name() {
            return workload.name() + "/" + layout.label() + "/" + expected;
        }
    }

    private final Map<String, String> options;
    private final List<Integer> sizes;
    private final Map<Integer, Measurement> baselines = new HashMap<>();
    private int failures;

    private CheckBenchmark(Map<String, String> options) {
        this.options = options;
        sizes = Stream.of(option("--sizes").split(",")).map(Integer::valueOf).toList();
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Map<String, String> options = new TreeMap<>(DEFAULTS);
        for (int i = 0; i < arguments.length; i += 2) {
            if (i + 1 == arguments.length || options.put(arguments[i], arguments[i + 1]) == null) {
                System.err.println("The options and their defaults are " + new TreeMap<>(DEFAULTS) + ".");
                System.exit(64);
            }
        }
        System.exit(new CheckBenchmark(options).run() ? 0 : 1);
    }

    private String option(String name) {
        return Objects.requireNonNull(options.get(name));
    }

    private boolean run() throws IOException, InterruptedException {
        System.out.println(options);
        // The first check may build the launcher's jars and its class archive.
        measure(BASELINE, 100, 1, Duration.ofMinutes(10));
        System.out.printf("%-46s", "cell");
        sizes.forEach(size -> System.out.printf(Locale.ROOT, " | %,9d: CPU s ratio    MiB ratio", size));
        System.out.println(sizes.size() > 1 ? " | growth" : "");
        List<Cell> cells = cells();
        for (Cell cell : cells) {
            System.out.println(row(cell));
        }
        System.out.println(failures + " of " + cells.size() + " cells failed.");
        return failures == 0;
    }

    /** The baseline, and then the cells that the filter finds. */
    private List<Cell> cells() {
        Pattern filter = Pattern.compile(option("--cells"));
        List<Cell> cells = new ArrayList<>(List.of(BASELINE));
        for (Workload workload : Workload.ALL) {
            Stream.of(Layout.values())
                    .filter(layout -> layout.holds(workload))
                    .flatMap(layout -> Stream.of(VALID, VIOLATED).map(verdict -> new Cell(workload, layout, verdict)))
                    .filter(cell -> !cell.equals(BASELINE)
                            && filter.matcher(cell.name()).find())
                    .forEach(cells::add);
        }
        return cells;
    }

    /** A cell that fails at one size is not tried at the next. */
    private String row(Cell cell) throws IOException, InterruptedException {
        StringBuilder row = new StringBuilder(String.format("%-46s", cell.name()));
        List<Double> seconds = new ArrayList<>();
        for (int size : sizes) {
            int runs = Integer.parseInt(option("--runs"));
            Duration limit = Duration.ofSeconds(Long.parseLong(option("--limit")));
            Measurement own = measure(cell, size, cell.equals(BASELINE) ? Math.max(3, runs) : runs, limit);
            Measurement baseline = baselines.computeIfAbsent(size, unused -> own);
            seconds.add(own.cpuSeconds());
            row.append(String.format(
                    Locale.ROOT,
                    " | %16.2f %5.1f %6.0f %5.1f",
                    own.cpuSeconds(),
                    own.cpuSeconds() / baseline.cpuSeconds(),
                    own.peakMebibytes(),
                    own.peakMebibytes() / baseline.peakMebibytes()));
            if (!own.verdict().equals(cell.expected())) {
                return row + failed(own.verdict());
            }
        }
        return row + growth(seconds);
    }

    private String growth(List<Double> seconds) {
        int last = sizes.size() - 1;
        if (last == 0) {
            return "";
        }
        double growth = seconds.get(last) / seconds.get(last - 1);
        boolean isTooFast = growth > GROWTH_ALLOWANCE * sizes.get(last) / sizes.get(last - 1);
        return String.format(Locale.ROOT, " | %6.1f", growth) + (isTooFast ? failed("growth") : "");
    }

    private String failed(String reason) {
        failures++;
        return "  FAILED: " + reason;
    }

    /** The run with the median CPU time, or the first with an unexpected verdict. */
    private Measurement measure(Cell cell, int size, int runs, Duration limit)
            throws IOException, InterruptedException {
        boolean keeps = !option("--keep").isEmpty();
        Path directory = keeps
                ? Files.createDirectories(Path.of(option("--keep"), cell.name(), String.valueOf(size)))
                : Files.createTempDirectory("minos-benchmark");
        try {
            List<String> command = new ArrayList<>(List.of(
                    option("--launcher"), "check", "--model", cell.workload().model()));
            if (cell.workload().model().equals("bank")) {
                command.add("--total=" + Accounts.TOTAL); // A transfer may precede the first read.
            }
            command.addAll(cell.layout().write(history(cell, size), directory));
            List<Measurement> all = new ArrayList<>();
            while (all.size() < runs) {
                Measurement one = Measurement.of(command, limit, directory);
                if (!one.verdict().equals(cell.expected())) {
                    return one;
                }
                all.add(one);
            }
            all.sort(Comparator.comparingDouble(Measurement::cpuSeconds));
            return all.get(runs / 2);
        } finally {
            if (!keeps) {
                PathUtils.deleteDirectory(directory);
            }
        }
    }

    private List<Event> history(Cell cell, int size) {
        // Neither of these formats has indeterminate operations.
        boolean isDefinite = cell.layout() == Layout.PLUME || cell.layout() == Layout.PORCUPINE_KV;
        double percent = isDefinite ? 0 : Double.parseDouble(option("--indeterminate"));
        Shape shape = new Shape(size, percent, Long.parseLong(option("--seed")));
        return cell.expected().equals(VALID)
                ? Simulation.valid(cell.workload(), shape)
                : Simulation.violated(cell.workload(), shape);
    }
}
