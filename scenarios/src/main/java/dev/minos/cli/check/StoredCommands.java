package dev.minos.cli.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.cli.support.UnreadableInputException;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunJson;
import dev.minos.scenario.internal.judge.stored.Standing;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.search.finding.Journal;
import dev.minos.search.finding.SearchRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The suites and searches among the paths of a check, whose outcomes are more than those of their histories. */
final class StoredCommands {
    private StoredCommands() {}

    /**
     * The result of a search, or of a suite that has not ended.
     *
     * @param outcome without the results of the histories that are checked again
     */
    record Result(Path directory, Standing.State state, Conclusion outcome, String sentence) {
        String json() {
            ObjectNode json = RunJson.object().put("file", directory.toString());
            switch (outcome) {
                case EXPECTED, VIOLATED -> json.put("valid", outcome == Conclusion.EXPECTED);
                case UNKNOWN, FAILED -> json.put("valid", "unknown");
            }
            return json.put("state", state.text()).put("reason", sentence).toString();
        }
    }

    /** Returns whether a path is a search, which keeps too few of its episodes for a check to give its outcome. */
    static boolean isSearch(Path path) {
        return Files.isDirectory(path) && Journal.isSearch(path);
    }

    /** @param files the histories that were found in the paths */
    static List<Result> results(List<Path> paths, List<Path> files) throws IOException {
        List<Result> results = new ArrayList<>();
        for (Path path : paths) {
            if (isSearch(path)) {
                results.add(ofSearch(path));
            }
        }
        for (Path suite : suites(paths, files)) {
            Standing standing = Standing.of(suite);
            if (!standing.hasEnded()) {
                results.add(new Result(suite, standing.state(), standing.outcome(List.of()), standing.sentence()));
            }
        }
        return results;
    }

    private static Result ofSearch(Path directory) throws IOException {
        try {
            SearchRecord search = SearchRecord.read(List.of(directory));
            return new Result(directory, search.standing().state(), search.conclusion(), search.sentence());
        } catch (Journal.Damaged e) {
            throw new UnreadableInputException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns a line for each scenario that a suite has left out. */
    static List<String> skipped(List<Path> paths, List<Path> files) throws IOException {
        Set<String> lines = new LinkedHashSet<>();
        for (Path suite : suites(paths, files)) {
            RecordedRun.skippedIn(suite)
                    .forEach(one -> lines.add(AnomalyText.plain(one.getKey() + " skipped: " + one.getValue())));
        }
        return List.copyOf(lines);
    }

    /** Returns the suites in or below the named directories. */
    private static Set<Path> suites(List<Path> paths, List<Path> files) {
        Set<Path> suites = new LinkedHashSet<>();
        for (Path file : files) {
            Path suite = file.getParent() == null ? null : file.getParent().getParent();
            if (suite != null
                    && paths.stream().anyMatch(suite::startsWith)
                    && Files.exists(new RunDirectory(suite).suite())) {
                suites.add(suite);
            }
        }
        return suites;
    }
}
