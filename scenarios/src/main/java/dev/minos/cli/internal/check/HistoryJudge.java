package dev.minos.cli.internal.check;

import dev.minos.checker.BoundedStaleness;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Invariants;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Models;
import dev.minos.checker.NilRead;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.checker.measure.Consistency;
import dev.minos.checker.measure.ModeConsistency;
import dev.minos.checker.txn.MalformedTransactionException;
import dev.minos.cli.internal.model.Hints;
import dev.minos.cli.internal.model.IgnoredFailures;
import dev.minos.cli.internal.model.ModelChoice;
import dev.minos.cli.internal.model.Recognition;
import dev.minos.fault.Durations;
import dev.minos.history.Format;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.maelstrom.EchoWorkload;
import dev.minos.scenario.internal.result.Judge;
import dev.minos.scenario.internal.result.RecordedRun;
import dev.minos.scenario.internal.result.RunInfo;
import dev.minos.scenario.internal.result.RunRecord;
import dev.minos.scenario.internal.result.RunVerdict;
import dev.minos.scenario.internal.result.Verdicts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and judges the history of one file.
 *
 * @param fields the rules of {@code --field}
 * @param mode the one read mode to judge; null for all
 * @param maxStaleness the staleness bound to check instead of linearizability; null for none
 * @param depth whether weaker consistency is measured as well
 * @param failOnVacuous whether a history in which nothing was observed is unknown in every format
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
        boolean failOnVacuous,
        CheckProgress progress) {
    /** How much is wanted. */
    public enum Depth {
        /** The verdict without hints and warnings. */
        TRIAL,
        VERDICT,
        MEASURES
    }

    /**
     * What a model's checker found.
     *
     * @param level the consistency levels that were asked for; null if the model has none
     * @param vacuous why nothing was observed; null if something was
     */
    record Found(
            CheckResult check,
            int keys,
            @Nullable String level,
            boolean linearizability,
            @Nullable String vacuous,
            List<String> notes,
            List<String> hints) {
        Found(CheckResult check, int keys, @Nullable String level, boolean linearizability, @Nullable String vacuous) {
            this(check, keys, level, linearizability, vacuous, List.of(), List.of());
        }
    }

    /** @param model the name of the model, or of the workload whose checker was used */
    record Results(String model, int keys, List<JudgedMode> modes, List<String> notes) {}

    private static final int READS_LOOKED_AT = 100;

    /** The same with other options and no progress line. */
    HistoryJudge silent(CheckOptions other, Depth wanted) {
        CheckProgress none = CheckProgress.none();
        return new HistoryJudge(
                reading, fields, models, transactions, other, mode, maxStaleness, wanted, failOnVacuous, none);
    }

    /** The same for another question. */
    HistoryJudge asking(ReadOptions read, ModelChoice model, TransactionChoice levels) {
        return new HistoryJudge(
                read, fields, model, levels, options, mode, maxStaleness, depth, failOnVacuous, progress);
    }

    /** Reads a history that is not of a run. */
    public History read(Path file) throws IOException {
        return Histories.readStandardized(file, reading, fields, progress.reading(Files.size(file)));
    }

    /** Jepsen's tests add fields and fail reads freely, so only the other formats get notes about that. */
    static boolean isHomeMade(Format format) {
        return format == Format.JSONL || format == Format.JSON || format == Format.CSV;
    }

    /** A pipe can be read once only, and its beginning tells the format. */
    public JudgedHistory judge(Path file) throws IOException {
        boolean isInput = file.equals(HistoryFiles.STANDARD_INPUT);
        if (!isInput && (!Files.exists(file) || Files.isRegularFile(file) || Files.isDirectory(file))) {
            MaelstromRun run = MaelstromRun.of(file);
            return run == null ? judge(file, file) : run.judge(this, file);
        }
        Path copy = Files.createTempFile("history-", "");
        try {
            if (isInput) {
                Files.copy(System.in, copy, StandardCopyOption.REPLACE_EXISTING);
            } else {
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
            return judge(copy, file);
        } catch (HistoryFormatException e) {
            throw e.in(file.toString());
        } finally {
            Files.delete(copy);
        }
    }

    JudgedHistory judge(Path content, Path file) throws IOException {
        Path directory = Objects.requireNonNullElse(file.getParent(), Path.of(""));
        if (!Files.exists(content) && RecordedRun.hasVerdict(directory)) {
            History none = History.builder().build();
            RunVerdict verdict = new RecordedRun(directory).recheck(none);
            return new JudgedHistory(file, Format.JSONL.label(), "", none, 0, List.of(), verdict, true, List.of());
        }
        Format format = format(content);
        boolean isRun = !file.equals(HistoryFiles.STANDARD_INPUT) && RecordedRun.isRun(directory);
        HistoryFile.Report report = new HistoryFile.Report(progress.reading(Files.size(content)));
        // A run's workload knows its operations by the names that it gave them.
        History history = isRun
                ? Histories.read(content, reading, report)
                : Histories.readStandardized(content, reading, fields, report);
        HistoryFile source = new HistoryFile(content, reading, report.fields);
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
            found = run != null && own != null ? recheck(history, run, own) : byModel(file, format, history, run);
        } catch (MalformedTransactionException e) {
            throw new HistoryFormatException(file.toString(), e.line(), String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            List<String> guess =
                    run == null && isHomeMade(format) ? source.guessFields().get(0) : List.of();
            throw guess.isEmpty() ? e : new IllegalArgumentException(e.getMessage() + FieldRule.advice(guess), e);
        }
        List<String> notes = new ArrayList<>(history.notes());
        if (run == null) {
            UnusedInput unused = new UnusedInput(this, source, format, history, report);
            found = new Results(found.model(), found.keys(), unused.warn(found.modes()), found.notes());
            notes.addAll(unused.notes());
        }
        List<ModeResult> results =
                found.modes().stream().map(JudgedMode::result).toList();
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
                file, format.label(), found.model(), history, found.keys(), found.modes(), verdict, run != null, notes);
    }

    /** A run is checked as its scenario says; null if an option asks for something else. */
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

    Results byModel(Path file, Format format, History history, @Nullable RecordedRun run) {
        // Our own format claims to have tested something; a foreign file is what it is.
        boolean mustObserve = format == Format.JSONL || failOnVacuous;
        String model = transactions.model(models, history);
        if (model != null) {
            return ofTransactions(model, history, format, mustObserve);
        }
        if (models.name() == null && mode == null && maxStaleness == null && isEcho(history)) {
            JudgedMode echo = JudgedMode.of("", "return every payload", EchoWorkload.check(history));
            return new Results("echo", 0, List.of(echo), List.of());
        }
        ModelChoice.Chosen chosen =
                models.forHistory(history, format, reading.forFile(file).keys());
        List<JudgedMode> judged = new ArrayList<>();
        for (String each : modes(history)) {
            judged.add(judge(each == null ? history : history.withReadsOf(each), each, chosen, run, mustObserve));
        }
        return new Results(chosen.model().name(), history.byKey().size(), judged, notes(history, format, file, chosen));
    }

    private static boolean isEcho(History history) {
        return IntStream.range(0, history.size()).allMatch(op -> history.f(op).equals("echo"))
                && IntStream.range(0, history.size()).anyMatch(op -> history.ended(op) != History.NEVER);
    }

    private Results ofTransactions(String model, History history, Format format, boolean mustObserve) {
        if (mode != null || maxStaleness != null) {
            throw new IllegalArgumentException(
                    (mode != null ? "--mode" : "--max-staleness") + " does not apply to the model " + model);
        }
        progress.checking(null, 0);
        long start = System.nanoTime();
        Found found = transactions.check(model, history, format, models.initial(), options.timeout());
        CheckResult check = checked(found, mustObserve);
        ModeResult result = result(null, found, check, null, System.nanoTime() - start);
        JudgedMode only = new JudgedMode(result, check, null, found.vacuous(), found.hints());
        List<String> notes = new ArrayList<>(found.notes());
        Recognition bank = models.name() == null && model.equals("bank") ? Recognition.ofBank(history, models) : null;
        if (bank != null) {
            notes.add(bank.note());
        }
        return new Results(model, found.keys(), List.of(only), notes);
    }

    private List<String> notes(History history, Format format, Path file, ModelChoice.Chosen chosen) {
        List<String> notes = new ArrayList<>(chosen.notes());
        if (Models.invariant(chosen.model())) {
            notes.add(chosen.model().name() + " checks an invariant that is weaker than linearizability");
        }
        if (reading.forFile(file).keys() == ReadOptions.Keys.NONE
                && format != Format.JSONL
                && !chosen.model().name().startsWith("set")
                && looksIndependent(history)) {
            notes.add("every value read is a pair; if these are Jepsen's [key value], use --independent");
        }
        if (IntStream.range(0, history.size())
                .anyMatch(op -> history.f(op).equals("dequeue")
                        && history.values().get(history.argument(op)) instanceof List<?> pair
                        && pair.size() == 2)) {
            notes.add("a dequeue is invoked with a pair; if these are Jepsen's [key value], use --independent");
        }
        return notes;
    }

    /** Whether the first reads all returned pairs, as those of Jepsen's independent workloads do. */
    private static boolean looksIndependent(History history) {
        int reads = 0;
        for (int i = 0; i < history.size() && reads < READS_LOOKED_AT; i++) {
            if (history.f(i).equals(Operation.READ) && history.outcome(i) == Outcome.OK) {
                reads++;
                if (!(history.values().get(history.result(i)) instanceof List<?> pair) || pair.size() != 2) {
                    return false;
                }
            }
        }
        return reads > 0;
    }

    private Format format(Path file) throws IOException {
        return new HistoryFile(file, reading, fields).format();
    }

    /** The options with the model for this history. */
    public CheckOptions fitting(Path file, History history) throws IOException {
        return options.withModel(
                models.forHistory(history, format(file), reading.forFile(file).keys())
                        .model());
    }

    /** The modes to judge: a single null when reads name none. */
    private List<@Nullable String> modes(History history) {
        List<String> modes = history.modes();
        if (mode != null) {
            if (!modes.contains(mode)) {
                throw new IllegalArgumentException("no read has the mode " + mode
                        + (modes.isEmpty()
                                ? "; the reads have no modes"
                                : "; their modes are " + String.join(", ", modes)));
            }
            return List.of(mode);
        }
        List<@Nullable String> all = new ArrayList<>(modes);
        if (all.isEmpty()) {
            all.add(null);
        }
        return all;
    }

    private JudgedMode judge(
            History history,
            @Nullable String named,
            ModelChoice.Chosen chosen,
            @Nullable RecordedRun run,
            boolean mustObserve) {
        CheckOptions fitting = options.withModel(chosen.model());
        int keys = history.byKey().size();
        CheckResult decided = decide(history, fitting, progress.checking(named, keys));
        Verdict verdict = Objects.requireNonNull(decided.verdict());
        progress.doing("measuring");
        ModeConsistency measures = depth != Depth.MEASURES || !Models.register(fitting.model())
                ? null
                : Consistency.measure(
                        named,
                        history,
                        fitting,
                        maxStaleness == null ? verdict : Linearizability.check(history, fitting));
        progress.doing("looking for hints");
        // The options of a run of ours are known, and it records an unknown outcome as such.
        List<String> hints = verdict instanceof Verdict.Violated violated
                        && run == null
                        && depth != Depth.TRIAL
                        && maxStaleness == null
                ? Hints.of(history, chosen, options, violated)
                : List.of();
        boolean invariant = Models.invariant(fitting.model());
        String vacuous = verdict instanceof Verdict.Violated ? null : gap(history, named, fitting);
        if (verdict instanceof Verdict.Linearizable && vacuous == null && maxStaleness != null) {
            String tooShort = TimeScale.tooShort(history, maxStaleness);
            decided = tooShort == null ? decided : CheckResult.of(new Verdict.Unknown(tooShort, List.of(), 0));
        }
        for (String warning : warnings(history, fitting, run == null ? chosen.format() : null, decided.validity())) {
            decided = decided.withWarning(warning);
        }
        String level = maxStaleness == null ? null : "fresh within " + Durations.text(maxStaleness);
        Found found = new Found(decided, keys, level, !invariant && level == null, vacuous);
        CheckResult check = checked(found, mustObserve);
        Expectation expected = run == null || named == null || maxStaleness != null ? null : run.expectation(named);
        ModeResult result = Judge.measured(result(named, found, check, expected, verdict.nanos()), null, measures);
        return new JudgedMode(result, check, invariant ? null : history, vacuous, hints);
    }

    /** What the check ignored or assumed, if that could change its result. The format is null for a run. */
    private List<String> warnings(History history, CheckOptions fitting, @Nullable Format format, Validity validity) {
        List<String> warnings = new ArrayList<>();
        if (validity == Validity.VALID && depth != Depth.TRIAL) {
            warnings.addAll(Linearizability.warnings(history, fitting));
            IntPredicate doubted =
                    format != null && isHomeMade(format) ? IgnoredFailures.failuresOfReadsOnly(history) : op -> false;
            boolean takesFields = format != null && HistoryFile.hasNamedFields(format);
            warnings.addAll(IgnoredFailures.warnings(
                    history, fitting, doubted, takesFields, (other, brief) -> decide(other, brief, done -> {})));
        }
        if (validity != Validity.UNKNOWN && maxStaleness != null) {
            warnings.addAll(TimeScale.warnings(history));
        }
        return warnings;
    }

    private CheckResult decide(History history, CheckOptions fitting, IntConsumer keysDone) {
        if (history.size() == 0) {
            return CheckResult.of(
                    new Verdict.Unknown("there is nothing to check: the file holds no operation", List.of(), 0));
        }
        if (maxStaleness != null) {
            return BoundedStaleness.check(history, maxStaleness, fitting);
        }
        return Models.invariant(fitting.model())
                ? Invariants.check(history, fitting, keysDone)
                : CheckResult.of(Linearizability.check(history, fitting, keysDone));
    }

    /** The result, but unknown instead of valid if something had to be observed and nothing was. */
    private static CheckResult checked(Found found, boolean mustObserve) {
        if (!mustObserve || found.vacuous() == null || found.check().validity() != Validity.VALID) {
            return found.check();
        }
        Verdict verdict = found.check().verdict();
        return CheckResult.of(new Verdict.Unknown(
                "there is nothing to check: " + found.vacuous(), verdict == null ? List.of() : verdict.keys(), 0));
    }

    /** Without an expectation, a violation fails the check. */
    private static ModeResult result(
            @Nullable String named, Found found, CheckResult check, @Nullable Expectation expected, long nanos) {
        ModeResult.Subject subject = new ModeResult.Subject(
                named == null ? "the operations" : named + " reads",
                "are valid",
                found.level(),
                found.linearizability(),
                false);
        Expectation strict = found.linearizability() ? Expectation.LINEARIZABLE : Expectation.KEPT;
        return Judge.result(
                Objects.requireNonNullElse(named, ""),
                subject,
                Objects.requireNonNullElse(expected, strict),
                check,
                Judge.size(found.check(), found.keys(), "", nanos));
    }

    /** Why the history would pass whatever the store did; null if something was observed. */
    private static @Nullable String gap(History history, @Nullable String named, CheckOptions fitting) {
        History observers =
                named == null ? history : history.select(i -> history.f(i).equals(Operation.READ));
        if (!Linearizability.isVacuous(observers, fitting)) {
            return null;
        }
        if (IntStream.range(0, history.size()).noneMatch(i -> history.outcome(i) == Outcome.OK || history.refused(i))) {
            return "no operation is known to have happened";
        }
        if (!Linearizability.isVacuous(
                observers, fitting.withModel(Models.withNilRead(NilRead.ABSENT, fitting.model())))) {
            return "every read returned nil, which says nothing with --nil-read any";
        }
        return named == null ? "no read or CAS completed" : "no read of this mode completed";
    }
}
