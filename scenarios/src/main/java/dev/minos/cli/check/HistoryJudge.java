package dev.minos.cli.check;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.internal.interpret.ModelChoice;
import dev.minos.checker.internal.invariant.UnfitDataException;
import dev.minos.checker.txn.MalformedTransactionException;
import dev.minos.cli.support.ExitCode;
import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.guess.GuessingReader;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.judge.verdict.Verdicts;
import dev.minos.scenario.internal.record.RunRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the history of one file, and has it judged by its run's workload or by a {@link ModelJudge}.
 *
 * @param fields the rules of {@code --field}
 * @param mode the one read mode to judge; null for all
 * @param maxStaleness the staleness bound to check instead of linearizability; null for none
 * @param depth whether weaker consistency is measured as well
 */
public record HistoryJudge(
        ReadOptions reading,
        List<String> fields,
        ModelChoice models,
        TransactionChoice transactions,
        CheckOptions options,
        @Nullable String mode,
        @Nullable Duration maxStaleness,
        Depth depth,
        CheckProgress progress) {
    /** How much is wanted. */
    public enum Depth {
        /** The verdict without hints. */
        TRIAL,
        VERDICT,
        MEASURES
    }

    /** @param model the name of the model, or of the workload whose checker was used */
    record Results(String model, int keys, List<JudgedMode> modes, List<String> notes) {}

    /** Returns a copy with other options and no progress line. */
    HistoryJudge silent(CheckOptions other, Depth wanted) {
        CheckProgress none = CheckProgress.none();
        return new HistoryJudge(reading, fields, models, transactions, other, mode, maxStaleness, wanted, none);
    }

    /** Returns a copy that reads with other options, and checks another model or other levels. */
    HistoryJudge asking(ReadOptions read, ModelChoice model, TransactionChoice levels) {
        return new HistoryJudge(read, fields, model, levels, options, mode, maxStaleness, depth, progress);
    }

    /** Reads a history that is not of a run. */
    public History read(Path file) throws IOException {
        return new GuessingReader(new HistoryFile(file, reading, fields))
                .read(naming(), progress.reading(Files.size(file)));
    }

    /** Returns how a history that is not of a run is read for the chosen model. */
    HistoryFile.Naming naming() {
        return models.isOwn() ? HistoryFile.Naming.FOR_OWN_MODEL : HistoryFile.Naming.STANDARD;
    }

    /** Checks the files with more rules of {@code --field}. The results are empty if they cannot be checked in this way. */
    List<JudgedMode> attempt(Path file, List<Path> joined, List<String> rules) {
        HistoryJudge silent = silent(options.withGracePeriod(Duration.ZERO), Depth.TRIAL);
        HistoryFile source = new HistoryFile(file, reading, fields, joined).with(rules);
        try {
            History history = new GuessingReader(source).read(naming(), bytes -> {});
            return new ModelJudge(silent, file, source.format(), null)
                    .of(history)
                    .modes();
        } catch (IOException | IllegalArgumentException | OutOfMemoryError unfit) {
            return List.of();
        }
    }

    /** Returns why the file cannot be checked with its rules, or null if it can. A model refuses a history before it searches. */
    @Nullable
    String obstacle(HistoryFile source) throws IOException {
        HistoryJudge brief = silent(
                options.ignoringDoubts().withGracePeriod(Duration.ZERO).withTimeout(Duration.ofSeconds(1)),
                Depth.TRIAL);
        try {
            History history = new GuessingReader(source).read(naming(), bytes -> {});
            new ModelJudge(brief, source.file(), source.format(), null).of(history);
            return null;
        } catch (HistoryFormatException e) {
            return "on line " + e.line() + ", " + e.problem();
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }

    /**
     * Reads and checks one file. A pipe is copied first, because it can be read only once, and its beginning tells the
     * format.
     */
    public JudgedHistory judge(Path file) throws IOException {
        boolean isInput = file.equals(HistoryFiles.STANDARD_INPUT);
        if (!isInput && (!Files.exists(file) || Files.isRegularFile(file) || Files.isDirectory(file))) {
            MaelstromRun run = MaelstromRun.of(file);
            return run == null ? judge(file, file, List.of()) : run.judge(this, file);
        }
        Path copy = Files.createTempFile("history-", "");
        try {
            if (isInput) {
                Files.copy(System.in, copy, StandardCopyOption.REPLACE_EXISTING);
            } else {
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
            return judge(copy, file, List.of());
        } catch (HistoryFormatException e) {
            throw e.in(file.toString());
        } finally {
            Files.delete(copy);
        }
    }

    /**
     * Checks the files as one joined history. A single run stays a run, whose history is complete and has a checker of
     * its own.
     */
    JudgedHistory judgeJoined(List<Path> files) throws IOException {
        Path file = files.get(0);
        boolean isRun =
                files.size() == 1 && (RecordedRun.isRun(file.resolveSibling("")) || MaelstromRun.of(file) != null);
        try {
            return isRun ? judge(file) : judge(file, file, files);
        } catch (HistoryFormatException cannotBeJoined) {
            if (isRun || files.size() > 1) {
                throw cannotBeJoined;
            }
            // One file needs no times, and may have any format.
            return judge(file);
        }
    }

    /** @param joined all files of the history if it is joined */
    JudgedHistory judge(Path content, Path file, List<Path> joined) throws IOException {
        Path directory = Objects.requireNonNullElse(file.getParent(), Path.of(""));
        if (!Files.exists(content) && RecordedRun.isOfRun(directory)) {
            History none = History.builder().build();
            RecordedRun run = new RecordedRun(directory);
            return new JudgedHistory(
                    file, Format.JSONL.label(), "", none, 0, List.of(), run.recheck(none), true, run.deletion());
        }
        boolean isRun = joined.isEmpty() && !file.equals(HistoryFiles.STANDARD_INPUT) && RecordedRun.isRun(directory);
        HistoryFile source = new HistoryFile(content, reading, isRun ? List.of() : fields, joined);
        // A run's workload knows its operations by the names that it gave them.
        HistoryFile.Naming naming = isRun ? HistoryFile.Naming.AS_WRITTEN : naming();
        History history = isRun
                ? new GuessingReader(source).read(naming, progress.reading(Files.size(content)))
                : OwnerQuestion.read(this, source, file);
        Format format = source.format();
        RecordedRun run = isRun ? new RecordedRun(directory) : null;
        if (run != null && reading.timeUnit() != null) {
            throw new IllegalArgumentException("--time-unit does not apply to a run, whose times are in nanoseconds");
        }
        if (run != null && !fields.isEmpty()) {
            throw new IllegalArgumentException("--field does not apply to a run");
        }
        Judge own = run == null ? null : ownJudge(run);
        Results found;
        try {
            found = run != null && own != null
                    ? recheck(history, run, own)
                    : new ModelJudge(this, file, format, run).of(history);
        } catch (MalformedTransactionException e) {
            throw history.origin().sources().refusal(file.toString(), e.line(), String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            String problem = String.valueOf(e.getMessage());
            long line = e instanceof UnfitDataException unfit ? unfit.lineIn(history) : 0;
            HistoryFormatException refusal =
                    line > 0 ? history.origin().sources().refusal(file.toString(), line, problem) : null;
            if (run == null) {
                String message = refusal == null ? file + ": " + problem : String.valueOf(refusal.getMessage());
                OwnerQuestion.ask(
                        this, source, problem, message, refusal == null ? ExitCode.USAGE : ExitCode.UNREADABLE_INPUT);
            }
            if (refusal != null) {
                throw refusal;
            }
            throw e;
        }
        List<JudgedMode> modes = found.modes();
        List<String> notes = new ArrayList<>(history.notes());
        List<ModeResult> results = modes.stream().map(JudgedMode::result).toList();
        RunVerdict verdict = run == null
                ? Verdicts.of(results, RunRecord.NONE)
                : own != null && mode == null ? run.verdict(history, results) : run.verdictOfOnly(results);
        notes.addAll(found.notes());
        if ((maxStaleness != null || depth == Depth.MEASURES)
                && reading.timeUnit() == null
                && run == null
                && (format == Format.JSONL || format == Format.JSON)) {
            notes.add("without --time-unit, a number in an event's \"time\" is in nanoseconds");
        }
        if (run != null
                && run.stored().conclusion() != verdict.conclusion()
                && (run.isFinished() || verdict.conclusion() == Conclusion.EXPECTED)) {
            notes.add("the run itself ended differently (" + run.stored().outcome() + "): "
                    + run.stored().sentence());
        }
        for (ModeResult result : results) {
            if (own != null && result.bound() != null) {
                notes.add("the bound of " + result.mode() + " reads is "
                        + RunInfo.read(directory).boundSource(result.mode()));
            }
        }
        if (depth == Depth.MEASURES && results.stream().allMatch(result -> result.measures() == null)) {
            notes.add("--measure applies only to reads of registers, and this is '" + found.model() + "'");
        }
        return new JudgedHistory(
                file, format.label(), found.model(), history, found.keys(), modes, verdict, isRun, notes);
    }

    /** Returns the judge that checks a run as its scenario says, or null if an option asks for something else. */
    private @Nullable Judge ownJudge(RecordedRun run) throws IOException {
        if (models.name() != null || maxStaleness != null || !transactions.equals(TransactionChoice.DEFAULTS)) {
            return null;
        }
        Judge judge = new Judge(run.workload(), options, depth == Depth.MEASURES ? options : null);
        return !run.modes().isEmpty() && (models.equals(ModelChoice.DEFAULTS) || !judge.isOfRegisters()) ? judge : null;
    }

    private Results recheck(History history, RecordedRun run, Judge judge) {
        if (mode != null && !run.modes().contains(mode)) {
            throw new IllegalArgumentException(
                    "the run did not check the mode " + mode + "; its modes are " + String.join(", ", run.modes()));
        }
        List<JudgedMode> judged = new ArrayList<>();
        BiFunction<String, Expectation, Judge.Checked> check = judge.ofModes(history);
        for (String each : mode == null ? run.modes() : List.of(mode)) {
            progress.checking(each, 0);
            Judge.Checked one = check.apply(each, Objects.requireNonNullElse(run.expectation(each), Expectation.ANY));
            // An order for a history that a workload derives from this one is no order of these operations.
            History reads = judge.isOfRegisters() ? history.withReadsOf(each) : null;
            JudgedMode found = new JudgedMode(one.result(), one.check(), reads, one.vacuous(), List.of());
            String late = Verdicts.lateDelivery(one.result(), run.stored().recorded());
            judged.add(late == null ? found : found.unknown(late));
        }
        return new Results(judge.workload().kind().word(), history.byKey().size(), judged, List.of());
    }

    /** Returns the options with the model for this history, for timing its check as it was read. */
    public CheckOptions fitting(Path file, History history) throws IOException {
        Format format = new HistoryFile(file, reading, fields).format();
        ReadOptions.Keys keys = reading.forFile(file).keys();
        return options.ignoringDoubts()
                .withModel(models.forHistory(history, format, keys).model());
    }
}
