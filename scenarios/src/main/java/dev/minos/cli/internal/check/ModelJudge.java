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
import dev.minos.checker.internal.interpret.Hints;
import dev.minos.checker.internal.interpret.IgnoredFailures;
import dev.minos.checker.internal.interpret.ModelChoice;
import dev.minos.checker.internal.interpret.Recognition;
import dev.minos.checker.internal.model.IgnoredResults;
import dev.minos.checker.measure.Consistency;
import dev.minos.checker.measure.ModeConsistency;
import dev.minos.cli.internal.check.HistoryJudge.Depth;
import dev.minos.cli.internal.check.HistoryJudge.Results;
import dev.minos.fault.internal.support.Durations;
import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.result.Judge;
import dev.minos.scenario.internal.result.RecordedRun;
import dev.minos.testbed.maelstrom.EchoWorkload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks a history against the model that the options choose. The run is null if the file belongs to none. */
record ModelJudge(
        HistoryJudge asked,
        Path file,
        Format format,
        @Nullable RecordedRun run) {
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

    private static final int READS_LOOKED_AT = 100;

    Results of(History history) {
        ModelChoice models = asked.models();
        String model = asked.transactions().model(models, history);
        if (model != null) {
            return ofTransactions(model, history);
        }
        if (models.name() == null && asked.mode() == null && asked.maxStaleness() == null && isEcho(history)) {
            JudgedMode echo = JudgedMode.of("", "return every payload", EchoWorkload.check(history));
            return new Results("echo", 0, List.of(echo), List.of());
        }
        ModelChoice.Chosen chosen =
                models.forHistory(history, format, asked.reading().forFile(file).keys());
        List<String> modes = history.modes();
        if (asked.mode() != null && !modes.contains(asked.mode())) {
            String known = modes.isEmpty() ? "the reads have no modes" : "their modes are " + String.join(", ", modes);
            throw new IllegalArgumentException("no read has the mode " + asked.mode() + "; " + known);
        }
        List<JudgedMode> judged = new ArrayList<>(modes.isEmpty() ? List.of(judge(history, null, chosen)) : List.of());
        for (String each : asked.mode() == null ? modes : List.of(asked.mode())) {
            judged.add(judge(history.withReadsOf(each), each, chosen));
        }
        return new Results(chosen.model().name(), history.byKey().size(), judged, notes(history, chosen));
    }

    private static boolean isEcho(History history) {
        return IntStream.range(0, history.size()).allMatch(op -> history.f(op).equals("echo"))
                && IntStream.range(0, history.size()).anyMatch(op -> history.ended(op) != History.NEVER);
    }

    private Results ofTransactions(String model, History history) {
        ModelChoice models = asked.models();
        if (asked.mode() != null || asked.maxStaleness() != null) {
            throw new IllegalArgumentException(
                    (asked.mode() != null ? "--mode" : "--max-staleness") + " does not apply to the model " + model);
        }
        asked.progress().checking(null, 0);
        long start = System.nanoTime();
        Found found = asked.transactions()
                .check(model, history, format, models.initial(), asked.options().timeout());
        CheckResult check = checked(found);
        ModeResult result = result(null, found, check, null, System.nanoTime() - start);
        JudgedMode only =
                withEvidence(new JudgedMode(result, check, null, found.vacuous(), found.hints()), history, model);
        List<String> notes = new ArrayList<>(found.notes());
        Recognition bank = models.name() == null && model.equals("bank") ? Recognition.ofBank(history, models) : null;
        if (bank != null) {
            notes.add(bank.note());
        }
        return new Results(model, found.keys(), List.of(only), notes);
    }

    private List<String> notes(History history, ModelChoice.Chosen chosen) {
        List<String> notes = new ArrayList<>(chosen.notes());
        if (Models.invariant(chosen.model())) {
            notes.add(chosen.model().name() + " checks an invariant that is weaker than linearizability");
        }
        if (asked.reading().forFile(file).keys() == ReadOptions.Keys.NONE
                && format != Format.JSONL
                && !chosen.model().name().startsWith("set")
                && looksIndependent(history)) {
            notes.add("every value read is a pair; if these are Jepsen's [key value], use --independent");
        }
        if (IntStream.range(0, history.size())
                .anyMatch(op -> history.f(op).equals("dequeue") && isPair(history, history.argument(op)))) {
            notes.add("a dequeue is invoked with a pair; if these are Jepsen's [key value], use --independent");
        }
        return notes;
    }

    /** Whether the first reads all returned pairs, as those of Jepsen's independent workloads do. */
    private static boolean looksIndependent(History history) {
        int[] reads = IntStream.range(0, history.size())
                .filter(op -> history.f(op).equals(Operation.READ) && history.outcome(op) == Outcome.OK)
                .limit(READS_LOOKED_AT)
                .toArray();
        return reads.length > 0 && IntStream.of(reads).allMatch(op -> isPair(history, history.result(op)));
    }

    private static boolean isPair(History history, int value) {
        return history.values().get(value) instanceof List<?> pair && pair.size() == 2;
    }

    private JudgedMode judge(History history, @Nullable String named, ModelChoice.Chosen chosen) {
        CheckOptions fitting = asked.options().withModel(chosen.model());
        Duration maxStaleness = asked.maxStaleness();
        int keys = history.byKey().size();
        CheckResult decided = decide(history, fitting, asked.progress().checking(named, keys));
        Verdict verdict = Objects.requireNonNull(decided.verdict());
        asked.progress().doing("measuring");
        ModeConsistency measures = null;
        if (asked.depth() == Depth.MEASURES && Models.register(fitting.model())) {
            Verdict strict = maxStaleness == null ? verdict : Linearizability.check(history, fitting);
            measures = Consistency.measure(named, history, fitting, strict);
        }
        asked.progress().doing("looking for hints");
        // The options of a run of ours are known, and it records an unknown outcome as such.
        boolean wantsHints = run == null && asked.depth() != Depth.TRIAL && maxStaleness == null;
        List<String> hints = wantsHints && verdict instanceof Verdict.Violated violated
                ? Hints.of(history, chosen, asked.options(), violated)
                : List.of();
        boolean invariant = Models.invariant(fitting.model());
        String vacuous = verdict instanceof Verdict.Violated ? null : gap(history, named, fitting);
        if (verdict instanceof Verdict.Linearizable && vacuous == null && maxStaleness != null) {
            String tooShort = TimeScale.tooShort(history, maxStaleness);
            decided = tooShort == null ? decided : CheckResult.of(new Verdict.Unknown(tooShort, List.of(), 0));
        }
        for (String warning : warnings(history, fitting, decided.validity())) {
            decided = decided.withWarning(warning);
        }
        String level = maxStaleness == null ? null : "fresh within " + Durations.text(maxStaleness);
        Found found = new Found(decided, keys, level, !invariant && level == null, vacuous);
        CheckResult check = checked(found);
        Expectation expected = run == null || named == null || maxStaleness != null ? null : run.expectation(named);
        ModeResult result = Judge.measured(result(named, found, check, expected, verdict.nanos()), null, measures);
        return withEvidence(
                new JudgedMode(result, check, invariant ? null : history, vacuous, hints),
                history,
                fitting.model().name());
    }

    private JudgedMode withEvidence(JudgedMode mode, History history, String model) {
        CheckResult check = mode.check();
        if (check.validity() != Validity.VALID) {
            return mode;
        }
        Evidence evidence = Evidence.of(history, model, asked.models().nilRead());
        if (!mode.vacuous()) {
            for (String warning : evidence.warnings()) {
                check = check.withWarning(warning);
            }
            if (run == null && HistoryJudge.isHomeMade(format)) {
                for (String warning : IgnoredFailures.ofUnexplainedWrites(history)) {
                    check = check.withWarning(warning);
                }
            }
            if (evidence.discarded() > 0 && HistoryJudge.isHomeMade(format)) {
                check = check.withWarning("--nil-read any leaves out " + CheckText.count(evidence.discarded(), "read")
                        + " of nil, which can hide a lost key");
            }
        }
        return new JudgedMode(mode.result(), check, mode.history(), mode.vacuity(), mode.hints(), evidence);
    }

    /** What the check ignored or assumed, if that could change its result. */
    private List<String> warnings(History history, CheckOptions fitting, Validity validity) {
        List<String> warnings = new ArrayList<>();
        if (validity == Validity.VALID && asked.depth() != Depth.TRIAL) {
            warnings.addAll(Linearizability.warnings(history, fitting));
            IntPredicate doubted = run == null && HistoryJudge.isHomeMade(format)
                    ? IgnoredFailures.failuresOfReadsOnly(history)
                    : op -> false;
            boolean takesFields = run == null && HistoryFile.hasNamedFields(format);
            warnings.addAll(IgnoredFailures.warnings(
                    history, fitting, doubted, takesFields, (other, brief) -> decide(other, brief, done -> {})));
        }
        if (validity != Validity.UNKNOWN && asked.maxStaleness() != null) {
            warnings.addAll(TimeScale.warnings(history));
        }
        if (validity == Validity.INVALID && asked.depth() != Depth.TRIAL) {
            warnings.addAll(IgnoredResults.warnings(history, fitting.model()));
        }
        return warnings;
    }

    private CheckResult decide(History history, CheckOptions fitting, IntConsumer keysDone) {
        if (history.size() == 0) {
            return CheckResult.of(
                    new Verdict.Unknown("there is nothing to check: the file holds no operation", List.of(), 0));
        }
        if (asked.maxStaleness() != null) {
            return BoundedStaleness.check(history, asked.maxStaleness(), fitting);
        }
        return Models.invariant(fitting.model())
                ? Invariants.check(history, fitting, keysDone)
                : CheckResult.of(Linearizability.check(history, fitting, keysDone));
    }

    /** The result, but unknown instead of valid if something had to be observed and nothing was. */
    private CheckResult checked(Found found) {
        // The files of Jepsen and other tools keep the verdict that those tools give them.
        boolean mustObserve = HistoryJudge.isHomeMade(format) || asked.failOnVacuous();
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
        String what = named == null ? "the operations" : named + " reads";
        var subject = new ModeResult.Subject(what, "are valid", found.level(), found.linearizability(), false);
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
