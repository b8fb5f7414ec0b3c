package dev.minos.cli.run;

import dev.minos.cli.support.UsageException;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.shrink.Replay;
import dev.minos.scenario.internal.shrink.Reproduction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What {@code replay} and {@code shrink} are given: a run, a directory with a finding's scenario, or such a file.
 *
 * @param run the run that describes the system
 * @param finding the scenario that was made to reproduce its failure; null if there is none
 */
record RecordedFailure(RecordedRun run, @Nullable Path finding) {
    /** The file in which {@code shrink} keeps {@link #commands}. */
    static final String COMMANDS = "commands.txt";

    static RecordedFailure of(Path named) throws IOException {
        boolean isFile = Files.isRegularFile(named) && named.toString().endsWith(".yaml");
        if (!isFile && !Files.isDirectory(named)) {
            throw new UsageException("There is no run " + named + ".");
        }
        // The path may be runs/latest, which is about to move.
        Path directory = isFile ? named.toRealPath().resolveSibling("") : named.toRealPath();
        Path finding = isFile ? named.toRealPath() : directory.resolve(Reproduction.FILE);
        List<Path> runs = Replay.isRun(directory) ? List.of(directory) : runsIn(directory);
        if (!Replay.isRun(directory) && (runs.isEmpty() || !Files.exists(finding))) {
            List<String> names =
                    runs.stream().map(run -> run.getFileName().toString()).toList();
            throw new UsageException(named
                    + (isFile ? " is not in the directory of a run." : " is not the directory of a single run.")
                    + (runs.isEmpty() ? "" : " It contains " + String.join(", ", names) + "."));
        }
        RecordedRun run = new RecordedRun(runs.size() == 1 ? runs.get(0) : withSymptom(runs, finding));
        run.faults(); // Reports a damaged line as unreadable input, with its number.
        return new RecordedFailure(run, Files.exists(finding) ? finding : null);
    }

    /**
     * Returns a replay that shows the finding's symptom, or else the first. Beside the result of {@code shrink} are its
     * replays, of which some have failed in another way.
     */
    private static Path withSymptom(List<Path> replays, Path finding) throws IOException {
        String symptom = ScenarioFile.readRecorded(finding).symptom();
        for (Path replay : replays) {
            if (FailureKind.isShownBy(symptom, new RecordedRun(replay))) {
                return replay;
            }
        }
        return replays.get(0);
    }

    private static List<Path> runsIn(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(Replay::isRun).sorted().toList();
        }
    }

    /** Returns the command that made the run, and for the result of {@code shrink} also those that led to it. */
    String commands() throws IOException {
        Path earlier = finding == null ? null : finding.resolveSibling(COMMANDS);
        return run.info().command() + "\n"
                + (earlier != null && Files.exists(earlier) ? Files.readString(earlier) : "");
    }

    /** Returns the failure that the finding names, or else the run's first; null if the run shows none. */
    @Nullable
    FailureKind kind() throws IOException {
        String symptom = ScenarioFile.readRecorded(finding == null ? run.files().scenario() : finding)
                .symptom();
        List<FailureKind> kinds = FailureKind.shownBy(run);
        return kinds.stream()
                .filter(kind -> symptom != null && FailureKind.recurs(symptom, List.of(kind)))
                .findFirst()
                .orElse(kinds.isEmpty() ? null : kinds.get(0));
    }

    /** Returns the finding's scenario as it is written, or else the run with its recorded faults. Either names its symptom. */
    Replay replay() throws IOException {
        Replay recorded = Replay.of(run);
        Scenario written =
                ScenarioFile.readRecorded(finding == null ? run.files().scenario() : finding);
        boolean isReproduction = finding != null || written.symptom() != null;
        // The further findings of a released run do not say which of its failures is theirs.
        boolean isFirst = finding == null || finding.endsWith(Reproduction.FILE);
        FailureKind kind = isFirst && run.verdict().isStoreFailure() ? kind() : null;
        // A run of a finding's scenario may have failed in a new way, which is then the one to replay.
        boolean keepsSymptom =
                written.symptom() != null && (finding != null || FailureKind.isShownBy(written.symptom(), run));
        Scenario scenario = ScenarioBuilder.of(
                isReproduction ? written : recorded.scenario(),
                draft -> draft.symptom = keepsSymptom || kind == null ? draft.symptom : kind.key());

        return new Replay(
                scenario,
                recorded.unbroken() && !isReproduction,
                scenario.seedOr(recorded.seed()),
                recorded.packets(),
                recorded.outcome());
    }
}
