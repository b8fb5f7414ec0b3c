package dev.minos.scenario.internal.describe.promise;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Model;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that sets neither lose nor resurrect elements: {@code add} and {@code remove} of an element, {@code read} of
 * all of them. An element is added by one operation only.
 *
 * <p>Each element is decided exactly ({@link Presence}): lost, resurrected and invented ones, and stale reads. Then
 * every set is searched as one object, because two reads may each be right about every element and still contradict one
 * another in the order of two additions. That search may end without a verdict; then only the elements are verified,
 * which is the guarantee.
 */
public final class SetPromise {
    private static final Duration SEARCH = Duration.ofSeconds(10);

    private SetPromise() {}

    /** Checks the reads of one mode. */
    public static Verdict judge(History all, String mode, CheckOptions options) {
        long deadline = System.nanoTime() + options.timeout().toNanos();
        History history = all.withReadsOf(mode);
        Findings findings = new Findings("elements");
        Presence presence = new Presence(history, options);
        Map<@Nullable Object, SetHistory> sets = SetHistory.of(history);
        if (IntStream.range(0, history.size())
                .noneMatch(i -> history.f(i).equals(Operation.READ) && history.outcome(i) == Outcome.OK)) {
            return Findings.nothing("no read in this mode succeeded");
        }
        sets.forEach((key, set) -> set.addTo(presence, key + "/"));
        presence.judge(findings, found -> reworded(found, history));
        Verdict elements = findings.verdict();
        Duration left = Duration.ofNanos(Math.max(1, Math.min(SEARCH.toNanos(), deadline - System.nanoTime())));
        return elements instanceof Verdict.Linearizable
                ? together(
                        NeedlessChanges.removeFrom(history, sets.values()),
                        elements,
                        options.withModel(new Sets(sets)).withTimeout(left))
                : elements;
    }

    /** Returns the counterexample of an element's register, with the key, the element and the operations of its set. */
    private static Counterexample reworded(Counterexample found, History history) {
        Operation culprit = found.culprit();
        String name = String.valueOf(found.key())
                .substring((culprit.key() + "/").length())
                .replace(SetHistory.NO_STRING, "");
        String element = Phrases.value(found.operations().stream()
                .flatMap(op -> named(op, name))
                .findFirst()
                .orElse(name));
        Function<Operation, String> fact = op -> (op.f().equals(Operation.READ)
                        ? named(op, name).findAny().isPresent() ? "contains " : "lacks "
                        : op.f() + "s ")
                + element;
        Map<Integer, String> roles = new HashMap<>(found.roles());
        found.shown().forEach(op -> roles.put(op.index(), fact.apply(op)));
        Operation proof = found.evidence();
        String cause = named(culprit, name).findAny().isPresent() ? "add" : "remove";
        Operation failed = FailedChanges.first(
                history,
                culprit,
                op -> op.f().equals(cause) && named(op, name).findAny().isPresent());
        String reason = switch (found.kind()) {
            case VALUE_FROM_NOWHERE -> failed == null ? ", which was never added" : "";
            case READ_FROM_THE_FUTURE -> ", whose add began only after the read had completed";
            default ->
                proof == null || found.kind() == Counterexample.Kind.ORDER_CONFLICT
                        ? "; no order of these operations explains all their results"
                        : " although the " + proof.f() + " by process " + proof.process() + ", which "
                                + fact.apply(proof) + ", had completed before it began";
        };
        String sentence = Phrases.capitalized(Phrases.operation(culprit)) + " " + fact.apply(culprit) + reason;
        List<Operation> operations = new ArrayList<>(found.operations());
        if (failed != null) {
            sentence += "; its " + cause + " by process " + failed.process() + " is recorded as failed";
            roles.put(
                    failed.index(),
                    "is recorded as failed"
                            + (failed.error() == null ? "" : ": " + Phrases.shortened(Phrases.value(failed.error()))));
            operations.add(failed);
            operations.sort(Comparator.comparingInt(Operation::invoked));
        }
        return new Counterexample(
                culprit.key(), operations, roles, found.kind(), sentence, culprit, proof, found.gapNanos());
    }

    /** Returns the element with that text, if the operation changes or returns it. */
    private static Stream<Object> named(Operation operation, String name) {
        Stream<?> all = operation.result() instanceof Collection<?> read
                ? read.stream()
                : Stream.ofNullable(operation.argument());
        return all.filter(element -> element != null && name.equals(element.toString()))
                .map(Object.class::cast);
    }

    private static Verdict together(History history, Verdict elements, CheckOptions options) {
        Verdict whole = Linearizability.check(history, options);
        if (whole instanceof Verdict.Violated) {
            return whole;
        }
        Findings both = new Findings("elements");
        elements.keys().forEach(both::add);
        if (whole instanceof Verdict.Linearizable) {
            whole.keys().forEach(both::add);
        }
        return both.verdict();
    }

    private record State(@Nullable Object key, BitSet members) {}

    /** A set to which elements are added and from which they are removed. */
    private record Sets(Map<@Nullable Object, SetHistory> sets) implements Model<State> {
        @Override
        public String name() {
            return "set-with-remove";
        }

        @Override
        public State initial() {
            return initialOf(null);
        }

        @Override
        public State initialOf(@Nullable Object key) {
            return new State(key, new BitSet());
        }

        @Override
        public boolean anonymous() {
            return true;
        }

        @Override
        public @Nullable State step(State state, Operation operation) {
            SetHistory set = Objects.requireNonNull(sets.get(operation.key()));
            if (observes(operation)) {
                return set.returned(operation, state.members) ? state : null;
            }
            BitSet changed = (BitSet) state.members.clone();
            changed.set(set.number(operation.argument()), operation.f().equals("add"));
            return new State(state.key, changed);
        }

        @Override
        public long bytes(State state) {
            return Model.super.bytes(state) + state.members.size() / Byte.SIZE;
        }

        @Override
        public String describe(State state) {
            return Objects.requireNonNull(sets.get(state.key)).describe(state.members);
        }

        @Override
        public boolean observes(Operation operation) {
            return operation.f().equals(Operation.READ);
        }
    }
}
