package dev.minos.scenario.internal.judge.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.judge.service.Availability;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.judge.verdict.Verdicts;
import dev.minos.scenario.internal.record.DirectoryLock;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.scenario.internal.record.log.NodeLog;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import dev.minos.scenario.internal.record.timeline.Timeline;
import dev.minos.system.ReadMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory of a run of any release: its description, its timeline, its history, and its verdict as it was stored
 * or as it is derived again. Each file is read once, when it is first needed. An instance belongs to one thread.
 */
public final class RecordedRun {
    /** The file with the warnings of the preflight, one a line. */
    public static final String WARNINGS = "warnings.txt";

    /** The verdict on a scenario that its suite has not begun. */
    public static final String NOT_RUN = "No verdict: the suite has not ended.";

    private final RunDirectory directory;
    private final boolean exists;
    private final Standing standing;
    private final RunInfo run;
    /** Missing if the run was killed. */
    private final JsonNode verdict;

    private final Map<String, Expectation> expectations;
    private final RunVerdict stored;
    private @Nullable List<FaultSpan> faults;
    private @Nullable Timeline timeline;
    private @Nullable History history;
    private @Nullable RunVerdict derived;

    /** @throws HistoryFormatException if a file is malformed */
    public RecordedRun(Path path) throws IOException {
        directory = new RunDirectory(path);
        exists = Files.isDirectory(path);
        boolean isLocked = DirectoryLock.isHeld(path) || isInRunningSuite(path);
        run = RunInfo.read(path);
        verdict = Files.exists(directory.verdict()) ? RunFiles.object(directory.verdict()) : listed(path);
        standing = new Standing(Standing.State.of(isLocked, !verdict.isMissingNode()), "run", "");
        Path reading = directory.run();
        try {
            expectations = run.expectations();
            Set<String> nodeLocal = run.systemModes().stream()
                    .filter(mode -> mode.role() == ReadMode.Role.NODE_LOCAL)
                    .map(ReadMode::name)
                    .collect(Collectors.toSet());
            reading = directory.verdict();
            stored = verdict.isMissingNode()
                    ? new RunVerdict(
                            Conclusion.UNKNOWN,
                            Cause.INTERRUPTED,
                            exists ? standing.sentence() : NOT_RUN,
                            List.of(),
                            RunRecord.NONE)
                    : new VerdictReader(nodeLocal).read(verdict);
        } catch (IllegalArgumentException e) {
            throw new HistoryFormatException(reading.toString(), 1, String.valueOf(e.getMessage()));
        }
    }

    private static boolean isInRunningSuite(Path path) throws IOException {
        Path parent = path.toAbsolutePath().normalize().resolveSibling("");
        return Files.exists(new RunDirectory(parent).suite()) && DirectoryLock.isHeld(parent);
    }

    /** Returns whether Minos wrote the directory's {@code run.json}. Other tools use that name too. */
    public static boolean isRun(Path path) throws IOException {
        RunDirectory files = new RunDirectory(path);
        if (Files.exists(files.faults()) && Files.exists(files.status())) {
            // Damage to our own file is reported when it is read.
            return Files.isRegularFile(files.run());
        }
        try {
            // RunInfo loads the workloads and YAML, which takes longer than the check of a short history.
            return Files.isRegularFile(files.run()) && RunInfo.read(path).isOurs();
        } catch (HistoryFormatException | IllegalArgumentException foreign) {
            return hasOutcome(path);
        }
    }

    /**
     * Returns the directories of the scenarios that a suite lists. That of a scenario which never started may not
     * exist.
     */
    public static List<Path> ofSuite(Path suite) throws IOException {
        JsonNode json = RunFiles.object(new RunDirectory(suite).suite());
        Stream<String> ended = RunFiles.values(json.path("scenarios"))
                .map(scenario -> scenario.path("directory").asText());
        return Stream.concat(ended, RunFiles.texts(json.path("pending")).stream())
                .filter(name -> name.matches("\\w[\\w.-]*"))
                .map(suite::resolve)
                .toList();
    }

