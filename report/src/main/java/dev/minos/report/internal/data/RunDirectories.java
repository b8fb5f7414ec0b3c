package dev.minos.report.internal.data;

import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the runs that a directory holds. */
public final class RunDirectories {
    /** A few figures of a run for the list of all runs, which has no time to read histories. */
    public static final String SUMMARY = "summary.json";

    private RunDirectories() {}

    public static boolean isRun(Path directory) {
        return Files.exists(directory.resolve("run.json"))
                || Files.exists(directory.resolve("verdict.json"))
                || Files.exists(directory.resolve("history.jsonl"));
    }

    public static boolean isSuite(Path directory) {
        return Files.exists(directory.resolve("suite.json"));
    }

    /** Returns the directory itself when it is a run, or the runs in it in the order in which they were made. */
    public static List<Path> runsOf(Path directory) throws IOException {
        if (isRun(directory)) {
            return List.of(directory);
        }
        Map<Path, String> started = new TreeMap<>();
        try (Stream<Path> children = Files.list(directory)) {
            for (Path child : children.filter(RunDirectories::isRun).toList()) {
                started.put(child, RunInfo.read(child).started());
            }
        }
        // A run that was skipped has no beginning, and comes last.
        Stream<Path> runs = started.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparing(String::isEmpty).thenComparing(String::compareTo)))
                .map(Map.Entry::getKey);
        // The runs that an interrupted suite never started, and those that were deleted, have no directory.
        return Stream.concat(runs, RecordedRun.ofSuite(directory).stream())
                .distinct()
                .toList();
    }
}
