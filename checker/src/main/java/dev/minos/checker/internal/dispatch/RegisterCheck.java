package dev.minos.checker.internal.dispatch;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Engine;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.KeyDecider.Decided;
import dev.minos.checker.internal.dispatch.KeyDecider.Effort;
import dev.minos.checker.internal.dispatch.KeyDecider.Recheck;
import dev.minos.checker.internal.explain.Explanation;
import dev.minos.checker.internal.explain.HeldValue;
import dev.minos.checker.internal.explain.MostTelling;
import dev.minos.checker.internal.explain.OtherKeys;
import dev.minos.checker.internal.explain.ReadAge;
import dev.minos.checker.internal.minimize.Minimizer.Task;
import dev.minos.checker.internal.minimize.SubHistory;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.InitialValues;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.Intervals;
import dev.minos.checker.internal.normal.Intervals.Update;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.order.EarlierReads;
import dev.minos.history.History;
import dev.minos.history.internal.column.Partition;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Decides the keys of a history of a register model, in normal form. One thread. */
public final class RegisterCheck implements PartCheck.Decider {
    private static final long NO_BOUND = -1;
    /** If the history contradicts the explanations of so many proofs, the last is shown without a cause. */
    private static final int MOST_PROOFS = 4;

    private final History history;
    private final Partition partition;
    private final Engine engine;
    private final KeyHistories normalForms;
    private final InitialValues initialValues;
    private final long boundNanos;
    private final OtherKeys otherKeys;

    private RegisterCheck(History history, Partition partition, CheckOptions options, long boundNanos) {
        this.boundNanos = boundNanos;
        this.history = history;
        this.otherKeys = new OtherKeys(history);
        this.partition = partition;
        this.engine = options.engine();
        this.normalForms = new KeyHistories(history, partition, options.failedCas(), options.model());
        this.initialValues = ConfiguredModel.of(options.model()).values();
    }

    public static List<KeyResult> check(History history, CheckRun run) {
        return check(history, run, NO_BOUND);
    }

    /** @param boundNanos the staleness bound to check instead of linearizability */
    public static List<KeyResult> check(History history, CheckRun run, long boundNanos) {
        CheckOptions options = run.options();
        Partition partition = history.byKey();
        new RegisterCheck(history, partition, options, boundNanos); // Refuses operations that the model lacks.
        return PartCheck.run(history, partition, run, () -> new RegisterCheck(history, partition, options, boundNanos));
    }

    /** Whether every key is found linearizable. It explains no violation, which takes longer than finding one. */
    public static boolean passes(History history, CheckOptions options) {
        Partition partition = history.byKey();
        RegisterCheck check = new RegisterCheck(history, partition, options, NO_BOUND);
        CheckRun run = new CheckRun(options.withThreads(1), System.nanoTime(), done -> {});
        return PartCheck.run(history, partition, run, () -> check::unexplained).stream()
                .allMatch(key -> key.decision() == Decision.LINEARIZABLE);
    }

    private KeyResult unexplained(int part, SearchBudget budget, Effort effort) {
        Stopwatch clock = new Stopwatch(System::nanoTime);
        KeyHistory normalForm = normalForms.of(part);
        Decided decided = new KeyDecider(normalForm, budget).decide(engine, effort);
        boolean holds = decided.finding().is(Finding.Answer.YES) && normalForms.contradictoryRefusal(part) < 0;
        return result(part, holds ? Decision.LINEARIZABLE : Decision.UNKNOWN, normalForm, decided, clock, null);
    }

    @Override
    public KeyResult decide(int part, SearchBudget budget, Effort effort) {
        Stopwatch clock = new Stopwatch(System::nanoTime);
        KeyHistory recorded = normalForms.of(part);
        KeyHistory normalForm = boundNanos == NO_BOUND ? recorded : EarlierReads.of(history, recorded, boundNanos);
        KeyDecider decider = new KeyDecider(normalForm, budget);
        int refusal = normalForms.contradictoryRefusal(part);
        if (refusal >= 0) {
            budget.violationFound(0);
            return wrongRefusal(part, normalForm, refusal, clock);
        }
        Decided decided = decider.decide(engine, effort);
        return switch (decided.finding().answer()) {
            case YES -> result(part, Decision.LINEARIZABLE, normalForm, decided, clock, null);
            case UNKNOWN -> result(part, Decision.UNKNOWN, normalForm, decided, clock, null);
            case NO -> violated(part, normalForm, decider, decided, clock);
        };
    }