    /** Returns the scenarios that a suite left out, each with the reason. */
    public static List<Map.Entry<String, String>> skippedIn(Path suite) throws IOException {
        return RunFiles.object(new RunDirectory(suite).suite()).path("skipped").properties().stream()
                .map(one -> Map.entry(one.getKey(), one.getValue().asText()))
                .toList();
    }

    /** Returns whether a directory is that of a run, even of one that has written no file or has been deleted. */
    public static boolean isOfRun(Path path) throws IOException {
        Path absolute = path.toAbsolutePath().normalize();
        return isRun(path)
                || hasOutcome(path)
                || ofSuite(absolute.resolveSibling("")).contains(absolute);
    }

    private static boolean hasOutcome(Path path) throws IOException {
        return RunFiles.object(new RunDirectory(path).verdict()).has("outcome");
    }

    private static JsonNode listed(Path path) throws IOException {
        Path absolute = path.toAbsolutePath().normalize();
        String name = String.valueOf(absolute.getFileName());
        JsonNode json = RunFiles.object(absolute.resolveSibling("suite.json"));
        return RunFiles.values(json.path("scenarios"))
                .filter(scenario -> scenario.path("directory").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    public RunDirectory files() {
        return directory;
    }

    public Standing standing() {
        return standing;
    }

    public RunInfo info() {
        return run;
    }

    /** Returns the faults of the {@link #timeline} without reading the rest, which is long in an endless run. */
    public List<FaultSpan> faults() throws IOException {
        if (faults == null) {
            faults = FaultSpan.read(directory.faults());
        }
        return faults;
    }

    public Timeline timeline() throws IOException {
        if (timeline == null) {
            timeline = Timeline.read(directory, run.nodes(), faults());
        }
        return timeline;
    }

    /**
     * Reads the log of a node, with its lines dated on the run's clock.
     *
     * @param moments those around which a very long log keeps its lines
     */
    public NodeLog log(String node, List<Long> moments) throws IOException {
        return NodeLog.of(directory, run.started(), node, moments);
    }

    public Availability availability() throws IOException {
        Interval clients = new Interval(run.begunNanos(), run.endedNanos() > 0 ? run.endedNanos() : Interval.OPEN);
        return Availability.of(history(), run.nodes(), faults(), clients);
    }

    /** Returns the verdict that the run reached, without a check. The verdict is unknown if the run was killed. */
    public RunVerdict stored() {
        return stored;
    }

    /** Returns whether the run came as far as its verdict. */
    public boolean isFinished() {
        return !verdict.isMissingNode();
    }

    /** Returns whether the run has a directory. Otherwise only its suite tells of it. */
    public boolean exists() {
        return exists;
    }

    /** Returns the warnings of the preflight, or of the {@linkplain #deletion deletion}. */
    public List<String> warnings() throws IOException {
        Path file = directory.path().resolve(WARNINGS);
        return Files.isRegularFile(file) ? Files.readAllLines(file) : deletion();
    }

    /** Returns what to tell a reader if the run's directory was deleted. An unknown scenario may never have had one. */
    public List<String> deletion() {
        return exists || stored.conclusion() == Conclusion.UNKNOWN
                ? List.of()
                : List.of("The files of this scenario are missing, so its outcome is the one that the suite recorded.");
    }

    /** Returns the stored measures of a mode, as JSON, or a missing node if it has none. */
    public JsonNode measures(String mode) {
        return verdict.path("modes").path(mode).path("measures");
    }

    /** Returns what the run expects of a mode, or null if it expects nothing. */
    public @Nullable Expectation expectation(String mode) {
        return expectations.get(mode);
    }

    /** Returns the modes that the run checks, in its order. */
    public List<String> modes() {
        return run.modes();
    }

    /** @throws HistoryFormatException if the workload is not on the class path, or rejects the recorded settings */
    public Workload workload() throws HistoryFormatException {
        try {
            return run.recordedWorkload();
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw new HistoryFormatException(directory.run().toString(), 1, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the run's history, which is empty if the run has none. The file may have been compressed since the run.
     */
    public History history() throws IOException {
        if (history == null) {
            Path plain = directory.history();
            Path file = Files.exists(plain) ? plain : plain.resolveSibling(plain.getFileName() + ".gz");
            history = Files.exists(file)
                    ? Histories.read(file)
                    : History.builder().build();
        }
        return history;
    }

    /** Returns the stored verdict, or for a run that was killed the one that its history allows. */
    public RunVerdict verdict() throws IOException {
        if (derived == null) {
            derived = isFinished() ? stored : recheck(history());
        }
        return derived;
    }

    /**
     * Checks every mode again as the run did, without the measures. A history that is missing is an empty one, but a
     * scenario without a directory keeps the verdict that its suite recorded.
     */
    public RunVerdict recheck(History history) throws HistoryFormatException {
        if (!exists) {
            return stored;
        }
        if (history.size() == 0 && stored.modes().isEmpty()) {
            return verdict(history, List.of());
        }
        BiFunction<String, Expectation, Judge.Checked> check =
                new Judge(workload(), Judge.OPTIONS, null).ofModes(history);
        List<ModeResult> results = modes().stream()
                .map(mode -> check.apply(mode, expectations.getOrDefault(mode, Expectation.ANY))
                        .result())
                .toList();
        return verdict(history, results);
    }

    /** Returns the run's verdict, given new results for all of its modes. */
    public RunVerdict verdict(History history, List<ModeResult> modes) {
        RunRecord recorded = stored.recorded();
        if (history.size() < recorded.operations()) {
            String why =
                    "the history has only " + history.size() + " of at least " + recorded.operations() + " operations";
            recorded = recorded.with(Notes.of(Effect.UNTESTED.of(why)));
        }
        if (verdict.has("observations") && !stored.modes().isEmpty()) {
            return Verdicts.of(modes, recorded);
        }
        // Releases before 0.3.0, and runs that ended before their check, have their observations only as one sentence.
        String said = stored.sentence().isEmpty() ? stored.outcome() : stored.sentence();
        Cause cause = stored.cause();
        Notes implied = switch (cause) {
            case SYSTEM_FAILURE -> Notes.of(Effect.STORE_FAILED.of(said));
            case TESTBED_FAILURE -> Notes.of(Effect.TESTBED_FAILED.of(said));
            case INCONCLUSIVE -> Notes.of(Effect.UNTESTED.of(said));
            case ANOMALY -> Notes.of(Effect.UNTESTED.of("the run found a violation that this check does not find"));
            case INTERRUPTED -> Notes.of(Effect.INTERRUPTED.of(""));
            case NONE, LOST_WRITES, VIOLATION_NOT_SHOWN -> Notes.NONE;
        };
        RunVerdict again = Verdicts.of(modes, recorded.with(implied));
        boolean isOnlyStored = cause != Cause.NONE && cause != Cause.ANOMALY && cause != Cause.VIOLATION_NOT_SHOWN;
        return isOnlyStored && again.cause() == cause ? again.saying(again.conclusion(), cause, said) : again;
    }

    /**
     * Returns the verdict of a check that differs from the run's, such as that of a single mode: only these results
     * count, and the lost writes of a run that failed, which belong to no mode or model. An expected violation cannot
     * be called missing, though, if the run itself was inconclusive.
     */
    public RunVerdict verdictOfOnly(List<ModeResult> modes) {
        LostWrites lost =
                stored.conclusion() == Conclusion.VIOLATED ? stored.recorded().lostWrites() : LostWrites.NONE;
        RunVerdict alone = Verdicts.of(modes, RunRecord.of(lost));
        boolean isInconclusive = stored.conclusion() == Conclusion.UNKNOWN || stored.conclusion() == Conclusion.FAILED;
        return alone.cause() == Cause.VIOLATION_NOT_SHOWN && isInconclusive
                ? alone.saying(Conclusion.UNKNOWN, Cause.INCONCLUSIVE, stored.sentence())
                : alone;
    }
}
