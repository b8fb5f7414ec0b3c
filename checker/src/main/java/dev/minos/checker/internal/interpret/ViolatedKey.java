package dev.minos.checker.internal.interpret;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Counterexample;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.dispatch.RegisterCheck;
import dev.minos.checker.internal.doubt.Trials;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Partition;
import dev.minos.history.internal.format.HistoryFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The violated key that a result shows, with the trials that hints make of it and of its history. A trial that is not decided
 * confirms nothing. Instances are for one thread.
 */
final class ViolatedKey {
    /** A check that stops at the first violation is meant to be quick, and so are its hints. */
    private static final Duration LEAST_IF_NOT_EXHAUSTIVE = Duration.ofSeconds(2);

    private final History history;
    private final Format format;
    private final Partition partition;
    private final Trials trials;
    private final List<KeyResult> keys;

    /** The part of the key whose counterexample is shown. */
    final int shownPart;

    /** The operations of the key that is shown. */
    final History shown;

    ViolatedKey(History history, Format format, CheckOptions options, Verdict.Violated verdict) {
        this.history = history;
        this.format = format;
        this.partition = history.byKey();

        this.keys = verdict.keys();
        Duration least = options.gracePeriod() == null ? Trials.LEAST : LEAST_IF_NOT_EXHAUSTIVE;
        this.trials = new Trials(options.ignoringDoubts(), Trials.allowance(least, Duration.ofNanos(verdict.nanos())));
        Counterexample example = verdict.counterexample();
        this.shownPart = IntStream.range(0, keys.size())
                .filter(part -> Objects.equals(keys.get(part).counterexample(), example))
                .findFirst()
                .orElseThrow();
        this.shown = history.select(op -> history.key(op) == partition.key(shownPart));
    }

    boolean isHomeMade() {
        return HistoryFile.isHomeMade(format);
    }

    /** Whether there are successful reads, and all of them returned nil. */
    boolean readsOnlyNil() {
        int[] results = IntStream.range(0, history.size())
                .filter(op -> history.outcome(op) == Outcome.OK && history.f(op).equals(Operation.READ))
                .map(history::result)
                .distinct()
                .limit(2)
                .toArray();
        return results.length == 1 && results[0] == Values.NULL;
    }

    int keys() {
        return keys.size();
    }

    Model<?> model() {
        return trials.limits().model();
    }

    @Nullable
    Object key(int part) {
        return keys.get(part).key();
    }

    List<Operation> operations(int part) {
        return IntStream.range(0, partition.operations(part))
                .mapToObj(j -> history.operation(partition.operation(part, j)))
                .toList();
    }

    /** The result of each key, in the order of {@link History#byKey}; empty if the trial could not be made. */
    List<KeyResult> check(History some, Model<?> model) {
        // Few trials need a minimal counterexample. With one key, a grace period shortens nothing else.
        return check(some, model, some.byKey().size() == 1 ? Duration.ZERO : null);
    }

    List<KeyResult> check(History some, Model<?> model, @Nullable Duration grace) {
        Verdict verdict = trials.run(limits ->
                        Linearizability.result(some, limits.withModel(model).withGracePeriod(grace), done -> {}))
                .verdict();
        return verdict == null ? List.of() : verdict.keys();
    }

    /** True if the history, which has one key, has no violation under this model. */
    boolean passes(History oneKey, Model<?> model) {
        if (Models.register(model)) {
            CheckResult trial = trials.run(limits -> RegisterCheck.passes(oneKey, limits.withModel(model))
                    ? CheckResult.of(oneKey.size(), List.of())
                    : CheckResult.unknown("no order was found"));
            return trial.validity() == Validity.VALID;
        }
        return check(oneKey, model).stream().anyMatch(key -> key.decision() == Decision.LINEARIZABLE);
    }

    /** The keys that have no violation under this model. */
    Set<@Nullable Object> passing(Model<?> model) {
        Set<@Nullable Object> passing = new HashSet<>();
        for (KeyResult key : check(history, model)) {
            if (key.decision() == Decision.LINEARIZABLE) {
                passing.add(key.key());
            }
        }
        return passing;
    }

    /**
     * What another model achieves; null unless it clears the key that is shown and every key that was fine stays so.
     */
    @Nullable
    Effect effect(Model<?> model) {
        if (!passes(shown, model)) {
            return null;
        }
        if (keys.size() == 1) {
            return new Effect(0, Models.invariant(model));
        }
        Set<@Nullable Object> passing = passing(model);
        List<KeyResult> failing = new ArrayList<>(keys);
        failing.removeIf(key -> passing.contains(key.key()));
        boolean harms = failing.stream().anyMatch(key -> key.decision() == Decision.LINEARIZABLE);
        return harms || failing.size() == keys.size() ? null : new Effect(failing.size(), Models.invariant(model));
    }

    @Nullable
    Effect effect(InitialOption initial, Model<?> plain) {
        try {
            return effect(initial.apply(plain, history, format).model());
        } catch (IllegalArgumentException unfit) {
            return null;
        }
    }

    /** @param others how many keys are still violated or undecided */
    record Effect(int others, boolean ofInvariant) {
        /** Words that fit after the name of an option. */
        String words() {
            String good = ofInvariant ? "valid" : "linearizable";
            return others == 0
                    ? "the history is " + good
                    : "this key is " + good + ", but not " + Phrases.count(others, "other key");
        }
    }
}