    /** A history of one operation, which demands a value that nobody can have written. */
    private KeyResult wrongRefusal(int part, KeyHistory normalForm, int refusal, Stopwatch clock) {
        Update impossible = new Update(KeyHistory.EQUALS, 1, KeyHistory.KEEP, 0, 1, refusal, KeyHistory.NO_VERSION);
        KeyHistory alone = Intervals.history(KeyHistory.ABSENT, List.of(impossible));
        Finding finding =
                Finding.no("a compare-and-set was refused, and yet it reported the value that it expected", 0);
        return result(
                part,
                Decision.VIOLATED,
                normalForm,
                new Decided(finding, "zones"),
                clock,
                new Explanation(new HeldValue(history, alone, null), operations(part), alone, false, otherKeys)
                        .counterexample(same -> finding));
    }

    private KeyResult violated(int part, KeyHistory normalForm, KeyDecider decider, Decided decided, Stopwatch clock) {
        clock.decided();
        HeldValue held = new HeldValue(history, normalForm, initialValues.of(PartCheck.key(history, partition, part)));
        Proof proof = prove(part, held, new Task(normalForm, decided.finding(), Set.of()), decider, clock);
        Counterexample first = proof.counterexample();
        if (first == null) {
            Finding bug = Finding.unknown("the checker is wrong (please report this history): the engine "
                    + decided.engine() + " returned a counterexample that is linearizable: "
                    + proof.smallest().history());
            return result(part, Decision.UNKNOWN, normalForm, new Decided(bug, decided.engine()), clock, null);
        }
        Counterexample counterexample = MostTelling.staler(held, first)
                .map(stalest -> prove(part, held, stalest, decider, clock))
                .filter(second -> second.recheck() == Recheck.CONFIRMED
                        && !second.smallest().isUnfinished())
                .map(Proof::counterexample)
                .filter(second -> MostTelling.weight(second) > MostTelling.weight(first))
                .filter(second -> needsItsCulprit(second, normalForm, decider))
                .orElse(first);
        if (boundNanos != NO_BOUND) {
            counterexample = ReadAge.addedTo(counterexample, boundNanos);
        }
        return result(part, Decision.VIOLATED, normalForm, noted(decided, proof.recheck()), clock, counterexample);
    }

    /** The writes that a stale read needs may contain an earlier violation, which would then be the one that is proved. */
    private boolean needsItsCulprit(Counterexample example, KeyHistory whole, KeyDecider decider) {
        Set<Integer> others = new HashSet<>(example.indexes());
        others.remove(example.culprit().index());
        SubHistory rest = SubHistory.only(whole, op -> others.contains(history.index(whole.source[op])));
        return decider.ofProof().apply(rest.narrowed().whole()).is(Finding.Answer.YES);
    }

    /** It has no counterexample if the second check contradicts it. */
    private record Proof(
            SubHistory smallest, Recheck recheck, @Nullable Counterexample counterexample) {}

    private Proof prove(int part, HeldValue held, Task first, KeyDecider decider, Stopwatch clock) {
        Task task = first;
        for (int proofs = 1; ; proofs++) {
            SubHistory smallest = decider.minimize(task, clock.read().nanos());
            KeyHistory minimal = smallest.history();
            Recheck recheck = decider.recheck(minimal);
            if (recheck == Recheck.CONTRADICTED) {
                return new Proof(smallest, recheck, null);
            }
            boolean unfinished = smallest.isUnfinished();
            Explanation explanation = new Explanation(held, operations(part), minimal, unfinished, otherKeys);
            Counterexample proposed = explanation.counterexample(decider.ofProof());
            Task better = explanation.objection(task, decider.ofProof());
            if (better == null) {
                return new Proof(smallest, recheck, proposed);
            }
            if (better.equals(task) || unfinished || proofs == MOST_PROOFS) {
                Explanation plain = new Explanation(held, operations(part), minimal, unfinished, otherKeys);
                return new Proof(smallest, recheck, plain.withoutCause());
            }
            task = better;
        }
    }

    private int[] operations(int part) {
        return IntStream.range(0, partition.operations(part))
                .map(j -> partition.operation(part, j))
                .toArray();
    }

    private static Decided noted(Decided decided, Recheck recheck) {
        Finding finding = decided.finding();
        return recheck == Recheck.CONFIRMED
                ? decided
                : new Decided(
                        Finding.no(finding.reason() + " (not checked a second time: the time limit was reached)"),
                        decided.engine());
    }

    private KeyResult result(
            int part,
            Decision decision,
            KeyHistory normalForm,
            Decided decided,
            Stopwatch clock,
            @Nullable Counterexample counterexample) {
        Stopwatch.Times took = clock.read();
        int[] order = decided.finding().order();
        int[] source = normalForm.source;
        return new KeyResult(
                PartCheck.key(history, partition, part),
                decision,
                normalForm.size,
                decided.engine(),
                took.nanos(),
                took.explainNanos(),
                decided.finding().reason(),
                () -> Arrays.stream(order).mapToObj(op -> source[op]).toList(),
                counterexample,
                decided.finding().limit());
    }
}
