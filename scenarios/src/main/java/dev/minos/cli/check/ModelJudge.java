package dev.minos.cli.check;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Invariants;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Models;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.dispatch.BoundedStaleness;
import dev.minos.checker.internal.doubt.Doubts;
import dev.minos.checker.internal.interpret.Hints;
import dev.minos.checker.internal.interpret.ModelChoice;
import dev.minos.checker.internal.interpret.Recognition;
import dev.minos.checker.measure.Consistency;
import dev.minos.checker.measure.ModeConsistency;
import dev.minos.cli.check.HistoryJudge.Depth;
import dev.minos.cli.check.HistoryJudge.Results;
import dev.minos.fault.internal.support.Durations;
import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.ReadOptions;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.testbed.maelstrom.EchoWorkload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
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
     */
    record Found(
            CheckResult check,
            int keys,
            @Nullable String level,
            boolean linearizability,
            List<String> notes,
            List<String> hints) {}

    private static final String NOTHING = "there is nothing to check: ";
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
        List<JudgedMode> judged = new ArrayList<>(
                modes.isEmpty() ? List.of(judge(models.split(history, chosen), null, chosen)) : List.of());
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
        Found found = asked.transactions().check(model, history, format, models.initial(), options());
        JudgedMode only = judged(null, found, history, null, System.nanoTime() - start, null);
        List<String> notes = new ArrayList<>(found.notes());
        Recognition bank = models.name() == null && model.equals("bank") ? Recognition.ofBank(history, models) : null;
        if (bank != null) {
            notes.addAll(bank.notes());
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

    /** Returns whether the first reads all returned pairs, as those of Jepsen's independent workloads do. */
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
        CheckOptions fitting = options().withModel(chosen.model());
        Duration maxStaleness = asked.maxStaleness();
        int keys = history.byKey().size();
        CheckResult decided = decide(history, fitting, asked.progress().checking(named, keys));
        decided = withOwnDoubts(decided, history, named, fitting);
        Verdict verdict = Objects.requireNonNull(decided.verdict());
        asked.progress().doing("measuring");
        ModeConsistency measures = null;
        if (asked.depth() == Depth.MEASURES && Models.register(fitting.model())) {
            Verdict strict = maxStaleness == null && decided.doubt() == null
                    ? verdict
                    : Linearizability.check(history, fitting.ignoringDoubts());
            measures = Consistency.measure(named, history, fitting, strict);
        }
        asked.progress().doing("looking for hints");
        // The options of a run of ours are known, and it records an unknown outcome as such.
        boolean wantsHints = run == null && asked.depth() != Depth.TRIAL && maxStaleness == null;
        List<String> hints = wantsHints && verdict instanceof Verdict.Violated violated
                ? Hints.of(history, chosen, asked.options(), violated)
                : List.of();
        boolean invariant = Models.invariant(fitting.model());
        if (decided.validity() == Validity.VALID && fitting.ignoredDoubts().contains(Doubt.Kind.TOLERATED_ANOMALIES)) {
            for (String warning : Linearizability.warnings(history, fitting)) {
                decided = decided.withWarning(warning);
            }
        }
        String level = maxStaleness == null ? null : "fresh within " + Durations.text(maxStaleness);
        Found found = new Found(decided, keys, level, !invariant && level == null, List.of(), hints);
        Expectation expected = run == null || named == null || maxStaleness != null ? null : run.expectation(named);
        return judged(named, found, history, expected, verdict.nanos(), measures);
    }

    /**
     * Returns the options of the check. A Minos run recorded its history itself, so that history has no other reading.
     */
    private CheckOptions options() {
        return run == null ? asked.options() : asked.options().ignoring(Doubt.Kind.ofReading());
    }

    /**
     * Returns the result with the doubts that the command raises itself. Only the command knows that the verdict is
     * about one read mode, and whether the unit of time was stated.
     */
    private CheckResult withOwnDoubts(
            CheckResult decided, History history, @Nullable String named, CheckOptions fitting) {
        CheckResult result = decided;
        if (named != null
                && result.validity() == Validity.VALID
                && Linearizability.isVacuous(history.select(i -> history.f(i).equals(Operation.READ)), fitting)) {
            Doubt unread = Doubt.Kind.NOTHING_OBSERVED.ofPass(NOTHING + "no read of this mode completed");
            result = Doubts.raise(unread, result, fitting);
        }
        Duration bound = asked.maxStaleness();
        if (bound == null || result.validity() != Validity.VALID) {
            return result;
        }
        String tooShort = TimeScale.tooShort(history, bound);
        if (tooShort != null) {
            return CheckResult.of(new Verdict.Unknown(tooShort, List.of(), 0));
        }
        // Rows have no times in nanoseconds unless they state their unit.
        boolean isStated = run != null
                || asked.reading().timeUnit() != null
                || history.origin().isOfRows();
        Doubt unit = isStated ? null : TimeScale.doubt(history, bound, fitting);
        return unit == null ? result : Doubts.raise(unit, result, fitting);
    }

    private CheckResult decide(History history, CheckOptions fitting, IntConsumer keysDone) {
        if (history.size() == 0) {
            return CheckResult.of(new Verdict.Unknown(NOTHING + "the file holds no operation", List.of(), 0));
        }
        if (asked.maxStaleness() != null) {
            return BoundedStaleness.check(history, asked.maxStaleness(), fitting);
        }
        return Models.invariant(fitting.model())
                ? Invariants.check(history, fitting, keysDone)
                : Linearizability.result(history, fitting, keysDone);
    }

    /** Returns the result of one mode. Without an expectation, a violation fails the check. */
    private JudgedMode judged(
            @Nullable String named,
            Found found,
            History history,
            @Nullable Expectation expected,
            long nanos,
            @Nullable ModeConsistency measures) {
        CheckResult check = found.check();
        String what = named == null ? "the operations" : named + " reads";
        var subject = new ModeResult.Subject(what, "are valid", found.level(), found.linearizability(), false);
        Expectation strict = found.linearizability() ? Expectation.LINEARIZABLE : Expectation.KEPT;
        ModeResult result = Judge.result(
                Objects.requireNonNullElse(named, ""),
                subject,
                Objects.requireNonNullElse(expected, strict),
                check,
                Judge.size(check, found.keys(), "", nanos));
        Doubt doubt = check.doubt();
        boolean isVacuous = history.size() == 0 || (doubt != null && doubt.kind() == Doubt.Kind.NOTHING_OBSERVED);
        boolean hasWitnesses = check.verdict() != null && (found.linearizability() || found.level() != null);
        return new JudgedMode(
                Judge.measured(result, null, measures),
                check,
                hasWitnesses ? history : null,
                isVacuous ? check.reason() : null,
                found.hints(),
                check.validity() == Validity.VALID
                        ? Evidence.of(history, asked.models().nilRead())
                        : null);
    }
}
